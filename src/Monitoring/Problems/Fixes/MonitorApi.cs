using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// The monitor's status per cluster. <c>Stopped</c> is the kill switch. <c>error</c> is the reason why alerts and
/// fixes are suspended, if any.
/// </summary>
public sealed record MonitorStatus(bool Stopped, string? Error, IReadOnlyList<MonitoredCluster> Clusters);

/// <param name="Cluster">The cluster key.</param>
/// <param name="Demo">Whether this is the simulated demo cluster.</param>
/// <param name="Level">
/// The autonomy level: 0 records, 1 notifies, 2 proposes fixes, 3 applies fixes, 4 applies fixes and reports daily.
/// </param>
/// <param name="Chosen">Whether a user has chosen the level.</param>
/// <param name="Rules">The overrides of the level.</param>
/// <param name="MayAct">False if the API token is monitor-only, or null if that is unknown.</param>
/// <param name="Alerts">The number of active alerts.</param>
/// <param name="Incidents">The number of open incidents.</param>
/// <param name="LastEvaluatedAt">When nodes and guests were last evaluated, or null before the first evaluation.</param>
/// <param name="Version">The version of the rules, for <c>If-Match</c>.</param>
public sealed record MonitoredCluster(
    string Cluster,
    bool Demo,
    int Level,
    bool Chosen,
    AutonomyRules Rules,
    bool? MayAct,
    int Alerts,
    int Incidents,
    DateTimeOffset? LastEvaluatedAt,
    long Version
);

/// <summary>
/// Sets the autonomy level of a cluster, or an override for a runbook or a tag. A null level removes the override.
/// </summary>
public sealed record AutonomyRequest(
    [property: Range(0, 4)] int? Level,
    [property: MaxLength(64)] string? Cluster = null,
    [property: MaxLength(64)] string? Runbook = null,
    [property: MaxLength(64)] string? Tag = null
);

/// <summary>
/// A new maintenance window. Without a start it begins now, and without an end it needs a target, and lasts until a user
/// ends it or the target has run again for an hour.
/// </summary>
public sealed record WindowRequest(
    [property: MaxLength(64)] string? Cluster,
    [property: MaxLength(300)] string? Target,
    DateTimeOffset? From,
    DateTimeOffset? Until,
    [property: MaxLength(300)] string? Reason,
    MaintenanceRepeat? Repeat = null
);

/// <summary>Endpoints for monitor status, autonomy levels and maintenance windows.</summary>
internal static partial class MonitorApi
{
    private static readonly TimeSpan MaxWindowHorizon = TimeSpan.FromDays(366);

