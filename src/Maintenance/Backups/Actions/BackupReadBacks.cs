using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Looks for the backups that a vzdump task should have written.</summary>
internal static class BackupReadBacks
{
    private const int HourSeconds = 3600;

    /// <summary>Returns the volume ID of the new backup, or null if it could not be confirmed.</summary>
    /// <exception cref="TaskFailedException">The guest has no new backup on the storage.</exception>
    public static async Task<string?> RequireBackupAsync(
        this ToolRun run,
        ProxmoxClient client,
        TaskReport task,
        string storage,
        GuestView guest
    )
    {
        string? volumeId = null;
        await run.RequireAsync(async token =>
        {
            if (task.Upid is null)
            {
                return Verification.Contradicted($"Proxmox started no backup of {guest.DisplayName}");
            }

            var upid = Upid.Parse(task.Upid);
            var volumes = await client.GetGuestBackupsNowAsync(upid.Node, storage, guest.Vmid, token);
            var finished = volumes
                .Where(volume => volume.VmId == guest.Vmid && !UnfinishedBackup.Matches(volume))
                .ToList();
            // Both times come from the node's clock.
            var startedAt = upid.StartTime.ToUnixTimeSeconds();
            if (finished.Where(volume => volume.CTime >= startedAt).MinBy(volume => volume.CTime) is { } created)
            {
                volumeId = VolumeId.TryParse(created.VolId, out var id) ? id.Value : null;
                return Verification.Verified($"{storage} has a new backup of {guest.DisplayName}");
            }

            return finished.Exists(volume => MayBeMisdated(volume, startedAt, task))
                ? Verification.NotConfirmed(
                    $"the newest backup of {guest.DisplayName} on {storage} is dated one hour early"
                )
                : Verification.Contradicted($"{storage} has no new backup of {guest.DisplayName}");
        });
        return volumeId;
    }

    /// <summary>
    /// Proxmox reads an archive's time from its name, in local time. In the hour that repeats when daylight saving time
    /// ends, that is one hour early.
    /// </summary>
    private static bool MayBeMisdated(StorageVolume volume, long startedAt, TaskReport task) =>
        volume.Format is not ("pbs-vm" or "pbs-ct")
        && volume.CTime + HourSeconds - startedAt is >= 0 and var secondsAfterStart
        && secondsAfterStart <= task.DurationSeconds;
}
