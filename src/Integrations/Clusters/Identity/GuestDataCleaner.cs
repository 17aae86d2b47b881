using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Integrations.Clusters;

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

    /// <summary>Cleans up after the VMID has passed to another guest.</summary>
    public async Task CleanReplacedAsync(LiveCluster cluster, VmidRecord record, CancellationToken cancellationToken)
    {
        await CleanAsync(cluster, record, record.Tenures[^2].Name, record.Cleanup, cancellationToken);
        cluster.Ledger.Update(record.Vmid, current =>
            current.WithLast(current.Last with { RecordsSince = Afterwards }) with
            {
                Cleanup = GuestCleanup.None,
            }
        );
    }

    /// <summary>Returns the settings that can be those of a guest that was gone before the ledger began.</summary>
    public async Task<List<UnclaimedSetting>> ListUnclaimedAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        List<UnclaimedSetting> unclaimed = [];
        foreach (var data in guestData.Value)
        {
            unclaimed.AddRange(
                from setting in await data.ListSettingsAsync(cluster.Key, cancellationToken)
                let hadGuest = cluster.Ledger.Find(setting.Vmid) is not null
                where !hadGuest || setting.CreatedAt is not null
                select new UnclaimedSetting(setting.Vmid, setting.CreatedAt, hadGuest)
            );
        }

        return unclaimed;
    }

    /// <summary>Removes the settings that have turned out to be older than their guest, also from the list.</summary>
    public async Task CleanUnclaimedAsync(
        LiveCluster cluster,
        List<UnclaimedSetting> unclaimed,
        CancellationToken cancellationToken
    )
    {
        foreach (var settings in unclaimed.GroupBy(setting => setting.Vmid).ToList())
        {
            if (cluster.Ledger.Find(settings.Key) is not { } record)
            {
                continue;
            }

            var cleanup = settings.Max(setting => SuccessionRules.Judge(record, setting));
            if (cleanup is not GuestCleanup.None)
            {
                await CleanAsync(cluster, record, null, cleanup, cancellationToken);
                unclaimed.RemoveAll(setting => setting.Vmid == record.Vmid);
            }
        }
    }

    private async Task CleanAsync(
        LiveCluster cluster,
        VmidRecord record,
        string? earlierName,
        GuestCleanup cleanup,
        CancellationToken cancellationToken
    )
    {
        var earlier = new GuestKey(cluster.Key, record.Vmid, earlierName ?? GuestKey.UnknownName) { IsReplaced = true };
        List<GuestDataItem> items = [];
        foreach (var data in guestData.Value)
        {
            if (cleanup is GuestCleanup.Delete)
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
                Severity = items.Count == 0 && cleanup is GuestCleanup.Delete ? Severity.Info : Severity.Warning,
                Source = Source.System,
                Cluster = cluster.Key,
                Summary = Describe(record, earlierName ?? "an earlier guest", cleanup, items),
            }
        );
    }

    private static string Describe(VmidRecord record, string earlier, GuestCleanup cleanup, List<GuestDataItem> items)
    {
        var guest = ResourceRef.FormatGuest(record.Last.Name ?? "guest", record.Vmid);
        var hasReturned = record.Tenures.Count(tenure => tenure.Identity == record.Last.Identity) > 1;
        var summary = record.Last.Succession switch
        {
            _ when hasReturned => $"{guest} was restored in place of {earlier}, and has its own backups again.",
            Succession.Known =>
                $"{guest} is a new guest with the ID of {earlier}. Earlier backups and history do not count for it.",
            _ =>
                $"Cannot tell whether {guest} is the guest that had this ID before. Earlier backups do not count for it.",
        };
        var effects =
            cleanup is GuestCleanup.Revoke
                ? ["Its API key grants and maintenance windows have ended."]
                : items.Select(item => $"{item.Label}: {item.Outcome}.");
        return string.Join(' ', effects.Prepend(summary));
    }
}
