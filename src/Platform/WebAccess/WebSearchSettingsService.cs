using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.WebAccess;

/// <summary>Tests and changes the search engine, one change at a time. An engine is saved only if its test succeeds.</summary>
internal sealed class WebSearchSettingsService(
    WebSearchSettingsStore store,
    WebSearchClient search,
    PublicWebClient web,
    IOptions<EgressOptions> options,
    OutboundTransport transport,
    EventLog events
)
{
    private const string TestQuery = "Proxmox VE";
    private static readonly TimeSpan TestTimeout = TimeSpan.FromSeconds(30);
    private static readonly ApiError SetByConfiguration = ApiError.Conflict(
        "WEB_SEARCH_CONFIGURED",
        "The search engine is set in the configuration. Change or remove Egress:SearXng and Egress:BraveKeyFile there."
    );
    private readonly EditLock _lock = new();

    public WebSearchView Get()
    {
        if (store.Engine is not { } engine)
        {
            return new(null, store.Stored.Error);
        }

        var view = new SearchEngineView(
            engine.Kind,
            engine.Address.OriginalString,
            engine.Key.IsConfigured,
            store.IsFromConfiguration,
            engine.IsWorking,
            engine.LastError
        );
        return new(view, null);
    }

    public async Task<Result<IntegrationTestResult, ApiError>> TestAsync(CancellationToken cancellationToken) =>
        store.Engine is { } engine
            ? await RunTestAsync(engine, cancellationToken)
            : ApiError.Conflict("WEB_SEARCH_NONE", "No search engine is set up.");

    public async Task<Result<WebSearchView, ApiError>> SaveAsync(
        WebSearchRequest request,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        if (store.IsFromConfiguration)
        {
            return SetByConfiguration;
        }

        var (settings, inputError) = ToSettings(request);
        if (settings is null)
        {
            return inputError!;
        }

        var engine = settings.CreateEngine();
        if ((await RunTestAsync(engine, cancellationToken)).Error is { } testError)
        {
            return testError;
        }

        await store.SaveAsync(settings, engine);
        PostEvent(actor, $"Set up web search with {settings.Address.Authority}.");
        return Get();
    }

    public async Task<Result<WebSearchView, ApiError>> DeleteAsync(string actor, CancellationToken cancellationToken)
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        if (store.IsFromConfiguration)
        {
            return SetByConfiguration;
        }

        await store.SaveAsync(null, null);
        PostEvent(actor, "Turned off web search.");
        return Get();
    }

    private static ApiError Invalid(string detail) => ApiError.BadRequest("WEB_SEARCH_SETTINGS", detail);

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

    private Result<WebSearchSettings, ApiError> ToSettings(WebSearchRequest request)
    {
        var isBrave = request.Engine is SearchEngineKind.Brave;
        var text = PastedText.Clean(request.Address ?? (isBrave ? options.Value.Brave : ""));
        if (ValidateAddress(text) is { } addressError)
        {
            return Invalid(addressError);
        }

        var address = new Uri(text);
        if (!isBrave)
        {
            return new WebSearchSettings(SearchEngineKind.SearXng, address, null);
        }

        var stored = store.Stored.Value;
        var (key, keyError) = EnteredApiKey.Resolve(request.Key, address, stored?.Key, stored?.Address);
        return key is null
            ? Invalid(keyError ?? "Enter the API key of Brave Search.")
            : new WebSearchSettings(SearchEngineKind.Brave, address, key);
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

    private void PostEvent(string actor, string summary) =>
        events.PostUserEvent("search.settings", Severity.Info, actor, summary);
}
