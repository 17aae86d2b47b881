using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Gate.Hosting;

/// <summary>A page of actions, newest first. Pass <c>next</c> as <c>before</c> to get the next page.</summary>
public sealed record AuditActionPage(IReadOnlyList<AuditAction> Items, long? Next);

/// <summary>The endpoint that lists the audit log as one row per action.</summary>
internal static class AuditActionsApi
{
    private const int MaxPageSize = 1000;
    private const int MaxFilterLength = 200;

    public static void MapAuditActionsApi(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/audit/actions", List)
            .WithTags("Safety")
            .RequireAuthorization(Policies.Admin)
            .AddEndpointFilter(VerdictResults.HandleStoreUnavailableAsync)
            .ProducesProblem(400)
            .ProducesProblem(503)
            .WithSummary(
                "Lists matching actions with their results, newest first. Set reads to include read-only calls."
            );

    private static Results<Ok<AuditActionPage>, ProblemHttpResult> List(
        SafetyKernel kernel,
        [AsParameters] AuditApi.AuditQuery query,
        string? channel,
        string? result,
        bool? reads,
        int? limit
    )
    {
        var resultsByName = Enum.GetValues<AuditActionResult>()
            .ToDictionary(value => JsonNamingPolicy.CamelCase.ConvertName($"{value}"), StringComparer.Ordinal);
        if (!string.IsNullOrEmpty(result) && !resultsByName.ContainsKey(result))
        {
            return InvalidFilter($"result must be one of: {string.Join(", ", resultsByName.Keys)}.");
        }

        if (new[] { query.Actor, query.Tool, query.Verdict, query.Text, channel }.Any(t => t?.Length > MaxFilterLength))
        {
            return InvalidFilter($"Each filter value must be at most {MaxFilterLength} characters long.");
        }

        if (query.From >= query.Until)
        {
            return InvalidFilter("from must be earlier than until.");
        }

        var pageSize = limit ?? 100;
        if (pageSize is < 1 or > MaxPageSize)
        {
            return InvalidFilter($"limit must be 1 to {MaxPageSize}.");
        }

        var filter = new AuditActionFilter
        {
            Row = query.Filter,
            Channel = string.IsNullOrEmpty(channel) ? null : channel,
            Result = string.IsNullOrEmpty(result) ? null : resultsByName[result],
            IncludeReads = reads is true,
        };
        var items = kernel.Audit.ReadActions(query.Before ?? long.MaxValue, pageSize, filter);
        return TypedResults.Ok(new AuditActionPage(items, items.Count == pageSize ? items[^1].Seq : null));
    }

    private static ProblemHttpResult InvalidFilter(string detail) =>
        ApiError.BadRequest(Verdict.NameOf(VerdictCode.DenyArgs), detail).ToProblem();
}
