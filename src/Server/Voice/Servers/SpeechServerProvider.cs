using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Voice;

/// <summary>A speech server in use, with its client. The version is 0 for a server from the configuration.</summary>
internal sealed record ActiveSpeechServer(
    SpeechServerSettings Settings,
    bool HasKey,
    ISpeechServer Client,
    long Version
);

/// <summary>Provides the server for one direction. A server from the configuration takes precedence over the saved one.</summary>
internal abstract class SpeechServerProvider
{
    private readonly Lazy<ActiveSpeechServer?> _configured;

    protected SpeechServerProvider(ConnectionStore<SpeechServerSettings> store, string name)
    {
        Name = name;
        Saved = new(store, name, Create);
        _configured = new(CreateConfigured);
    }

    /// <summary>The name in routes and messages, such as <c>speech-to-text</c>.</summary>
    public string Name { get; }

    public abstract IReadOnlyList<SpeechApi> Apis { get; }

    public abstract string DefaultModel { get; }

    public abstract decimal MaxPrice { get; }

    /// <summary>The configuration key that sets the server's address.</summary>
    public abstract string AddressSetting { get; }

    public bool IsFromConfiguration => _configured.Value is not null;

    /// <summary>The server in use, or the reason why the saved one cannot be read.</summary>
    public Result<ActiveSpeechServer?, string> Current => IsFromConfiguration ? _configured.Value : Saved.Get();

    public ActiveClient<SpeechServerSettings, ActiveSpeechServer> Saved { get; }

    protected abstract SpeechServerSettings? ConfiguredSettings { get; }

    protected abstract string ConfiguredKeyFile { get; }

    /// <summary>Creates a client without activating it.</summary>
    public ActiveSpeechServer Create(Connection<SpeechServerSettings> connection) =>
        Create(connection.Settings, connection.GetApiKey(SpeechServerSettings.KeyName), connection.Version);

    protected abstract ISpeechServer CreateClient(SpeechServerSettings settings, ApiKeySource key);

    private ActiveSpeechServer? CreateConfigured() =>
        ConfiguredSettings is { } settings ? Create(settings, ApiKeySource.FromFile(ConfiguredKeyFile), 0) : null;

    private ActiveSpeechServer Create(SpeechServerSettings settings, ApiKeySource key, long version) =>
        new(settings, key.IsConfigured, CreateClient(settings, key), version);
}
