using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Backups.Actions;

/// <summary>Looks for the backups that a vzdump task should have written.</summary>
internal static class BackupReadBacks
{
    private const int HourSeconds = 3600;
    private const int MaxNamedGuests = 5;

    /// <exception cref="TaskFailedException">A guest has no new backup on the storage.</exception>
    public static Task RequireBackupsAsync(
        this ToolRun run,
        ProxmoxClient client,
        TaskReport task,
        string storage,
        IReadOnlyList<GuestView> guests
    ) =>
        run.RequireAsync(async token =>
        {
            if (task.Upid is null)
            {
                return Verification.Contradicted($"Proxmox started no backup of {Describe(guests)}");
            }

            var upid = Upid.Parse(task.Upid);
            var volumes = guests is [var only]
                ? await client.GetGuestBackupsNowAsync(upid.Node, storage, only.Vmid, token)
                : await client.GetStorageContentNowAsync(upid.Node, storage, "backup", token);
            var finished = volumes.Where(volume => !UnfinishedBackup.Matches(volume)).ToLookup(volume => volume.VmId);
            // Both times come from the node's clock.
            var startedAt = upid.StartTime.ToUnixTimeSeconds();
            var missing = guests.Where(guest => !finished[guest.Vmid].Any(v => v.CTime >= startedAt)).ToList();
            if (missing.Count == 0)
            {
                return Verification.Verified($"{storage} has a new backup of {Describe(guests)}");
            }

            return missing.TrueForAll(guest => finished[guest.Vmid].Any(v => MayBeMisdated(v, startedAt, task)))
                ? Verification.NotConfirmed(
                    $"the newest backup of {Describe(missing)} on {storage} is dated one hour early"
                )
                : Verification.Contradicted($"{storage} has no new backup of {Describe(missing)}");
        });

    /// <summary>
    /// Proxmox reads an archive's time from its name, in local time. In the hour that repeats when daylight saving time
    /// ends, that is one hour early.
    /// </summary>
    private static bool MayBeMisdated(StorageVolume volume, long startedAt, TaskReport task) =>
        volume.Format is not ("pbs-vm" or "pbs-ct")
        && volume.CTime + HourSeconds - startedAt is >= 0 and var secondsAfterStart
        && secondsAfterStart <= task.DurationSeconds;

    private static string Describe(IReadOnlyList<GuestView> guests) =>
        guests.Count > MaxNamedGuests
            ? Plural.Format(guests.Count, "guest")
            : string.Join(", ", guests.Select(guest => guest.DisplayName));
}
