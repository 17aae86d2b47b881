using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.WebAccess;

/// <summary>Provides the search engine in use. One from the configuration takes precedence over the saved one.</summary>
internal sealed class SearchEngineProvider(ConnectionStore<WebSearchSettings> store, IOptions<EgressOptions> options)
    : IIntegrationStatus
{
    private readonly SearchEngine? _configured = FromConfiguration(options.Value);

    public Integration Integration => Integration.WebSearch;

    bool IIntegrationStatus.IsConfigured => Engine is not null;

    public bool IsFromConfiguration => _configured is not null;

    /// <summary>Null if none is set up.</summary>
    public SearchEngine? Engine => _configured ?? Saved.Get().Value;

    public ActiveClient<WebSearchSettings, SearchEngine> Saved { get; } = new(store, "", Create);

    public static SearchEngine Create(Connection<WebSearchSettings> connection) =>
        new(connection.Settings.Engine, connection.Settings.Address, connection.GetApiKey(WebSearchSettings.KeyName))
        {
            IsEntered = true,
        };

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
}
