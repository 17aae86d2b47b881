using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Security.Claims;
using System.Text.RegularExpressions;
using Jarvis.Server.Cluster;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.Monitoring;

/// <summary>How far the monitor goes, cluster by cluster; <c>Trouble</c> says why nothing is done at all.</summary>
public sealed record MonitorStatus(bool Stopped, string? Trouble, IReadOnlyList<MonitoredCluster> Clusters);

/// <param name="Cluster">Its key.</param>
/// <param name="Demo">Whether it is the simulated one.</param>
/// <param name="Level">0 records, 1 tells, 2 proposes, 3 acts, 4 acts and tells once a day.</param>
/// <param name="Chosen">Whether somebody chose the level.</param>
/// <param name="Rules">What is set over it.</param>
/// <param name="MayAct">False when the token may only watch; null when that is not known now.</param>
/// <param name="Alerts">How many there are.</param>
/// <param name="Incidents">How many are open.</param>
/// <param name="LookedAt">When the monitor looked at its nodes and guests last; null before the first time.</param>
public sealed record MonitoredCluster(
    string Cluster,
    bool Demo,
    int Level,
    bool Chosen,
    AutonomyRules Rules,
    bool? MayAct,
    int Alerts,
    int Incidents,
    DateTimeOffset? LookedAt
);

/// <summary>Sets the level of a cluster; with a runbook or a tag that of what it names, and null takes that back.</summary>
public sealed record AutonomyRequest(
    [property: Range(0, 4)] int? Level,
    [property: MaxLength(64)] string? Cluster = null,
    [property: MaxLength(64)] string? Runbook = null,
    [property: MaxLength(64)] string? Tag = null
);

/// <summary>Begins at once where no beginning is given, and lasts until somebody ends it where no end is.</summary>
public sealed record WindowRequest(
    [property: MaxLength(64)] string? Cluster,
    [property: MaxLength(300)] string? Target,
    DateTimeOffset? From,
    DateTimeOffset? Until,
    [property: MaxLength(300)] string? Reason
);

/// <summary>How much the monitor may do, and when it leaves things alone.</summary>
internal static partial class MonitorApi
{
    private static readonly TimeSpan LongestAhead = TimeSpan.FromDays(366);

