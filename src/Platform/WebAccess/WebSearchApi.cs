using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Platform.WebAccess;

/// <summary>The search engine to test and save.</summary>
/// <param name="Engine">The engine's API.</param>
/// <param name="Address">The URL of the SearXNG instance. For Brave, null uses <c>Egress:Brave</c>.</param>
/// <param name="Key">Brave's API key. Null keeps the saved key if the scheme, host and port are unchanged.</param>
public sealed record WebSearchRequest(
    SearchEngineKind Engine,
    [property: StringLength(300)] string? Address = null,
    [property: StringLength(1_000)] string? Key = null
);

/// <summary>A search engine. Its API key is never returned.</summary>
/// <param name="Engine">The engine's API.</param>
/// <param name="Address">Its URL.</param>
/// <param name="HasKey">Whether an API key is sent.</param>
/// <param name="Configured">It is set in the configuration, and cannot be changed through the API.</param>
/// <param name="IsWorking">Its latest request succeeded. False if none was sent since Jarvis started.</param>
/// <param name="LastError">Why its latest request failed.</param>
public sealed record SearchEngineView(
    SearchEngineKind Engine,
    string Address,
    bool HasKey,
    bool Configured,
    bool IsWorking,
    string? LastError
);

/// <summary>The web search settings.</summary>
/// <param name="Current">The engine in use; null if there is none.</param>
/// <param name="Error">Why the saved engine cannot be read.</param>
public sealed record WebSearchView(SearchEngineView? Current, string? Error);

/// <summary><c>/api/web-search</c>: the search engine of the assistant, for administrators.</summary>
internal static class WebSearchApi
{
    private const int MaxBodyBytes = 16 * 1024;

    public static void MapWebSearchApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/web-search")
            .WithTags("Web search")
            .RequireAuthorization("admin")
            .AddEndpointFilter(new StorageErrorFilter("the web search settings"))
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        api.MapGet("/", (WebSearchEditor editor, VersionHeaders versions) =>
                TypedResults.Ok(versions.SendETag(editor.Get()))
            )
            .WithSummary("Gets the search engine and its status.");
        var write = api.MapGroup("").ProducesProblem(409).ProducesProblem(503);
        write
            .MapPut("/", SaveAsync)
            .ProducesProblem(400)
            .ProducesProblem(422)
            .WithSummary("Tests and saves the search engine.");
        write.MapDelete("/", DeleteAsync).WithSummary("Turns off web search and deletes the stored API key.");
        write.MapPost("/test", TestAsync).ProducesProblem(422).WithSummary("Sends a test query to the search engine.");
    }

    private static async Task<Results<Ok<WebSearchView>, ProblemHttpResult>> SaveAsync(
        WebSearchRequest request,
        WebSearchEditor editor,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var saved = await editor.SaveAsync("", request, versions.IfMatch, GetUserName(user), cancellationToken);
        return saved.Failed ? saved.Error.ToProblem() : TypedResults.Ok(versions.SendETag(editor.Get()));
    }

    private static async Task<Results<Ok<WebSearchView>, ProblemHttpResult>> DeleteAsync(
        WebSearchEditor editor,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await editor.RemoveAsync("", versions.IfMatch, GetUserName(user), cancellationToken) is { } error
            ? error.ToProblem()
            : TypedResults.Ok(versions.SendETag(editor.Get()));

    private static async Task<Results<Ok<IntegrationTestResult>, ProblemHttpResult>> TestAsync(
        WebSearchEditor editor,
        CancellationToken cancellationToken
    ) => (await editor.TestCurrentAsync(cancellationToken)).ToHttpResult();

    private static string GetUserName(ClaimsPrincipal user) => user.FindFirst("sub")?.Value ?? "unknown";
}
