using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A backup of a guest, and a node that can reach it.</summary>
internal sealed record LocatedBackup(string Node, string Storage, string Volume, string? Notes);

/// <summary>Finds and deletes the protected backups that are the restore points of guests without snapshots.</summary>
internal static class RestorePointBackups
{
    /// <summary>Marks the backups in Proxmox, including those of earlier releases, so it must not be reworded.</summary>
    public const string NotesPrefix = "Before an update of ";

    private const long MaxUnixSeconds = 253_402_300_800;

    /// <summary>Returns null if the backup is gone, or if a user has made it their own by replacing its notes.</summary>
    /// <exception cref="WrongStateException">The backup may be on a storage that is unavailable.</exception>
    public static async Task<LocatedBackup?> FindAsync(
        GuestHandle handle,
        string volume,
        CancellationToken cancellationToken
    )
    {
        // The guest may have left the node whose local storage has the backup.
        var name = volume.Split(':')[0];
        var storages = handle.Cluster.Current.View.Storages.Where(storage => storage.Name == name).ToList();
        foreach (var storage in storages.Where(IsReadable))
        {
            if ((await ListAsync(handle, storage, cancellationToken)).Find(b => b.Volume == volume) is { } backup)
            {
                return backup.Notes?.StartsWith(NotesPrefix, StringComparison.Ordinal) is true ? backup : null;
            }
        }

        return storages.Count > 0 && storages.TrueForAll(IsReadable)
            ? null
            : throw new WrongStateException($"Storage {name} is not available.")
            {
                Cause = CauseCode.StorageUnavailable,
            };
    }

    public static async Task<bool> IsLastAsync(GuestHandle handle, string volume, CancellationToken cancellationToken)
    {
        foreach (var storage in handle.Cluster.Current.View.Storages.Where(IsReadable))
        {
            if ((await ListAsync(handle, storage, cancellationToken)).Exists(backup => backup.Volume != volume))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Protects the backup again if the deletion fails, so that no backup job prunes it.</summary>
    public static async Task DeleteAsync(
        GuestHandle handle,
        LocatedBackup backup,
        ProxmoxTaskRunner taskRunner,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var (node, storage, volume, _) = backup;
        try
        {
            await handle.Client.SetBackupProtectionAsync(node, storage, volume, false, cancellationToken);
            await taskRunner.RunAsync(
                handle.Cluster,
                handle.Client,
                $"Deleting backup {volume}",
                token => handle.Client.DeleteVolumeAsync(node, storage, volume, token),
                run,
                cancellationToken
            );
            await run.RequireVolumeAsync(handle.Client, node, volume, "backup", exists: false);
        }
        catch
        {
            await TryProtectAsync(handle, backup);
            throw;
        }
    }

    private static async Task TryProtectAsync(GuestHandle handle, LocatedBackup backup)
    {
        try
        {
            var (node, storage, volume, _) = backup;
            await handle.Client.SetBackupProtectionAsync(node, storage, volume, true, CancellationToken.None);
        }
        catch (Exception e) when (e is ProxmoxException or OutcomeUnknownException)
        {
            // The backup is gone or unreachable. The caller reports the error of the deletion.
        }
    }

    private static bool IsReadable(StorageView storage) =>
        storage is { Missing: false, Status: StorageStatus.Available } && storage.Content.Contains("backup");

    private static async Task<List<LocatedBackup>> ListAsync(
        GuestHandle handle,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        var node = storage.Node ?? storage.QueryNode ?? handle.Guest.Node;
        var volumes = await handle.Client.GetGuestBackupsNowAsync(node, storage.Name, handle.Vmid, cancellationToken);
        return
        [
            .. volumes
                .Where(volume => !IsOfEarlierGuest(handle, volume.CTime))
                .Select(volume => new LocatedBackup(node, storage.Name, volume.VolId, volume.Notes)),
        ];
    }

    /// <summary>Proxmox lists backups by VMID, which an earlier guest may have had.</summary>
    private static bool IsOfEarlierGuest(GuestHandle handle, long? createdAt) =>
        createdAt is > 0 and < MaxUnixSeconds
        && handle.Cluster.Ledger.IsOfEarlierGuest(handle.Vmid, DateTimeOffset.FromUnixTimeSeconds(createdAt.Value));
}
