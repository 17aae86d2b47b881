using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Checks the storage that takes a migrating guest's local disks. Disks on shared storage stay where they are.</summary>
internal static class TargetStorageRules
{
    public const string Argument = "target_storage";

    /// <summary>Proxmox hands the migration of an HA resource to the HA manager, without the target storage.</summary>
    public static bool CanChoose(GuestHandle handle) => handle.Guest.HaState is null or "ignored";

    /// <summary>Returns the storages of a node that can hold the guest's disks: local ones first, then by free space.</summary>
    public static IEnumerable<StorageView> GetCandidates(GuestHandle handle, string node) =>
        NodeStorages
            .GetAvailable(handle.Cluster, node, GetContent(handle))
            .OrderBy(storage => storage.Shared)
            .ThenByDescending(storage => storage.Free);

    /// <exception cref="WrongStateException">The storage is not available, or Proxmox would ignore it.</exception>
    public static StorageView Resolve(GuestHandle handle, string node, StorageId storage) =>
        CanChoose(handle)
            ? NodeStorages.GetRequired(handle.Cluster, node, storage, GetContent(handle), Argument)
            : throw new WrongStateException(
                $"{handle.Guest.DisplayName} is managed by HA, which ignores a target storage. "
                    + "Move its disks to a shared storage instead.",
                Argument
            );

    /// <exception cref="WrongStateException">Proxmox cannot copy one of the volumes to the storage.</exception>
    public static void Check(GuestHandle handle, IReadOnlyList<LocalVolume> local, StorageView target, bool isRunning)
    {
        if (local.Count == 0)
        {
            throw new WrongStateException(
                $"{handle.Guest.DisplayName} has no local disks, so a target storage has no effect.",
                Argument
            );
        }

        var isLive = isRunning && handle.Type is ApiGuestType.Qemu;
        foreach (var (volume, source) in local)
        {
            // QEMU copies the disks of a running VM to any storage. All other volumes are exported and imported.
            var isMirrored = isLive && volume.IsDisk && volume.Slot != "tpmstate0";
            var isImageFile = volume.IsQcow2 || volume.Source.EndsWith(".vmdk", StringComparison.Ordinal);
            var obstacle = (source.Type, target.Type) switch
            {
                _ when isMirrored || source.Type == target.Type => null,
                ("zfspool", _) or (_, "zfspool") => "ZFS exchanges volumes only with ZFS",
                (_, not "btrfs") when isImageFile && !StorageTypes.HoldsImageFiles(target.Type) =>
                    "the image file needs a file storage",
                _ => null,
            };
            if (obstacle is not null)
            {
                throw new WrongStateException(
                    $"Cannot copy {volume.Slot} of {handle.Guest.DisplayName} from {source.Name} ({source.Type}) to "
                        + $"{target.Name} ({target.Type}) in this migration: {obstacle}. "
                        + "Choose another storage, or move the disk to a shared storage first.",
                    Argument
                );
            }
        }
    }

    private static string GetContent(GuestHandle handle) => handle.Type is ApiGuestType.Qemu ? "images" : "rootdir";
}
