using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Platform.Telemetry;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Backups.Alerts;

/// <summary>The Prometheus series of the guests' backups, from the last listing. An unknown value has no series.</summary>
internal sealed class BackupGaugeSource(
    LiveClusters clusters,
    MonitoredBackups backups,
    IOptions<MetricsOptions> options,
    TimeProvider time
) : IGaugeSource
{
    public IEnumerable<GaugeFamily> Collect() =>
        GetFamilies(
            clusters.All.Where(c => !c.Entry.Paused).Select(c => (c.Current.View, backups.GetInventory(c))),
            options.Value.MaxResources,
            time.GetUtcNow()
        );

    internal static IEnumerable<GaugeFamily> GetFamilies(
        IEnumerable<(ClusterView View, BackupInventory? Inventory)> clusters,
        int maxGuests,
        DateTimeOffset now
    )
    {
        var guests = (
            from cluster in clusters
            where
                cluster.Inventory is not null && cluster.View.Header is { ObservedAt: not null, UnreachableSince: null }
            from guest in cluster.View.Guests.Where(g => !g.Missing).Take(maxGuests)
            let times = cluster.Inventory!.GetRestorableTimes(guest)
            where times.Count > 0 || cluster.Inventory!.GetUnreadableStorages(guest).Count == 0
            select (Labels: ResourceGauges.GetGuestLabels(cluster.View.Key, guest), Times: times)
        ).ToList();
        var newest = guests.Where(guest => guest.Times.Count > 0).Select(guest => (guest.Labels, At: guest.Times[0]));
        return
        [
            new(
                "jarvis_guest_backups",
                "Backups that have not failed verification.",
                guests.Select(guest => new GaugeSample(guest.Labels, guest.Times.Count))
            ),
            new(
                "jarvis_guest_last_backup_timestamp_seconds",
                "Unix time of the newest backup.",
                newest.Select(backup => new GaugeSample(backup.Labels, backup.At.ToUnixTimeSeconds()))
            ),
            new(
                "jarvis_guest_backup_age_seconds",
                "Age of the newest backup.",
                newest.Select(backup => new GaugeSample(
                    backup.Labels,
                    Math.Max(0, Math.Floor((now - backup.At).TotalSeconds))
                ))
            ),
        ];
    }
}
