using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Monitoring.Problems;

/// <summary>A runbook with its settings in one cluster and its recent runs, newest first.</summary>
public sealed record RunbookView
{
    public required string Name { get; init; }
    public required string Summary { get; init; }

    /// <summary>The kind of alert that the runbook fixes.</summary>
    public required string AlertKind { get; init; }
    public required string Tool { get; init; }

    /// <summary>
    /// The lowest autonomy level at which the runbook runs without approval. 2 means that it always needs approval.
    /// </summary>
    public required int Needs { get; init; }
    public required int Level { get; init; }
    public required bool Enabled { get; init; }
    public required double CoolDownSeconds { get; init; }
    public required IReadOnlyList<RunbookRun> Runs { get; init; }
}

/// <summary>One attempt of a runbook. The incident has the details.</summary>
public sealed record RunbookRun(
    string Incident,
    string Target,
    string Name,
    DateTimeOffset At,
    string? AuditId,
    string? Outcome,
    bool Resolved
);

/// <summary>Enables or disables a runbook in a cluster.</summary>
public sealed record RunbookRequest(bool Enabled, [property: MaxLength(64)] string? Cluster = null);

/// <summary>The target of a manually started runbook.</summary>
public sealed record RunbookTarget(
    [property: Required, MaxLength(300)] string Target,
    [property: MaxLength(64)] string? Cluster = null
);

/// <summary>The result of a dry run.</summary>
/// <param name="Hindered">The reason why the runbook would do nothing, or null if it would run.</param>
/// <param name="Call">The tool call that it would make.</param>
/// <param name="Verdict">The gate's verdict for the current user.</param>
/// <param name="Reason">The reason for the verdict.</param>
/// <param name="Plan">The changes that the call would make.</param>
/// <param name="Evidence">The facts that the call is based on.</param>
public sealed record RunbookPlan(
    string? Hindered,
    ProposedCall? Call,
    string? Verdict,
    string? Reason,
    ShownPlan? Plan,
    IReadOnlyList<Evidence> Evidence
);

/// <summary>
/// The result of starting a runbook manually. It either runs under the audit ID or waits for the approval. <c>reason</c>
/// is the reason for the verdict.
/// </summary>
public sealed record RunbookStarted(string Verdict, string Reason, string AuditId, string? ApprovalId);

/// <summary>Endpoints to list, enable, dry-run and start runbooks.</summary>
internal static class RunbooksApi
{
    private const int MaxIncidents = 500;
    private const int MaxRuns = 10;

