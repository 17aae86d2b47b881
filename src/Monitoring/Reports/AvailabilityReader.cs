using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Reports;

/// <summary>Reads the availability of nodes and checked services from the stored history.</summary>
internal sealed class AvailabilityReader(
    MetricHistory history,
    EventLog events,
    ServiceCheckReader checks,
    ServiceCheckHistoryStore checkHistory
)
{
    /// <summary>Enough for a week at the history's step of 15 minutes.</summary>
    private const int MaxPoints = 700;

    private static readonly string[] StatusEvents =
    [
        "node.offline",
        "node.online",
        "node.unknown",
        "node.missing",
        "node.rebooted",
    ];
    private static readonly string[] ContactEvents = ["cluster.blind", "cluster.sighted", "cluster.observed"];

    public async Task<IReadOnlyList<WeeklyAvailability>> ReadNodesAsync(
        LiveCluster cluster,
        IReadOnlyList<DowntimePeriod> unreachable,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    )
    {
        var nodes = cluster.Current.View.Nodes.Where(node => !node.Missing).ToList();
        Dictionary<string, HashSet<DateTimeOffset>> onlineAt = [];
        var halfStep = TimeSpan.Zero;
        try
        {
            foreach (var node in nodes)
            {
                var series = await history.ReadAsync(
                    cluster.Key,
                    node.Ref,
                    [Metric.Memory],
                    from,
                    to,
                    MaxPoints,
                    cancellationToken
                );
                halfStep = series.Step / 2;
                onlineAt[node.Name] =
                [
                    .. series.Times.Where((_, index) => series.Values[Metric.Memory][index] is not null),
                ];
            }
        }
        catch (HistoryUnavailableException)
        {
            return [.. nodes.Select(node => new WeeklyAvailability(node.Name, null, 0))];
        }

        // A sample of any node shows that Jarvis was running and the cluster answered. Its time is the middle of its step.
        var observedAt = onlineAt.Values.SelectMany(times => times).Distinct().Order().ToList();
        List<WeeklyAvailability> rows = [];
        foreach (var node in nodes)
        {
            var observed = observedAt.ConvertAll(at => new ObservedInterval(
                at - halfStep < from ? from : at - halfStep,
                at + halfStep > to ? to : at + halfStep,
                onlineAt[node.Name].Contains(at)
            ));
            var changes = await ReadChangesAsync(cluster.Key, node.Ref, StatusEvents, from, cancellationToken);
            rows.Add(AvailabilityCalculator.ForNode(node.Name, observed, changes, to - from, unreachable));
        }

        return rows;
    }

    public async Task<IReadOnlyList<WeeklyAvailability>> ReadServicesAsync(
        LiveCluster cluster,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    )
    {
        List<WeeklyAvailability> rows = [];
        foreach (var check in await checks.ListAsync([cluster], null, includeSettings: false, cancellationToken))
        {
            var hours = (await checkHistory.ReadAsync(check.Id, cancellationToken)).Hours;
            var guest = cluster.Current.Guest(check.Vmid)?.DisplayName
                ?? FormattableString.Invariant($"guest {check.Vmid}");
            rows.Add(
                AvailabilityCalculator.ForService(
                    $"{check.Name} on {guest}",
                    [.. hours.Where(hour => hour.Start >= from)],
                    to - from
                )
            );
        }

        return [.. rows.OrderBy(row => row.Availability).ThenBy(row => row.Name, StringComparer.Ordinal)];
    }

    /// <summary>Returns when the cluster was unreachable, for example during a power cut.</summary>
    public async Task<List<DowntimePeriod>> ListUnreachableTimesAsync(
        string cluster,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    ) =>
        AvailabilityCalculator.ListOutages(
            await ReadChangesAsync(cluster, null, ContactEvents, from, cancellationToken),
            from,
            to
        );

    /// <summary>The first of the event types begins an outage, and the others end it.</summary>
    private async Task<List<StatusChange>> ReadChangesAsync(
        string cluster,
        string? target,
        string[] types,
        DateTimeOffset from,
        CancellationToken cancellationToken
    )
    {
        List<EventRow> rows = [];
        foreach (var type in types)
        {
            // Newest first. The last change before the period tells the status at its start.
            await foreach (
                var row in events.ReadAllAsync(
                    new()
                    {
                        Type = type,
                        Cluster = cluster,
                        Target = target,
                    },
                    cancellationToken
                )
            )
            {
                rows.Add(row);
                if (row.At < from)
                {
                    break;
                }
            }
        }

        return [.. rows.OrderBy(row => row.Id).Select(row => ToChange(row, row.Event.Type == types[0]))];
    }

    private static StatusChange ToChange(EventRow row, bool isOffline)
    {
        var data = StateChangeData.Read(row.Event.Data);
        return new(row.At, isOffline) { Since = data?.DownSince ?? row.At, BootedAt = data?.StartedAt };
    }
}
