using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Creates the backup before a deletion or an update. A protected backup does not count against the storage's retention,
/// and no pruning removes it.
/// </summary>
internal static class ProtectedBackup
{
    /// <param name="taskRunner">Runs the backup task.</param>
    /// <param name="handle">The guest. It is not shut down.</param>
    /// <param name="storage">The backup storage.</param>
    /// <param name="label">What the backup is called in messages, such as "final backup".</param>
    /// <param name="notes">The notes template.</param>
    /// <param name="run">The run.</param>
    /// <param name="cancellationToken">Stops the backup.</param>
    /// <exception cref="TaskFailedException">The backup failed, or the storage does not list it.</exception>
    public static async Task<StorageVolume> CreateProtectedBackupAsync(
        this ProxmoxTaskRunner taskRunner,
        GuestHandle handle,
        string storage,
        string label,
        string notes,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        Task<IReadOnlyList<StorageVolume>> ListAsync(CancellationToken token) =>
            handle.Client.GetGuestBackupsNowAsync(handle.Guest.Node, storage, handle.Vmid, token);

        var earlier = (await ListAsync(cancellationToken)).Select(v => v.VolId).ToHashSet(StringComparer.Ordinal);
        var request = new BackupRequest
        {
            Storage = storage,
            Mode = "snapshot",
            Compress = "zstd",
            Notes = notes,
            Protected = true,
            Prune = false,
        };
        await taskRunner.RunAsync(
            handle,
            $"The {label} to {storage}",
            async token =>
                await handle.Client.BackUpAsync(handle.Guest.Node, handle.Vmid, request, token)
                ?? throw new TaskFailedException($"It is no longer on {handle.Guest.Node}."),
            run,
            cancellationToken
        );

        StorageVolume? backup = null;
        var verification = await run.VerifyAsync(async token =>
        {
            backup = (await ListAsync(token))
                .Where(volume => volume.Protected is true && !earlier.Contains(volume.VolId))
                .Where(volume => BackupOwner.HasIdAndType(volume, handle.Guest) && !UnfinishedBackup.Matches(volume))
                .MaxBy(volume => volume.CTime);
            return Verification.FromRead(
                backup is not null,
                $"{storage} {(backup is null ? "does not list" : "lists")} the {label}"
            );
        });
        cancellationToken.ThrowIfCancellationRequested();
        return verification.State is VerificationState.Verified
            ? backup!
            : throw new TaskFailedException($"The {label} cannot be found: {verification.Detail}.");
    }
}
