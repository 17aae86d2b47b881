using Jarvis.Server.Clusters.State;
using Jarvis.Server.Events;
using Jarvis.Server.Platform.Persistence;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Clusters.Identity;

/// <summary>Removes what Jarvis has stored for a guest that is gone, so that the next guest with its VMID starts empty.</summary>
internal sealed class GuestDataCleaner(Lazy<IEnumerable<IGuestData>> guestData, EventLog events, TimeProvider clock)
{
    /// <summary>Later than the records that the cleanup itself has just written.</summary>
    private DateTimeOffset Afterwards => clock.GetUtcNow().AddMilliseconds(1);

    /// <summary>Cleans up after a user has deleted the guest in Jarvis. Can run twice.</summary>
    public async Task CleanDeletedAsync(LiveCluster? cluster, GuestKey guest, string identity)
    {
        using var unscoped = AmbientScope.Enter(null);
        // After a restart, the VMID can have passed on already, and the settings are then the new guest's.
        if (cluster?.Ledger.Find(guest.Vmid) is not { Tenures.Count: > 1 } known || known.Last.Identity == identity)
        {
            foreach (var data in guestData.Value)
            {
                await data.DeleteAsync(guest, CancellationToken.None);
            }
        }

        cluster?.Ledger.Update(guest.Vmid, record =>
        {
            var index = record.Tenures.FindLastIndex(tenure => (tenure.Identity ?? identity) == identity);
            if (index < 0)
            {
                return record;
            }

            var deleted = record.Tenures[index] with { Identity = identity, WasDeleted = true, GoneAt = Afterwards };
            return record with { Tenures = record.Tenures.SetItem(index, deleted) };
        });
    }

    /// <summary>Cleans up after the VMID has passed to another guest, and reports what that has ended.</summary>
    public async Task CleanReplacedAsync(LiveCluster cluster, VmidRecord record, CancellationToken cancellationToken)
    {
        var earlier = new GuestKey(cluster.Key, record.Vmid, record.Tenures[^2].Name ?? "guest");
        List<GuestDataItem> items = [];
        foreach (var data in guestData.Value)
        {
            if (record.Cleanup is GuestCleanup.Delete)
            {
                items.AddRange(await data.DescribeAsync(earlier, cancellationToken));
                await data.DeleteAsync(earlier, cancellationToken);
            }
            else
            {
                await data.RevokeAsync(earlier, cancellationToken);
            }
        }

        events.TryPost(
            new()
            {
                Type = "vmid.reused",
                Severity = items.Count == 0 && record.Cleanup is GuestCleanup.Delete ? Severity.Info : Severity.Warning,
                Source = Source.System,
                Cluster = cluster.Key,
                Summary = Describe(record, earlier, items),
            }
        );
        cluster.Ledger.Update(record.Vmid, current =>
            current.WithLast(current.Last with { RecordsSince = Afterwards }) with
            {
                Cleanup = GuestCleanup.None,
            }
        );
    }

    private static string Describe(VmidRecord record, GuestKey earlier, List<GuestDataItem> items)
    {
        var guest = ResourceRef.FormatGuest(record.Last.Name ?? "guest", record.Vmid);
        if (record.Cleanup is GuestCleanup.Revoke)
        {
            return $"Cannot tell whether {guest} is the guest that had this ID before. Earlier backups do not count for "
                + "it, and its API key grants and maintenance windows have ended.";
        }

        var summary =
            $"{guest} is a new guest with the ID of {earlier.Name}, whose backups and history do not count for it.";
        return items.Count == 0
            ? summary
            : $"{summary} {string.Join(' ', items.Select(item => $"{item.Label}: {item.Outcome}."))}";
    }
}
