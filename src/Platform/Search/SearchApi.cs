using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Platform.Search;

/// <summary>A tool, page, settings section or manual section that matches a search.</summary>
/// <param name="Kind">The kind of the result.</param>
/// <param name="Id">A tool's name, or the link of any other result.</param>
/// <param name="Title">The name for users.</param>
/// <param name="Summary">A tool's description, a section's settings, or the manual's opening passage in Markdown.</param>
/// <param name="Link">The path in the web UI.</param>
/// <param name="Score">From 0 to 1.</param>
public sealed record SearchResultView(
    CapabilityKind Kind,
    string Id,
    string Title,
    string Summary,
    string? Link,
    double Score
);

/// <summary>An entry of the manual's table of contents.</summary>
public sealed record ManualEntryView(string Id, string Title);

/// <summary>A page of the manual. Its links to other pages are paths of the web UI.</summary>
public sealed record ManualPageView(string Id, string Title, string Markdown);

internal static class SearchApi
{
    private const int DefaultLimit = 10;

    /// <summary>The manual is part of the program, and the list parses every page.</summary>
    private static readonly Lazy<ManualEntryView[]> ManualEntries = new(() =>
        [
            .. ManualReader
                .ReadAll()
                .Where(page => page.IsIndexed)
                .Select(page => new ManualEntryView(page.Id, page.Title))
                .OrderBy(entry => entry.Title, StringComparer.OrdinalIgnoreCase),
        ]
    );

    public static void MapSearch(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api").WithTags("Search").RequireAuthorization("viewer");
        api.MapGet("/search", Search)
            .AllowScoped()
            .WithSummary("Searches the tools, pages, settings and manual sections that the user can use, best first.");
        api.MapGet("/manual", ListManualPages).AllowScoped().WithSummary("Lists the pages of the manual.");
        api.MapGet("/manual/{page}", GetManualPage)
            .AllowScoped()
            .ProducesProblem(404)
            .WithSummary("Returns a page of the manual as Markdown.");
    }

    private static IReadOnlyList<SearchResultView> Search(
        HttpContext http,
        ICallerResolver callerResolver,
        CapabilityIndex index,
        CapabilityFilter filter,
        [StringLength(CapabilityIndex.MaxQueryLength)] string? text,
        [Range(1, 50)] int? limit
    )
    {
        if (string.IsNullOrWhiteSpace(text) || callerResolver.ResolveModel(http.User) is not { } caller)
        {
            return [];
        }

        var matches = index.Suggest(text, filter.Create(caller), limit ?? DefaultLimit);
        return [.. matches.Where(match => match.IsRelevant).Select(ToView)];
    }

    private static SearchResultView ToView(CapabilityMatch match)
    {
        var (kind, id, title, summary, link, _) = match.Capability;
        return new(kind, id, title, summary, link, Math.Round(match.Score, 3));
    }

    private static Ok<ManualEntryView[]> ListManualPages() => TypedResults.Ok(ManualEntries.Value);

    private static Results<Ok<ManualPageView>, ProblemHttpResult> GetManualPage(string page) =>
        ManualReader.Find(page) is { } found
            ? TypedResults.Ok(new ManualPageView(found.Id, found.Title, found.Markdown))
            : ApiError.NotFound("MANUAL_PAGE_UNKNOWN", "The manual has no such page.").ToProblem();
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(PageDeclaration[]))]
internal sealed partial class SearchJson : JsonSerializerContext;
