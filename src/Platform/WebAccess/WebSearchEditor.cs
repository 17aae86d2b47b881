using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.WebAccess;

/// <summary>Tests and changes the search engine.</summary>
internal sealed class WebSearchEditor(
    ConnectionStore<WebSearchSettings> store,
    SearchEngineProvider provider,
    WebSearchClient search,
    PublicWebClient web,
    IOptions<EgressOptions> options,
    OutboundTransport transport,
    EventLog events
) : ConnectionEditor<WebSearchRequest, WebSearchSettings, SearchEngine>(store, events)
{
    private const string InvalidCode = "WEB_SEARCH_SETTINGS";
    private const string TestQuery = "Proxmox VE";
    private static readonly TimeSpan TestTimeout = TimeSpan.FromSeconds(30);
    private static readonly ApiError SetByConfiguration = ApiError.Conflict(
        "WEB_SEARCH_CONFIGURED",
        "The search engine is set in the configuration. Change or remove Egress:SearXng and Egress:BraveKeyFile there."
    );

    public Versioned<WebSearchView> Get()
    {
        // Read first, so that the version is never newer than the values.
        var version = provider.IsFromConfiguration ? 0 : Store.FindIntact()?.Version ?? 0;
        if (provider.Engine is not { } engine)
        {
            return new(new(null, provider.Saved.Get().Error), version);
        }

        var view = new SearchEngineView(
            engine.Kind,
            engine.Address.OriginalString,
            engine.Key.IsConfigured,
            provider.IsFromConfiguration,
            engine.IsWorking,
            engine.LastError
        );
        return new(new(view, null), version);
    }

    public async Task<Result<IntegrationTestResult, ApiError>> TestCurrentAsync(CancellationToken cancellationToken) =>
        provider.Engine is { } engine
            ? await RunTestAsync(engine, cancellationToken)
            : ApiError.Conflict("WEB_SEARCH_NONE", "No search engine is set up.");

    protected override ApiError? CheckEditable(string id) => provider.IsFromConfiguration ? SetByConfiguration : null;

    protected override Result<WebSearchSettings, ApiError> ReadSettings(
        WebSearchRequest request,
        WebSearchSettings? previous
    )
    {
        var isBrave = request.Engine is SearchEngineKind.Brave;
        var text = PastedText.Clean(request.Address ?? (isBrave ? options.Value.Brave : ""));
        return ValidateAddress(text) is { } error
            ? Invalid(error)
            : new WebSearchSettings(isBrave ? SearchEngineKind.Brave : SearchEngineKind.SearXng, new(text));
    }

    protected override Result<string?, ApiError> ReadSecret(WebSearchRequest request, string name) =>
        EnteredApiKey.Read(request.Key, InvalidCode);

    protected override ApiError CreateSecretError(string detail) => Invalid(detail);

    protected override ApiError? Validate(Draft draft)
    {
        if (draft.Connection.HasSecret(WebSearchSettings.KeyName))
        {
            return EnteredApiKey.CheckAddress(draft.Settings.Address, InvalidCode);
        }

        return draft.Settings.Engine is SearchEngineKind.Brave ? Invalid("Enter the API key of Brave Search.") : null;
    }

    protected override async Task<Result<SearchEngine, ApiError>> TestAsync(
        Draft draft,
        CancellationToken cancellationToken
    )
    {
        var engine = SearchEngineProvider.Create(draft.Connection);
        return (await RunTestAsync(engine, cancellationToken)).Error is { } error ? error : engine;
    }

    protected override ConnectionEvent Describe(SavedChange change, string actor) =>
        new(
            "search.settings",
            change.Current is { } saved
                ? $"Set up web search with {saved.Settings.Address.Authority}."
                : "Turned off web search."
        );

    protected override Task ActivateAsync(SavedChange change)
    {
        provider.Saved.Set(change.Current, change.Test);
        return Task.CompletedTask;
    }

    private static ApiError Invalid(string detail) => ApiError.BadRequest(InvalidCode, detail);

    private static string? ValidateAddress(string text)
    {
        if (ExternalAddress.GetError(text, sendsSecret: false) is { } error)
        {
            return error;
        }

        try
        {
            return UrlPolicy.Read(text).Query.Length > 0
                ? "The address must not contain a query. Remove the ? and everything after it."
                : null;
        }
        catch (UrlRefusedException e)
        {
            return e.Message;
        }
    }

    private async Task<Result<IntegrationTestResult, ApiError>> RunTestAsync(
        SearchEngine engine,
        CancellationToken cancellationToken
    )
    {
        var address = engine.Address;
        string reason;
        using var timeout = transport.StartTimeout(TestTimeout, cancellationToken);
        try
        {
            var count = (await search.SearchAsync(engine, TestQuery, timeout.Token)).Count;
            return count == 0
                ? new IntegrationTestResult(
                    $"{address.Authority} responded, but found nothing for “{TestQuery}”.",
                    true
                )
                : new IntegrationTestResult($"Found {Plural.Format(count, "result")} for “{TestQuery}”.");
        }
        catch (UrlRefusedException) when (!engine.IsEntered && !web.IsListed(address))
        {
            reason =
                $"The egress rules block {address.Authority}: they allow only public hosts on ports 80 and 443. "
                + $"Add {address.Host}:{address.Port} to Egress:Internal in the configuration, and restart Jarvis.";
        }
        catch (Exception e) when (e is ReadFailedException or UrlRefusedException)
        {
            reason = e.Message;
        }
        catch (Exception e) when (e is IOException or HttpRequestException)
        {
            reason = $"{address.Authority} closed the connection before its response was complete.";
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            reason = $"{address.Authority} did not respond within {Durations.FormatSeconds(TestTimeout)}.";
        }

        engine.RecordFailure(reason);
        return ApiError.Unprocessable("WEB_SEARCH_FAILED", reason);
    }
}