    public static void MapMonitorApi(this IEndpointRouteBuilder app)
    {
        var monitor = app.MapGroup("/api/monitor")
            .WithTags("Monitoring")
            .AddEndpointFilter(IncidentsApi.HandleStoreErrorsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(8 * 1024))
            .ProducesProblem(503);
        monitor
            .MapGet("/status", GetStatusAsync)
            .RequireAuthorization("viewer")
            .WithSummary("Returns each cluster's autonomy level and its alert and incident counts.");
        monitor
            .MapPut("/autonomy", SetAutonomyAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .WithSummary("Sets the autonomy level of a cluster, or an override for a runbook or a tag.");
        monitor
            .MapGet("/windows", (RemediationRuleStore rules, CancellationToken cancellationToken) =>
                rules.GetWindowsAsync(cancellationToken)
            )
            .RequireAuthorization("viewer")
            .WithSummary("Lists maintenance windows, including those that ended in the last month.");
        monitor
            .MapPost("/windows", AddWindowAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Creates a maintenance window, or marks a target as intentionally off.");
        monitor
            .MapDelete("/windows/{id}", EndWindowAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(404)
            .WithSummary("Ends a maintenance window now.");
    }

    private static async Task<MonitorStatus> GetStatusAsync(
        LiveClusters clusters,
        MonitorStateRegistry monitorStates,
        Documents<StoredAutonomyRules> autonomy,
        WriteAccess rights,
        AlertStore alerts,
        IncidentStore incidents,
        RunbookToolInvoker invoker,
        CancellationToken cancellationToken
    )
    {
        List<MonitoredCluster> results = [];
        foreach (var cluster in clusters.All)
        {
            var stored = await autonomy.GetVersionedAsync(cluster.Key, cancellationToken);
            var autonomyRules = stored.Value.Rules;
            var demo = cluster.Entry.IsDemo;
            results.Add(
                new(
                    cluster.Key,
                    demo,
                    autonomyRules.Level ?? (int)AutonomyResolver.GetDefault(demo),
                    autonomyRules.Level is not null,
                    autonomyRules,
                    await rights.HasPowerPrivilegeAsync(cluster, cancellationToken),
                    alerts.Active.Count(a => a.Cluster == cluster.Key),
                    incidents.Open.Count(i => i.Cluster == cluster.Key),
                    monitorStates.GetLastEvaluatedAt(cluster),
                    stored.Version
                )
            );
        }

        return new(invoker.IsKillSwitchOn, alerts.Error ?? incidents.Error, results);
    }

    private static async Task<Results<Ok<AutonomyRules>, ProblemHttpResult>> SetAutonomyAsync(
        AutonomyRequest request,
        VersionHeaders versions,
        LiveClusters clusters,
        RemediationRuleStore rules,
        RunbookResolver runbookResolver,
        RemediationEngine remediationEngine,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    )
    {
        var lookup = FindCluster(clusters, request.Cluster);
        if (lookup.Value is not { } cluster)
        {
            return lookup.Error!.ToProblem();
        }

        if (request is { Runbook: not null, Tag: not null })
        {
            return ApiError.BadRequest("AUTONOMY_OVER", "Specify a runbook or a tag, not both.").ToProblem();
        }

        if (request is { Level: null, Runbook: null, Tag: null })
        {
            return ApiError
                .BadRequest(
                    "AUTONOMY_LEVEL",
                    "level must be 0 (record), 1 (notify), 2 (propose), 3 (act) or 4 (act and report daily)."
                )
                .ToProblem();
        }

        await runbookResolver.RefreshAsync(cancellationToken);
        if (request.Runbook is { } runbookName && runbookResolver.Runbooks.All(r => r.Name != runbookName))
        {
            return UnknownRunbook(runbookResolver, runbookName).ToProblem();
        }

        if (request.Tag is { } tag && !TagPattern().IsMatch(tag))
        {
            return ApiError
                .BadRequest(
                    "AUTONOMY_TAG",
                    "A tag may contain lowercase letters, digits and _ - + . and must start with a letter, digit or underscore."
                )
                .ToProblem();
        }

        var userName = callerResolver.ResolveOperator(user)!.User;
        var level = request.Level;
        var scope = request switch
        {
            { Runbook: { } overridden } => $"the runbook {ToolTitles.QuoteRunbook(overridden)}",
            { Tag: { } guestTag } => $"guests tagged {guestTag}",
            _ => cluster.Entry.Name,
        };
        var updated = await rules.UpdateRulesAsync(
            cluster.Key,
            versions.IfMatch,
            current =>
                request switch
                {
                    { Runbook: { } runbook } => current with { Runbooks = WithLevel(current.Runbooks, runbook, level) },
                    { Tag: { } tagName } => current with { Tags = WithLevel(current.Tags, tagName, level) },
                    _ => current with { Level = level },
                },
            userName,
            $"{userName} set automatic fixes for {scope} to "
                + $"{((AutonomyLevel?)level)?.GetName() ?? "the cluster's setting"}.",
            cancellationToken
        );
        if (updated.Failed)
        {
            return updated.Error.ToProblem();
        }

        remediationEngine.RecheckAll();
        return TypedResults.Ok(versions.SendETag(updated.Value).Rules);
    }

    private static async Task<Results<Created<MaintenanceWindow>, ProblemHttpResult>> AddWindowAsync(
        WindowRequest request,
        LiveClusters clusters,
        RemediationRuleStore rules,
        TimeProvider time,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    )
    {
        var lookup = FindCluster(clusters, request.Cluster);
        if (lookup.Value is not { } cluster)
        {
            return lookup.Error!.ToProblem();
        }

        if (request is { Target: null, Until: null, Repeat: null })
        {
            return ApiError
                .BadRequest(
                    "WINDOW_TARGET",
                    $"A maintenance window needs 'until' or a 'target'. For the whole cluster, use '{ResourceRef.Cluster}'."
                )
                .ToProblem();
        }

        var now = time.GetUtcNow();
        var target = request.Target ?? ResourceRef.Cluster;
        var from = request.From ?? now;
        if (target != ResourceRef.Cluster && MetricsReader.ValidateTarget(cluster.Current, target) is { } error)
        {
            return ApiError
                .BadRequest("WINDOW_TARGET", $"{error} For the whole cluster, use '{ResourceRef.Cluster}'.")
                .ToProblem();
        }

        if (request.Until <= from || request.Until <= now)
        {
            return ApiError
                .BadRequest("WINDOW_END", "'until' must be later than 'from' and in the future.")
                .ToProblem();
        }

        if (
            from < now - TimeSpan.FromDays(1)
            || from > now + MaxWindowHorizon
            || request.Until > now + MaxWindowHorizon
        )
        {
            return ApiError
                .BadRequest(
                    "WINDOW_SPAN",
                    "A maintenance window can start at most one day in the past and must end within a year. "
                        + "Omit the end to mark the target as intentionally off."
                )
                .ToProblem();
        }

        MaintenanceRepeat? repeat;
        try
        {
            repeat = request.Repeat?.Read(now);
        }
        catch (FormatException e)
        {
            return ApiError.BadRequest("WINDOW_REPEAT", e.Message).ToProblem();
        }

        var window = await rules.AddWindowAsync(
            new()
            {
                Id = RemediationRuleStore.NewId(),
                Cluster = cluster.Key,
                Target = target,
                From = from,
                Until = request.Until,
                Repeat = repeat,
                Reason = string.IsNullOrWhiteSpace(request.Reason) ? null : request.Reason.Trim(),
                By = callerResolver.ResolveOperator(user)!.User,
            },
            cancellationToken
        );
        return window is null
            ? ApiError
                .Conflict(
                    "WINDOW_MANY",
                    $"The limit of {RemediationRuleStore.MaxWindowsPerUser} maintenance windows per user, or "
                        + $"{RemediationRuleStore.MaxWindows} in total, has been reached. End some of them first."
                )
                .ToProblem()
            : TypedResults.Created($"/api/monitor/windows/{window.Id}", window);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> EndWindowAsync(
        string id,
        RemediationRuleStore rules,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    ) =>
        await rules.EndWindowAsync(id, callerResolver.ResolveOperator(user)!.User, cancellationToken) is null
            ? ApiError.NotFound("WINDOW_UNKNOWN", "No active or scheduled maintenance window has this ID.").ToProblem()
            : TypedResults.NoContent();

    /// <summary>Returns the cluster with the given key. Without a key, returns the only cluster.</summary>
    internal static Result<LiveCluster, ApiError> FindCluster(LiveClusters clusters, string? key)
    {
        var keys = string.Join(", ", clusters.All.Select(c => c.Key));
        if ((key is null ? clusters.Only : clusters.Find(key)) is { } cluster)
        {
            return cluster;
        }

        if (key is not null)
        {
            return ApiError.NotFound("CLUSTER_UNKNOWN", $"Unknown cluster '{key}'. Available clusters: {keys}.");
        }

        return ApiError.BadRequest(
            "CLUSTER_REQUIRED",
            clusters.All.Count == 0
                ? "No cluster is monitored yet."
                : $"Several clusters are monitored. Set cluster to one of: {keys}."
        );
    }

    internal static ApiError UnknownRunbook(RunbookResolver runbookResolver, string name) =>
        ApiError.NotFound(
            "RUNBOOK_UNKNOWN",
            $"Unknown runbook '{name}'. Available runbooks: {string.Join(", ", runbookResolver.Runbooks.Select(r => r.Name))}."
        );

    private static Dictionary<string, int> WithLevel(IReadOnlyDictionary<string, int> levels, string name, int? level)
    {
        var results = levels.Where(l => l.Key != name).ToDictionary();
        if (level is { } value)
        {
            results[name] = value;
        }

        return results;
    }

    [GeneratedRegex(@"\A[a-z0-9_][a-z0-9_\-+.]{0,63}\z")]
    private static partial Regex TagPattern();
}