    public static void MapRunbooksApi(this IEndpointRouteBuilder app)
    {
        var runbooks = app.MapGroup("/api/runbooks")
            .WithTags("Monitoring")
            .AddEndpointFilter(IncidentsApi.HandleStoreErrorsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(8 * 1024))
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(503);
        runbooks
            .MapGet("", ListAsync)
            .RequireAuthorization("viewer")
            .WithSummary("Lists the runbooks with their autonomy levels and recent runs in a cluster.");
        runbooks
            .MapPut("/{name}", SetEnabledAsync)
            .RequireAuthorization("admin")
            .WithSummary("Enables or disables a runbook in a cluster.");
        runbooks
            .MapPost("/{name}/dry-run", DryRunAsync)
            .RequireAuthorization("operator")
            .WithSummary("Shows what a runbook would do to a target, without changing anything.");
        runbooks
            .MapPost("/{name}/run", RunAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(409)
            .WithSummary("Runs a runbook as the current user.");
    }

    private static async Task<Results<Ok<List<RunbookView>>, ProblemHttpResult>> ListAsync(
        RunbookResolver runbookResolver,
        LiveClusters clusters,
        RemediationRuleStore rules,
        IncidentStore incidentStore,
        [MaxLength(64)] string? cluster,
        CancellationToken cancellationToken
    )
    {
        var lookup = MonitorApi.FindCluster(clusters, cluster);
        if (lookup.Value is not { } liveCluster)
        {
            return lookup.Error!.ToProblem();
        }

        await runbookResolver.RefreshAsync(cancellationToken);
        var autonomyRules = await rules.GetRulesAsync(liveCluster.Key, cancellationToken);
        var recent = await incidentStore.Entries.ListAsync(
            liveCluster.Key,
            null,
            null,
            MaxIncidents,
            cancellationToken
        );
        return TypedResults.Ok(
            runbookResolver
                .Runbooks.Select(r => new RunbookView
                {
                    Name = r.Name,
                    Summary = r.Summary,
                    AlertKind = r.AlertKind,
                    Tool = r.Tool,
                    Needs = (int)(
                        r is CustomRunbook { HasApprovalStep: true } ? AutonomyLevel.Propose : r.RequiredAutonomy
                    ),
                    CoolDownSeconds = r.CoolDown.TotalSeconds,
                    Enabled = !autonomyRules.Disabled.Contains(r.Name),
                    Level = (int)AutonomyResolver.Resolve(autonomyRules, liveCluster.Entry.IsDemo, r.Name, []).Level,
                    Runs =
                    [
                        .. recent
                            .SelectMany(i =>
                                i.Attempts.Where(a => a.Runbook == r.Name)
                                    .Select(a => new RunbookRun(
                                        i.Id,
                                        i.Target,
                                        i.Name,
                                        a.At,
                                        a.AuditId,
                                        a.Outcome,
                                        !i.IsOpen
                                    ))
                            )
                            .OrderByDescending(a => a.At)
                            .Take(MaxRuns),
                    ],
                })
                .ToList()
        );
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> SetEnabledAsync(
        string name,
        RunbookRequest request,
        RunbookResolver runbookResolver,
        LiveClusters clusters,
        RemediationRuleStore rules,
        RemediationEngine remediationEngine,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    )
    {
        var lookup = MonitorApi.FindCluster(clusters, request.Cluster);
        if (lookup.Value is not { } liveCluster)
        {
            return lookup.Error!.ToProblem();
        }

        await runbookResolver.RefreshAsync(cancellationToken);
        if (runbookResolver.Runbooks.All(r => r.Name != name))
        {
            return MonitorApi.UnknownRunbook(runbookResolver, name).ToProblem();
        }

        var userName = callerResolver.ResolveOperator(user)!.User;
        await rules.UpdateRulesAsync(
            liveCluster.Key,
            version: null,
            current =>
                current with
                {
                    Disabled = [.. current.Disabled.Where(d => d != name), .. request.Enabled ? (string[])[] : [name]],
                },
            userName,
            $"{userName} {(request.Enabled ? "enabled" : "disabled")} the runbook {name}.",
            cancellationToken
        );
        remediationEngine.RecheckAll();
        return TypedResults.NoContent();
    }

    private static async Task<Results<Ok<RunbookPlan>, ProblemHttpResult>> DryRunAsync(
        string name,
        RunbookTarget request,
        RunbookResolver runbookResolver,
        LiveClusters clusters,
        RunbookToolInvoker invoker,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    )
    {
        var lookup = await PrepareAsync(name, request, runbookResolver, clusters, cancellationToken);
        if (lookup.Value is not { } preparedRunbook)
        {
            return lookup.Error!.ToProblem();
        }

        if (preparedRunbook.Plan is RemediationPlan.Blocked(var blockedReason))
        {
            return TypedResults.Ok(
                new RunbookPlan(blockedReason, null, null, null, null, preparedRunbook.Plan.Evidence)
            );
        }

        var plan = (RemediationPlan.Call)preparedRunbook.Plan;
        var call = RunbookToolInvoker.CreateCall(preparedRunbook.Runbook, plan, preparedRunbook.Cluster);
        var preview = await invoker.PreviewAsync(call, callerResolver.ResolveOperator(user)!, "", cancellationToken);
        var shownPlan = ToolTitles.ReplaceToolName(preview.Plan);
        call = call with { LiveDescription = plan.Describe(preview.Plan) };
        return TypedResults.Ok(
            new RunbookPlan(null, call, preview.Verdict.Name, preview.Verdict.Why, shownPlan, plan.Evidence)
        );
    }

    private static async Task<Results<Ok<RunbookStarted>, ProblemHttpResult>> RunAsync(
        string name,
        RunbookTarget request,
        RunbookResolver runbookResolver,
        LiveClusters clusters,
        RunbookToolInvoker invoker,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    )
    {
        var lookup = await PrepareAsync(name, request, runbookResolver, clusters, cancellationToken);
        if (lookup.Value is not { } preparedRunbook)
        {
            return lookup.Error!.ToProblem();
        }

        if (preparedRunbook.Plan is RemediationPlan.Blocked(var blockedReason))
        {
            return ApiError.Conflict("RUNBOOK_NOT_NOW", blockedReason).ToProblem();
        }

        if (preparedRunbook.Runbook.StepCount > 1)
        {
            return ApiError
                .Conflict("RUNBOOK_NOT_NOW", $"{name} has several steps, so it runs only for an incident.")
                .ToProblem();
        }

        var outcome = await invoker.SubmitAsync(
            RunbookToolInvoker.CreateCall(
                preparedRunbook.Runbook,
                (RemediationPlan.Call)preparedRunbook.Plan,
                preparedRunbook.Cluster
            ),
            callerResolver.ResolveOperator(user)!,
            "",
            cancellationToken
        );
        return outcome is ToolOutcome.Refused
            ? new ApiError(StatusCodes.Status409Conflict, outcome.Verdict.Name, outcome.Verdict.Why).ToProblem()
            : TypedResults.Ok(
                new RunbookStarted(
                    outcome.Verdict.Name,
                    outcome.Verdict.Why,
                    outcome.AuditId,
                    (outcome as ToolOutcome.Waiting)?.Approval.Id
                )
            );
    }

    private sealed record PreparedRunbook(Runbook Runbook, string Cluster, RemediationPlan Plan);

    private static async Task<Result<PreparedRunbook, ApiError>> PrepareAsync(
        string name,
        RunbookTarget request,
        RunbookResolver runbookResolver,
        LiveClusters clusters,
        CancellationToken cancellationToken
    )
    {
        var lookup = MonitorApi.FindCluster(clusters, request.Cluster);
        if (lookup.Value is not { } liveCluster)
        {
            return lookup.Error!;
        }

        await runbookResolver.RefreshAsync(cancellationToken);
        if (runbookResolver.Runbooks.FirstOrDefault(r => r.Name == name) is not { } runbook)
        {
            return MonitorApi.UnknownRunbook(runbookResolver, name);
        }

        if (MetricsReader.ValidateTarget(liveCluster.Current, request.Target) is { } error)
        {
            return ApiError.BadRequest("RUNBOOK_TARGET", error);
        }

        var context = runbookResolver.CreateContext(liveCluster.Key, runbook.AlertKind, request.Target, null, "")!;
        return runbook.AppliesTo(context)
            ? new PreparedRunbook(runbook, liveCluster.Key, await runbook.PlanAsync(context, cancellationToken))
            : ApiError.BadRequest("RUNBOOK_TARGET", $"The runbook {name} does not apply to {request.Target}.");
    }
}
