using System.Diagnostics.Metrics;
using Jarvis.Proxmox;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Integrations.Clusters;

/// <summary>Metrics about Proxmox API usage and cluster state, for Prometheus and OpenTelemetry.</summary>
internal sealed class ClusterMeters
{
    private readonly Counter<long> _calls;
    private readonly Counter<long> _bytes;
    private readonly Histogram<double> _responseTimes;

    public ClusterMeters(LiveClusters clusters, IMeterFactory meters)
    {
        var meter = meters.Create("Jarvis.Cluster");
        _calls = meter.CreateCounter<long>("jarvis.proxmox.calls", "{call}", "Calls to Proxmox.");
        _bytes = meter.CreateCounter<long>("jarvis.proxmox.received", "By", "Bytes received from Proxmox.");
        _responseTimes = meter.CreateHistogram<double>("jarvis.proxmox.answer_time", "s", "Response time of Proxmox.");
        AddGauge(
            meter,
            "jarvis.cluster.nodes",
            () => CountByStatus(clusters, NodeStatus.Unknown, v => v.Nodes.Select(n => n.Status)),
            "{node}",
            "Nodes by status."
        );
        AddGauge(
            meter,
            "jarvis.cluster.guests",
            () => CountByStatus(clusters, GuestStatus.Unknown, v => v.Guests.Select(g => g.Status)),
            "{guest}",
            "Guests by status."
        );
        AddGauge(
            meter,
            "jarvis.cluster.unreachable",
            () =>
                clusters
                    .All.Where(c => !c.Entry.Paused)
                    .Select(c => Measure(c, c.Current.View.Header.UnreachableSince is null ? 0 : 1)),
            null,
            "1 while the cluster is unreachable."
        );
        AddGauge(
            meter,
            "jarvis.cluster.quorate",
            () =>
                clusters
                    .All.Where(c => c.Current.View.Header.Quorate is not null)
                    .Select(c => Measure(c, c.Current.View.Header.Quorate is true ? 1 : 0)),
            null,
            "1 while the cluster has quorum."
        );
    }

    public void RecordCall(string cluster, FinishedCall call)
    {
        KeyValuePair<string, object?> key = new("cluster", cluster),
            path = new("path", call.Path),
            outcome = new("outcome", call.Failure?.ToString() ?? "ok");
        _calls.Add(1, key, path, outcome);
        _bytes.Add(call.Bytes, key);
        _responseTimes.Record(call.Duration.TotalSeconds, key);
    }

    /// <summary>An exporter can observe the gauge on a thread of its own, which has no scope.</summary>
    private static void AddGauge(
        Meter meter,
        string name,
        Func<IEnumerable<Measurement<int>>> observe,
        string? unit,
        string description
    ) =>
        meter.CreateObservableGauge<int>(
            name,
            () =>
            {
                using var unscoped = AmbientScope.Enter(null);
                return observe().ToList();
            },
            unit,
            description
        );

    private static Measurement<int> Measure(LiveCluster cluster, int value) =>
        new(value, new KeyValuePair<string, object?>("cluster", cluster.Key));

    /// <summary>Reports every status, so that none keeps an old count. The last known statuses of an unreachable or
    /// paused cluster count as unknown.</summary>
    private static IEnumerable<Measurement<int>> CountByStatus<T>(
        LiveClusters clusters,
        T unknown,
        Func<ClusterView, IEnumerable<T>> getStatuses
    )
        where T : struct, Enum
    {
        foreach (var cluster in clusters.All)
        {
            var view = cluster.Current.View;
            if (view.Header.ObservedAt is null)
            {
                continue;
            }

            var isCurrent = view.Header.UnreachableSince is null && !cluster.Entry.Paused;
            var counts = getStatuses(view).CountBy(status => isCurrent ? status : unknown).ToDictionary();
            foreach (var status in Enum.GetValues<T>())
            {
                yield return new Measurement<int>(
                    counts.GetValueOrDefault(status),
                    new("cluster", cluster.Key),
                    new("status", $"{status}".ToLowerInvariant())
                );
            }
        }
    }
}
