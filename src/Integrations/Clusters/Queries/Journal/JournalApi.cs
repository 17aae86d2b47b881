using System.Security.Claims;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Integrations.Clusters;

/// <summary>The endpoint of a node's Logs tab. Unlike a tool, following the journal adds nothing to the audit log.</summary>
internal static partial class JournalApi
{
    [Limit("Matches that one search of a node's journal returns")]
    private const int MaxLines = 500;

    [Limit("Most lines of a node's journal that a search can cover")]
    private const int MaxDepth = 50_000;
    private const int MaxSearchLength = 200;
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(1);

    public static void MapJournalApi(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/clusters/{key}/nodes/{node}/journal", GetJournalAsync)
            .WithTags("Cluster")
            .RequireAuthorization("viewer")
            .AllowScoped(ScopeAccess.WholeClusters)
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(429)
            .WithSummary("The newest lines of a node's journal that match a search, a unit and a priority.");

    private static async Task<Results<Ok<JournalPage>, ProblemHttpResult>> GetJournalAsync(
        string key,
        string node,
        string? search,
        string? unit,
        string? priority,
        int? depth,
        string? after,
        LiveClusters clusters,
        ClusterReaders readers,
        NodeJournalReader reader,
        JournalRateLimiter rateLimiter,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        if (cluster.Current.Node(node) is not { } view)
        {
            return ApiError.NotFound("NODE_UNKNOWN", $"{key} has no node '{node}'.").ToProblem();
        }

        if (view.Status is NodeStatus.Offline)
        {
            return ApiError.Conflict("NODE_OFFLINE", $"{node} is offline, so its journal cannot be read.").ToProblem();
        }

        var parsed = Parse(search, unit, priority, depth, after);
        if (parsed.Value is not { } filter)
        {
            return parsed.Error!.ToProblem();
        }

        if (!rateLimiter.TryAcquire(user.Identity?.Name ?? ""))
        {
            return new ApiError(
                StatusCodes.Status429TooManyRequests,
                "RATE_LIMITED",
                "Too many log requests. Wait a minute, or turn off Follow in other windows."
            ).ToProblem();
        }

        var result = await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(CacheDuration, client => reader.ReadAsync(client, node, filter), cancellationToken);
        return result.Value is { } page ? TypedResults.Ok(page) : result.Error!.ToProblem();
    }

    private static Result<JournalSearch, ApiError> Parse(
        string? text,
        string? unitName,
        string? priority,
        int? depth,
        string? after
    )
    {
        var isUnit = ServiceUnit.TryParse(unitName ?? "", out var unit);
        (bool IsInvalid, string Message)[] checks =
        [
            (text?.Length > MaxSearchLength, $"The search can have at most {MaxSearchLength} characters."),
            (unitName is not null && !isUnit, $"The unit must be {ServiceUnit.Legal}."),
            (priority is not (null or "error" or "warning"), "The priority must be error or warning."),
            (depth is < MaxLines or > MaxDepth, $"The depth must be {MaxLines} to {MaxDepth} lines."),
            (after is not null && !Cursor().IsMatch(after), "The cursor must come from an earlier response."),
        ];
        if (Array.Find(checks, check => check.IsInvalid).Message is { } message)
        {
            return ApiError.BadRequest("JOURNAL_FILTER", message);
        }

        return new JournalSearch(MaxLines)
        {
            Text = text,
            Unit = isUnit ? unit.Value : null,
            Priority = priority is null ? null : Enum.Parse<JournalPriority>(priority, ignoreCase: true),
            Depth = depth ?? NodeJournalReader.DefaultDepth,
            After = after,
        };
    }

    [GeneratedRegex(@"\As=[0-9a-f]{1,32}(?:;[a-z]=[0-9a-f]{1,32}){1,8}\z")]
    private static partial Regex Cursor();
}
