using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.WebAccess;

/// <summary>A search engine that was set up in the dashboard.</summary>
internal sealed record WebSearchSettings(SearchEngineKind Engine, Uri Address, string? Key)
{
    public SearchEngine CreateEngine() => new(Engine, Address, ApiKeySource.FromValue(Key)) { IsEntered = true };
}

/// <summary>Holds the search engine in use. One from the configuration takes precedence over the saved one.</summary>
internal sealed class WebSearchSettingsStore(ConnectionFiles files, IOptions<EgressOptions> options)
    : IIntegrationStatus
{
    private readonly SearchEngine? _configured = FromConfiguration(options.Value);
    private readonly Lock _lock = new();
    private Result<WebSearchSettings?, string>? _stored;
    private SearchEngine? _saved;

    public Integration Integration => Integration.WebSearch;

    bool IIntegrationStatus.IsConfigured => Engine is not null;

    public bool IsFromConfiguration => _configured is not null;

    /// <summary>Null if none is set up.</summary>
    public SearchEngine? Engine => _configured ?? Load().Engine;

    public Result<WebSearchSettings?, string> Stored => Load().Stored;

    /// <summary>Saves and activates an engine. Null for both deletes it.</summary>
    public async Task SaveAsync(WebSearchSettings? settings, SearchEngine? engine)
    {
        await files.SaveAsync(ConnectionFiles.WebSearch, settings, WebSearchJson.Default.WebSearchSettings);
        lock (_lock)
        {
            _stored = new(value: settings);
            _saved = engine;
        }
    }

    private static SearchEngine? FromConfiguration(EgressOptions egress)
    {
        if (egress.SearXng.Length > 0)
        {
            return new(SearchEngineKind.SearXng, new(egress.SearXng), ApiKeySource.FromValue(null));
        }

        return egress.BraveKeyFile.Length > 0
            ? new(SearchEngineKind.Brave, new(egress.Brave), ApiKeySource.FromFile(egress.BraveKeyFile))
            : null;
    }

    // A file that could not be read is tried again.
    private (Result<WebSearchSettings?, string> Stored, SearchEngine? Engine) Load()
    {
        lock (_lock)
        {
            if (_stored is null || _stored.Failed)
            {
                _stored = files.Load(ConnectionFiles.WebSearch, WebSearchJson.Default.WebSearchSettings);
                _saved = _stored.Value?.CreateEngine();
            }

            return (_stored, _saved);
        }
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(WebSearchSettings))]
internal sealed partial class WebSearchJson : JsonSerializerContext;
