using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Jarvis.Server.Cluster;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.Monitoring;

/// <summary>Findings that are not fixed, those that matter most first; when the last round ended, null before the first; and what it came to, cluster by cluster.</summary>
public sealed record FindingPage(
    IReadOnlyList<Finding> Items,
    DateTimeOffset? RoundAt,
    IReadOnlyList<RoundReport> Reports
);

/// <summary>What becomes of a finding; why it is dismissed is remembered.</summary>
public sealed record FindingDecision(FindingState State, [property: MaxLength(300)] string? Reason);

/// <summary>What rounds found.</summary>
internal static class RoundsApi
{
    public static void MapRoundsApi(this IEndpointRouteBuilder app)
    {
        var findings = app.MapGroup("/api/findings")
            .WithTags("Monitoring")
            .AddEndpointFilter(AlertsApi.AnswerTroubleAsync)
            .WithMetadata(new RequestSizeLimitAttribute(8 * 1024))
            .ProducesProblem(503);
        findings
            .MapGet("", ListAsync)
            .RequireAuthorization("viewer")
            .WithSummary("What the last rounds found that is not broken, but should not stay so.");
        findings
            .MapPost("/{id}/decide", DecideAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .WithSummary("Accepts or dismisses a finding.");
        findings
            .MapPost("/round", GoAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(409)
            .WithSummary("Makes a round now.");
    }

    private static async Task<Ok<FindingPage>> ListAsync(
        Rounds rounds,
        RoundReports reports,
        LiveClusters clusters,
        [MaxLength(64)] string? cluster,
        CancellationToken cancellationToken
    )
    {
        // Loads the stored findings if no health check has run since the start.
        await rounds.Findings.TendAsync(cancellationToken);
        List<RoundReport> made = [];
        foreach (var of in clusters.All.Where(c => cluster is null || c.Key == cluster))
        {
            if (await reports.LastAsync(of.Key, cancellationToken) is { } report)
            {
                made.Add(report);
            }
        }

        await rounds.Findings.WaitForWritesAsync(cancellationToken);
        return TypedResults.Ok(
            new FindingPage(
                [
                    .. rounds
                        .Findings.Open.Where(f => cluster is null || f.Cluster == cluster)
                        .OrderBy(f => f.State)
                        .ThenBy(f => f.Rank)
                        .ThenBy(f => f.FoundAt)
                        .ThenBy(f => f.Id, StringComparer.Ordinal),
                ],
                rounds.LastAt ?? (made.Count == 0 ? null : made.Max(r => r.At)),
                made
            )
        );
    }

    private static async Task<Results<Ok<Finding>, ProblemHttpResult>> DecideAsync(
        string id,
        FindingDecision decision,
        Rounds rounds,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        if (decision.State is not (FindingState.Accepted or FindingState.Dismissed))
        {
            return Refusal.Bad("FINDING_STATE", "state is accepted or dismissed.").ToProblem();
        }

        if (decision.State is FindingState.Dismissed && string.IsNullOrWhiteSpace(decision.Reason))
        {
            return Refusal.Bad("FINDING_REASON", "Say in reason why it is dismissed; that is remembered.").ToProblem();
        }

        return
            await rounds.DecideAsync(
                id,
                decision.State,
                decision.Reason?.Trim(),
                user.Identity!.Name!,
                cancellationToken
            )
                is { } after
            ? TypedResults.Ok(after)
            : Refusal.Unknown("FINDING_UNKNOWN", "There is no such finding, or it is fixed.").ToProblem();
    }

    private static Results<Accepted, ProblemHttpResult> GoAsync(Rounds rounds) =>
        rounds.TryBegin()
            ? TypedResults.Accepted("/api/findings")
            : Refusal.Conflict("ROUND_RUNS", "A round is under way.").ToProblem();
}
