using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Refuses the snapshots and rollbacks that Proxmox would refuse.</summary>
internal static class SnapshotRules
{
    /// <summary>Storage types on which only a VM's qcow2 image can have snapshots.</summary>
    private static readonly string[] TypesWithoutSnapshots =
    [
        "dir",
        "nfs",
        "cifs",
        "cephfs",
        "glusterfs",
        "lvm",
        "iscsi",
        "iscsidirect",
    ];

    /// <summary>Whether every volume on the storage can have snapshots. True if its type is not known.</summary>
    public static bool HasNativeSnapshots(StorageView storage) => !TypesWithoutSnapshots.Contains(storage.Type);

    /// <summary>Explains why a guest's disks cannot have snapshots; null if they can.</summary>
    public static string? FindObstacle(GuestHandle handle, GuestConfig config) =>
        GuestVolume
            .From(config)
            .Where(v => v.IsDisk)
            .Select(v => FindObstacle(handle, v))
            .FirstOrDefault(o => o is not null);

    /// <summary>Explains why a volume cannot have snapshots; null if it can, or if its storage type is not known.</summary>
    public static string? FindObstacle(GuestHandle handle, GuestVolume volume)
    {
        if (volume.IsHostPath)
        {
            return $"{volume.Slot} is the host path {volume.Source}";
        }

        if (
            volume.Storage is not { } name
            || NodeStorages.Find(handle.Cluster, handle.Guest.Node, name) is not { } storage
            || HasNativeSnapshots(storage)
        )
        {
            return null;
        }

        if (handle.Type is ApiGuestType.Lxc)
        {
            return $"{volume.Slot} is on {name} ({storage.Type}), which has no container snapshots";
        }

        return volume.IsQcow2
            ? null
            : $"{volume.Slot} is on {name} ({storage.Type}), which has snapshots only for qcow2 images";
    }

    /// <summary>Whether Proxmox reserves this snapshot name for the guest type.</summary>
    public static bool IsReservedName(ApiGuestType type, string name) =>
        name == "current"
        || (type is ApiGuestType.Qemu ? name.Equals("pending", StringComparison.OrdinalIgnoreCase) : name == "vzdump");

    /// <param name="handle">The guest.</param>
    /// <param name="savesMemory">Whether the snapshot includes the RAM of a running VM.</param>
    /// <param name="cancellationToken">Cancels the check.</param>
    /// <exception cref="WrongStateException">The guest cannot have this snapshot.</exception>
    public static async Task<GuestConfig> CheckCreateAsync(
        GuestHandle handle,
        bool savesMemory,
        CancellationToken cancellationToken
    )
    {
        var config = await handle.Client.GetGuestConfigNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        if (savesMemory && config.Settings.Keys.FirstOrDefault(PreventsSavingMemory) is { } setting)
        {
            throw new WrongStateException(
                $"Cannot include the RAM of {handle.DisplayName} in a snapshot: it uses {setting}. Create the snapshot without RAM."
            );
        }

        var obstacle = config.Template ? "it is a template" : FindObstacle(handle, config);
        if (obstacle is not null)
        {
            throw new WrongStateException(
                $"Cannot create a snapshot of {handle.DisplayName}: {obstacle}. Back it up instead."
            );
        }

        return config;
    }

    /// <exception cref="WrongStateException">A newer snapshot blocks the rollback.</exception>
    public static async Task CheckRollbackAsync(
        GuestHandle handle,
        Snapshot target,
        IReadOnlyList<Snapshot> all,
        CancellationToken cancellationToken
    )
    {
        var newer = all.Where(s => s.SnapTime > target.SnapTime).Select(s => s.Name).ToList();
        if (newer.Count == 0)
        {
            return;
        }

        var config = await handle.Client.GetSnapshotConfigAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            target.Name,
            cancellationToken
        );
        foreach (var volume in GuestVolume.From(config).Where(v => v.IsDisk))
        {
            if (
                volume.Storage is { } name
                && DescribeLinearStorage(NodeStorages.Find(handle.Cluster, handle.Guest.Node, name)?.Type)
                    is { } storage
            )
            {
                throw new WrongStateException(
                    $"Cannot roll back {handle.Guest.DisplayName} to {target.Name}: "
                        + $"{volume.Slot} is on {storage}, which rolls back only to the newest snapshot. "
                        + $"Delete {string.Join(", ", newer)} first."
                );
            }
        }
    }

    /// <summary>Names a storage type that rolls back only to the newest snapshot; null for other types.</summary>
    internal static string? DescribeLinearStorage(string? type) =>
        type switch
        {
            "zfspool" or "zfs" => "ZFS",
            // From version 9, thick LVM has snapshots as a chain of qcow2 volumes.
            "lvm" => "thick LVM",
            _ => null,
        };

    private static bool PreventsSavingMemory(string key) =>
        key is "amd-sev" or "intel-tdx" || key.StartsWith("virtiofs", StringComparison.Ordinal);
}