    public static void MapMonitorApi(this IEndpointRouteBuilder app)
    {
        var monitor = app.MapGroup("/api/monitor")
            .WithTags("Monitoring")
            .AddEndpointFilter(IncidentsApi.TroubleAsync)
            .WithMetadata(new RequestSizeLimitAttribute(8 * 1024))
            .ProducesProblem(503);
        monitor
            .MapGet("/status", StatusAsync)
            .RequireAuthorization("viewer")
            .WithSummary("How far the monitor goes, and what it has to do.");
        monitor
            .MapPut("/autonomy", SetAutonomyAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .WithSummary("How much is done without a person: for a cluster, or over that for a runbook or a tag.");
        monitor
            .MapGet("/windows", (RuleStore rules, CancellationToken stop) => rules.WindowsAsync(stop))
            .RequireAuthorization("viewer")
            .WithSummary("Maintenance windows, also those that ended within a month.");
        monitor
            .MapPost("/windows", AddWindowAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Says that something is worked on, or is off on purpose.");
        monitor
            .MapDelete("/windows/{id}", EndWindowAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(404)
            .WithSummary("Ends a maintenance window now.");
    }

    private static async Task<MonitorStatus> StatusAsync(
        LiveClusters clusters,
        Monitor monitor,
        RuleStore rules,
        ActingRights rights,
        AlertBook alerts,
        IncidentBook incidents,
        RunbookCalls calls,
        CancellationToken cancellationToken
    )
    {
        List<MonitoredCluster> all = [];
        foreach (var cluster in clusters.All)
        {
            var set = await rules.RulesAsync(cluster.Key, cancellationToken);
            var demo = cluster.Entry.IsDemo;
            all.Add(
                new(
                    cluster.Key,
                    demo,
                    set.Level ?? (int)Autonomy.Preset(demo),
                    set.Level is not null,
                    set,
                    await rights.MayActAsync(cluster, cancellationToken),
                    alerts.Active.Count(a => a.Cluster == cluster.Key),
                    incidents.Open.Count(i => i.Cluster == cluster.Key),
                    monitor.LookedAt(cluster)
                )
            );
        }

        return new(calls.Killed, alerts.Trouble ?? incidents.Trouble, all);
    }

    private static async Task<Results<Ok<AutonomyRules>, ProblemHttpResult>> SetAutonomyAsync(
        AutonomyRequest request,
        LiveClusters clusters,
        RuleStore rules,
        Troubles troubles,
        Treatment treatment,
        ClaimsPrincipal user,
        MonitoringPeople people,
        CancellationToken cancellationToken
    )
    {
        var found = Find(clusters, request.Cluster);
        if (found.Value is not { } cluster)
        {
            return found.Refused!.ToProblem();
        }

        if (request is { Runbook: not null, Tag: not null })
        {
            return Refusal.Bad("AUTONOMY_OVER", "Name a runbook or a tag, not both.").ToProblem();
        }

        if (request is { Level: null, Runbook: null, Tag: null })
        {
            return Refusal
                .Bad(
                    "AUTONOMY_LEVEL",
                    "level is 0 (record), 1 (tell), 2 (propose), 3 (act) or 4 (act, and tell once a day)."
                )
                .ToProblem();
        }

        if (request.Runbook is { } named && troubles.Runbooks.All(r => r.Name != named))
        {
            return UnknownRunbook(troubles, named).ToProblem();
        }

        if (request.Tag is { } tag && !TagForm().IsMatch(tag))
        {
            return Refusal
                .Bad(
                    "AUTONOMY_TAG",
                    "A tag is of small letters, digits, and _ - + . and begins with a letter, digit or underscore."
                )
                .ToProblem();
        }

        var by = people.Of(user)!.User;
        var level = request.Level;
        var over = request.Runbook ?? (request.Tag is null ? null : $"what is tagged {request.Tag}");
        var after = await rules.ChangeAsync(
            cluster.Key,
            now =>
                request.Runbook is { } runbook ? now with { Runbooks = With(now.Runbooks, runbook, level) }
                : request.Tag is { } of ? now with { Tags = With(now.Tags, of, level) }
                : now with { Level = level },
            by,
            $"{by} set the autonomy of {over ?? cluster.Entry.Name} to {level?.ToString(CultureInfo.InvariantCulture) ?? "that of the cluster"}.",
            cancellationToken
        );
        treatment.Wake();
        return TypedResults.Ok(after);
    }

    private static async Task<Results<Created<MaintenanceWindow>, ProblemHttpResult>> AddWindowAsync(
        WindowRequest request,
        LiveClusters clusters,
        RuleStore rules,
        TimeProvider time,
        ClaimsPrincipal user,
        MonitoringPeople people,
        CancellationToken cancellationToken
    )
    {
        var found = Find(clusters, request.Cluster);
        if (found.Value is not { } cluster)
        {
            return found.Refused!.ToProblem();
        }

        var (now, target) = (time.GetUtcNow(), request.Target ?? MaintenanceWindow.WholeCluster);
        var from = request.From ?? now;
        if (target != MaintenanceWindow.WholeCluster && Metrics.Exists(cluster.Current, target) is { } wrong)
        {
            return Refusal.Bad("WINDOW_TARGET", $"{wrong} The whole is {MaintenanceWindow.WholeCluster}.").ToProblem();
        }

        if (request.Until <= from || request.Until <= now)
        {
            return Refusal.Bad("WINDOW_END", "until must come after from, and in the future.").ToProblem();
        }

        if (from < now - TimeSpan.FromDays(1) || from > now + LongestAhead || request.Until > now + LongestAhead)
        {
            return Refusal
                .Bad(
                    "WINDOW_SPAN",
                    "A window begins at most a day ago and ends within a year; without an end it lasts until it is ended."
                )
                .ToProblem();
        }

        var window = await rules.AddAsync(
            new()
            {
                Id = RuleStore.NewId(),
                Cluster = cluster.Key,
                Target = target,
                From = from,
                Until = request.Until,
                Reason = string.IsNullOrWhiteSpace(request.Reason) ? null : request.Reason.Trim(),
                By = people.Of(user)!.User,
            },
            cancellationToken
        );
        return window is null
            ? Refusal.Conflict("WINDOW_MANY", $"There are {RuleStore.MostWindows} windows; end some first.").ToProblem()
            : TypedResults.Created($"/api/monitor/windows/{window.Id}", window);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> EndWindowAsync(
        string id,
        RuleStore rules,
        ClaimsPrincipal user,
        MonitoringPeople people,
        CancellationToken cancellationToken
    ) =>
        await rules.EndAsync(id, people.Of(user)!.User, cancellationToken) is null
            ? Refusal.Unknown("WINDOW_UNKNOWN", "There is no such window that goes on or is to come.").ToProblem()
            : TypedResults.NoContent();

    /// <summary>The cluster of that key; without a key the only one.</summary>
    internal static Outcome<LiveCluster> Find(LiveClusters clusters, string? key)
    {
        var keys = string.Join(", ", clusters.All.Select(c => c.Key));
        return key is null
            ? clusters.Only is { } only
                ? only
                : Refusal.Bad(
                    "CLUSTER_REQUIRED",
                    clusters.All.Count == 0
                        ? "No cluster is watched yet."
                        : $"Several clusters are watched; cluster is one of: {keys}."
                )
            : clusters.Find(key) is { } found
                ? found
                : Refusal.Unknown("CLUSTER_UNKNOWN", $"No cluster has the key '{key}'; there are: {keys}.");
    }

    internal static Refusal UnknownRunbook(Troubles troubles, string name) =>
        Refusal.Unknown(
            "RUNBOOK_UNKNOWN",
            $"There is no runbook '{name}'; there are: {string.Join(", ", troubles.Runbooks.Select(r => r.Name))}."
        );

    private static Dictionary<string, int> With(IReadOnlyDictionary<string, int> levels, string name, int? level)
    {
        var all = levels.Where(l => l.Key != name).ToDictionary();
        if (level is { } set)
        {
            all[name] = set;
        }

        return all;
    }

    [GeneratedRegex(@"\A[a-z0-9_][a-z0-9_\-+.]{0,63}\z")]
    private static partial Regex TagForm();
}
