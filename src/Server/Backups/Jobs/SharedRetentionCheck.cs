using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Backups.Actions;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Backups.Jobs;

/// <summary>
/// Proxmox prunes all backups of a guest on a storage, whichever job created them. So a job with a short retention
/// deletes the history that another job is meant to keep.
/// </summary>
internal static class SharedRetentionCheck
{
    private const string RetentionKey = "prune-backups";

    /// <summary>
    /// Checks only the guests that are new to the job or its storage. Otherwise the retention of two jobs with a common
    /// guest could never be shortened.
    /// </summary>
    /// <exception cref="WrongStateException">The job would delete backups that another one keeps.</exception>
    public static async Task RequireNoLossAsync(
        BackupJobSettings before,
        BackupJobSettings after,
        ClusterView view,
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        var known = before["storage"] == after["storage"] ? before.SelectGuests(view) : [];
        var added = after.SelectGuests(view).Except(known).ToHashSet();
        if (after["storage"] is not { } storage || added.Count == 0)
        {
            return;
        }

        foreach (var other in (await client.GetBackupJobsNowAsync(cancellationToken)).Select(BackupJobSettings.FromJob))
        {
            var guest = other.SelectGuests(view).FirstOrDefault(common => added.Contains(common) && CanWrite(common));
            if (!other.Enabled || other["storage"] != storage || guest is null)
            {
                continue;
            }

            var inherited =
                after[RetentionKey] is null || other[RetentionKey] is null
                    ? await client.GetBackupRetentionAsync(guest.Node, storage, cancellationToken)
                    : null;
            var own = new BackupRetention(after[RetentionKey] ?? inherited);
            var kept = new BackupRetention(other[RetentionKey] ?? inherited);

            // A job without any retention keeps all backups, but not because a user chose that.
            var isChosen = other[RetentionKey] is not null || kept.Limit > 0;
            if (isChosen && own.Days < kept.Days)
            {
                throw new WrongStateException(
                    $"This job would keep only {own} of {guest.DisplayName} on {storage}, and delete those of "
                        + $"{other.Description}, which keeps {kept}. Use that retention or another storage, or "
                        + "shorten that job's retention first.",
                    "retention"
                );
            }
        }

        bool CanWrite(GuestView guest) =>
            BackupStorageRules.Find(view, storage, guest.Node)?.CanStore(guest.Node, "backup") is true;
    }
}
