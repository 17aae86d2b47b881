using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Voice;

/// <summary>A speech server in use, with its client.</summary>
internal sealed record ActiveSpeechServer(SpeechServerSettings Settings, bool HasKey, ISpeechServer Client);

/// <summary>Holds the server for one direction. A server from the configuration takes precedence over the saved one.</summary>
internal abstract class SpeechServerStore(ConnectionFiles files)
{
    private readonly Lock _lock = new();
    private Result<ActiveSpeechServer?, string>? _state;

    /// <summary>The name in routes, file names and messages, such as <c>speech-to-text</c>.</summary>
    public abstract string Name { get; }

    public abstract IReadOnlyList<SpeechApi> Apis { get; }

    public abstract string DefaultModel { get; }

    public abstract decimal MaxPrice { get; }

    /// <summary>The configuration key that sets the server's address.</summary>
    public abstract string AddressSetting { get; }

    public bool IsFromConfiguration => ConfiguredSettings is not null;

    /// <summary>The server in use. A file that could not be read is tried again.</summary>
    public Result<ActiveSpeechServer?, string> Current
    {
        get
        {
            lock (_lock)
            {
                if (_state is null || _state.Failed)
                {
                    _state = Load();
                }

                return _state;
            }
        }
    }

    protected abstract SpeechServerSettings? ConfiguredSettings { get; }

    protected abstract string ConfiguredKeyFile { get; }

    /// <summary>Creates a client for the settings without activating it.</summary>
    public ActiveSpeechServer Create(SpeechServerSettings settings) =>
        Create(settings, ApiKeySource.FromValue(settings.Key));

    /// <summary>Saves and activates a server. Null deletes it.</summary>
    public async Task SaveAsync(ActiveSpeechServer? server)
    {
        await files.SaveAsync(Name, server?.Settings, SpeechServerJson.Default.SpeechServerSettings);
        lock (_lock)
        {
            _state = new(value: server);
        }
    }

    protected abstract ISpeechServer CreateClient(SpeechServerSettings settings, ApiKeySource key);

    private ActiveSpeechServer Create(SpeechServerSettings settings, ApiKeySource key) =>
        new(settings, key.IsConfigured, CreateClient(settings, key));

    private Result<ActiveSpeechServer?, string> Load()
    {
        if (ConfiguredSettings is { } configured)
        {
            return Create(configured, ApiKeySource.FromFile(ConfiguredKeyFile));
        }

        var (saved, error) = files.Load<SpeechServerSettings>(Name, SpeechServerJson.Default.SpeechServerSettings);
        if (error is not null)
        {
            return error;
        }

        return new(value: saved is null ? null : Create(saved));
    }
}
