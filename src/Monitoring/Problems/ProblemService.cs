using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reads open and resolved problems, and their history.</summary>
internal sealed class ProblemService(
    HealthSource health,
    AlertStore alerts,
    IncidentStore incidents,
    LiveClusters clusters,
    EventLog events,
    TimeProvider time
)
{
    [Limit("Cleared alerts whose problems are listed as resolved")]
    private const int MaxRecords = 200;

    [Limit("Cleared alerts whose problems the weekly report counts")]
    private const int MaxPeriodRecords = 2_000;

    [Limit("Latest alerts and incidents in the history of a problem")]
    private const int MaxHistoryRecords = 40;
    private const int MaxEventsPerRecord = 100;

    /// <summary>Why the lists may be incomplete, or null.</summary>
    public string? Error => alerts.Error ?? incidents.Error;

    /// <summary>Returns the open problems of one cluster or of all, including every change that has been published.</summary>
    public async Task<IReadOnlyList<Problem>> ListOpenAsync(LiveCluster? cluster, CancellationToken cancellationToken)
    {
        await alerts.Entries.WaitForWritesAsync(cancellationToken);
        await incidents.Entries.WaitForWritesAsync(cancellationToken);
        List<Problem> open = [];
        foreach (var problem in cluster is null ? health.GetAllProblems() : health.GetProblems(cluster))
        {
            open.Add(problem.AlertId is null ? await AddClearedAlertAsync(problem, cancellationToken) : problem);
        }

        return open;
    }

    /// <summary>Returns the problems of the most recent cleared alerts, the last to end first.</summary>
    public Task<IReadOnlyList<Problem>> ListResolvedAsync(LiveCluster? cluster, CancellationToken cancellationToken) =>
        ListResolvedAsync(cluster, DateTimeOffset.MinValue, MaxRecords, cancellationToken);

    /// <summary>Returns the open problems of a cluster, and those that have ended since a time.</summary>
    public async Task<IReadOnlyList<Problem>> ListSinceAsync(
        LiveCluster cluster,
        DateTimeOffset since,
        CancellationToken cancellationToken
    ) =>
        [
            .. await ListOpenAsync(cluster, cancellationToken),
            .. await ListResolvedAsync(cluster, since, MaxPeriodRecords, cancellationToken),
        ];

    /// <summary>Finds a problem by its own ID, or by that of an alert or incident. Returns null if there is none.</summary>
    public async Task<ProblemHistory?> FindAsync(string id, CancellationToken cancellationToken)
    {
        var open = await ListOpenAsync(null, cancellationToken);
        var problemId = FindOpen(id)?.Id ?? await FindProblemIdAsync(id, cancellationToken);
        var problem = open.FirstOrDefault(p => p.Id == (problemId ?? id));
        if (problemId is null)
        {
            return problem is null ? null : new(problem, []);
        }

        var records = Collect(
            problemId,
            await alerts.Entries.ListMentioningAsync(problemId, MaxRecords, cancellationToken),
            await incidents.Entries.ListMentioningAsync(problemId, MaxRecords, cancellationToken)
        );
        if (problem is null && records.Alerts.Count + records.Incidents.Count == 0)
        {
            return null;
        }

        return new(problem ?? Describe(records), await ReadEventsAsync(records, cancellationToken));
    }

    /// <summary>Returns the open problem that has this ID, or an alert or incident with it.</summary>
    public ProblemParts? FindOpen(string id)
    {
        var active = ProblemLinker.ByOwner(alerts.Active);
        var open = incidents.Open;
        return active
            .Select(owner => owner.Key)
            .Union(open.Select(incident => incident.Cluster))
            .SelectMany(key => new ProblemLinker([.. active[key]], [.. open.Where(i => i.Cluster == key)]).Problems)
            .FirstOrDefault(parts => parts.Contains(id));
    }

    private async Task<IReadOnlyList<Problem>> ListResolvedAsync(
        LiveCluster? cluster,
        DateTimeOffset since,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var cleared = await alerts.Entries.ListAsync(cluster?.Key, false, null, limit, cancellationToken);
        if (cluster is not null)
        {
            foreach (var owner in Alert.DeviceClusters)
            {
                var ofDevices = await alerts.Entries.ListAsync(owner, false, null, limit, cancellationToken);
                cleared = [.. cleared, .. ofDevices.Where(alert => health.IsShownWith(alert, cluster))];
            }
        }

        var resolved = await incidents.Entries.ListAsync(null, false, null, limit, cancellationToken);
        var openIds = alerts.Active.Select(a => a.ProblemId).Concat(incidents.Open.Select(i => i.ProblemId));
        return
        [
            .. cleared
                .Where(alert => alert.Cause is null && alert.ClearedAt >= since)
                .Select(alert => alert.ProblemId)
                .Except(openIds)
                .Select(id => Describe(Collect(id, cleared, resolved)))
                .OrderByDescending(problem => problem.ResolvedAt),
        ];
    }

    private static ProblemParts Collect(
        string id,
        IReadOnlyList<Alert> candidates,
        IReadOnlyList<Incident> candidateIncidents
    )
    {
        var parts = new ProblemParts(id);
        parts.Alerts.AddRange(candidates.Where(alert => alert.ProblemId == id));
        parts.Dependents.AddRange(
            candidates.Where(alert => alert.ProblemId != id && parts.Alerts.Exists(a => a.Id == alert.Cause))
        );
        parts.Incidents.AddRange(candidateIncidents.Where(incident => incident.ProblemId == id));
        return parts;
    }

    /// <summary>An incident can outlast its alert, which still holds the acknowledgement and silence.</summary>
    private async Task<Problem> AddClearedAlertAsync(Problem problem, CancellationToken cancellationToken) =>
        incidents.Open.FirstOrDefault(open => open.Id == problem.IncidentId) is { } incident
        && await alerts.FindAsync(incident.Alerts[0], cancellationToken) is { } alert
            ? ProblemFactory.AddAttention(problem, alert, incident, time.GetUtcNow())
            : problem;

    private async Task<string?> FindProblemIdAsync(string id, CancellationToken cancellationToken) =>
        (await alerts.Entries.FindAsync(id, cancellationToken))?.ProblemId
        ?? (await incidents.Entries.FindAsync(id, cancellationToken))?.ProblemId;

    private Problem Describe(ProblemParts parts)
    {
        var cluster = parts.Alerts.FirstOrDefault()?.Cluster ?? parts.Incidents[0].Cluster;
        return ProblemFactory.Create(parts, clusters.Find(cluster)?.Current, time.GetUtcNow());
    }

    private async Task<List<ProblemEvent>> ReadEventsAsync(ProblemParts records, CancellationToken cancellationToken)
    {
        var ids = records.Alerts.Select(a => a.Id).Concat(records.Incidents.Select(i => i.Id));
        List<EventRow> rows = [];
        foreach (var id in ids.OrderDescending(StringComparer.Ordinal).Take(MaxHistoryRecords))
        {
            var query = new EventQuery
            {
                Correlation = id,
                Limit = MaxEventsPerRecord,
                Audience = EventAudience.Everyone,
            };
            rows.AddRange((await events.ReadAsync(query, cancellationToken)).Items);
        }

        List<ProblemEvent> history = [];
        foreach (var row in rows.Where(IsNews).OrderBy(row => row.Id))
        {
            // An action on a problem is recorded on each of its alerts.
            if (history.LastOrDefault()?.Summary != row.Event.Summary)
            {
                history.Add(new(row.At, row.Event.Summary, row.Event.Actor));
            }
        }

        return history;
    }

    private static bool IsNews(EventRow row) =>
        row.Event.Type is not ("incident.opened" or "incident.diagnosed" or "incident.refreshed" or "alert.refreshed");
}
