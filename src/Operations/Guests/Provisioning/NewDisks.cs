using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The defaults of a new disk. They are those of Proxmox's dialogs, which differ from those of its API.</summary>
internal static class NewDisks
{
    /// <summary>Gives each disk a controller of its own, which an I/O thread needs.</summary>
    public const string ScsiController = "virtio-scsi-single";

    /// <summary>Returns qcow2 where a raw image could have no snapshots, or null for the storage's default.</summary>
    public static string? GetFormat(StorageView storage) => StorageTypes.HoldsImageFiles(storage.Type) ? "qcow2" : null;

    /// <summary>Returns the options of a VM's disk, each with a leading comma.</summary>
    public static string GetOptions(StorageView storage, string slot, string? scsiController) =>
        (GetFormat(storage) is { } format ? $",format={format}" : "") + GetDriveOptions(storage, slot, scsiController);

    /// <summary>Returns the options that also apply to an existing volume.</summary>
    public static string GetDriveOptions(StorageView storage, string slot, string? scsiController)
    {
        var hasIoThread =
            slot.StartsWith("virtio", StringComparison.Ordinal)
            || (slot.StartsWith("scsi", StringComparison.Ordinal) && scsiController == ScsiController);
        return string.Concat(
            // Proxmox's dialog leaves Discard off, which the health check reports on thin storage.
            StorageTypes.IsThin(storage.Type)
                ? ",discard=on"
                : "",
            hasIoThread ? ",iothread=1" : ""
        );
    }

    /// <summary>Whether a new disk on this storage can have snapshots.</summary>
    public static async Task<bool> SupportsSnapshotsAsync(
        ProxmoxClient client,
        ApiGuestType type,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        if (type is ApiGuestType.Lxc || storage.Type != "lvm")
        {
            return SnapshotRules.HasNativeSnapshots(storage)
                || (type is ApiGuestType.Qemu && GetFormat(storage) is not null);
        }

        var configs = await client.GetStorageConfigAsync(cancellationToken);
        return configs.Any(config => config.Storage == storage.Name && config.SnapshotAsVolumeChain is true);
    }

    /// <summary>Returns a warning if a new guest on this storage cannot have snapshots.</summary>
    public static async Task<IReadOnlyList<PlanWarning>> WarnOfNoSnapshotsAsync(
        ProxmoxClient client,
        ApiGuestType type,
        StorageView storage,
        CancellationToken cancellationToken
    ) =>
        await SupportsSnapshotsAsync(client, type, storage, cancellationToken)
            ? []
            : [$"The guest cannot have snapshots on {storage.Name} ({storage.Type})."];
}
