using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Options;

namespace Jarvis.Maintenance.Backups;

/// <summary>The Prometheus series of the guests' backups, from the last evaluation. An unknown value has no series.</summary>
internal sealed class BackupGaugeSource(
    LiveClusters clusters,
    MonitoredBackups backups,
    IOptions<MetricsOptions> options,
    TimeProvider time
) : IGaugeSource
{
    public IEnumerable<GaugeFamily> Collect()
    {
        var monitored = clusters.All.Where(c => !c.Entry.Paused).ToList();
        var maxGuests = options.Value.MaxResources;
        return
        [
            .. GetFamilies(
                monitored.Select(c => (c.Current.View, backups.GetInventory(c))),
                maxGuests,
                time.GetUtcNow()
            ),
            .. GetVerdictFamilies(monitored.Select(c => (c.Current, backups.GetVerdicts(c))), maxGuests),
        ];
    }

    internal static IEnumerable<GaugeFamily> GetVerdictFamilies(
        IEnumerable<(ClusterSnapshot Snapshot, IReadOnlyList<BackupVerdict> Verdicts)> clusters,
        int maxGuests
    )
    {
        var guests = (
            from cluster in clusters
            where cluster.Snapshot.View.Header.UnreachableSince is null
            from verdict in cluster.Verdicts.Take(maxGuests)
            let guest = cluster.Snapshot.Guest(verdict.Guest.Vmid)
            where guest is { Missing: false }
            select (Labels: ResourceGauges.GetGuestLabels(cluster.Snapshot.View.Key, guest), Verdict: verdict)
        ).ToList();
        return
        [
            new(
                "jarvis_guest_backup_protected",
                "1 if the guest has a good, recent backup that can be restored.",
                from guest in guests
                let protection = guest.Verdict.Coverage.Protection
                where protection is not (BackupProtection.Unknown or BackupProtection.Ignored)
                select new GaugeSample(guest.Labels, protection is BackupProtection.Ok ? 1 : 0)
            ),
            new(
                "jarvis_guest_backup_failed",
                "1 if a backup failed and no later backup has made up for it.",
                from guest in guests
                where guest.Verdict.Coverage.LastResult is not null
                select new GaugeSample(guest.Labels, guest.Verdict.Failure is null ? 0 : 1)
            ),
        ];
    }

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
                "Backups that can be restored.",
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
