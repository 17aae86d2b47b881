using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Operations.Storages;

/// <summary>The drives and snapshots of a guest that has volumes on the storage.</summary>
internal sealed record VolumeOwner(IReadOnlyList<GuestVolume> Drives, IReadOnlyList<Snapshot> Snapshots);

/// <summary>Turns a storage's volumes into a list of uses. Makes no calls.</summary>
/// <param name="cluster">The cluster's state.</param>
/// <param name="owners">The guests that were read, by VMID.</param>
/// <param name="orphans">The IDs of the volumes that belong to no guest.</param>
/// <param name="ownSnapshots">The snapshots that Jarvis created.</param>
/// <param name="space">How the storage's space is divided.</param>
internal sealed class StorageUseClassifier(
    ClusterSnapshot cluster,
    IReadOnlyDictionary<int, VolumeOwner> owners,
    IReadOnlySet<string> orphans,
    IReadOnlySet<(int Vmid, string Name, long SnapTime)> ownSnapshots,
    SpaceBreakdown space
)
{
    public static bool IsGuestVolume(StorageVolume volume) => volume is { Content: "images" or "rootdir", VmId: > 0 };

    /// <summary>File storages report the space that a disk takes. The others report only its configured size.</summary>
    public static long? GetSize(StorageVolume volume) => volume.Used > 0 ? volume.Used : volume.Size;

    /// <summary>Returns the uses, largest first.</summary>
    public List<StorageUse> Classify(IReadOnlyList<StorageVolume> volumes)
    {
        var remaining = volumes.Where(volume => volume.Content is not "backup").ToList();
        List<StorageUse> uses = [];
        foreach (var (vmid, owner) in owners)
        {
            foreach (var snapshot in owner.Snapshots.Where(snapshot => snapshot.Name != "current"))
            {
                var savedRam = remaining.Find(volume => IsSavedRam(volume, vmid, snapshot.Name));
                remaining.RemoveAll(volume => volume == savedRam);
                uses.Add(DescribeSnapshot(vmid, snapshot, savedRam));
            }
        }

        uses.AddRange(remaining.Select(DescribeVolume));
        uses.AddRange(
            volumes.Where(volume => volume.Content is "backup").GroupBy(volume => volume.VmId).Select(DescribeBackups)
        );
        return
        [
            .. uses.OrderByDescending(use => use.SizeBytes)
                .ThenBy(use => use.At)
                .ThenBy(use => use.Description, StringComparer.Ordinal),
        ];
    }

    private static bool IsSavedRam(StorageVolume volume, int vmid, string snapshot) =>
        Path.GetFileNameWithoutExtension(GetFileName(volume)) == $"vm-{PlanText.FormatNumber(vmid)}-state-{snapshot}";

    private static string GetFileName(StorageVolume volume) =>
        volume.VolId[(volume.VolId.LastIndexOfAny([':', '/']) + 1)..];

    private StorageUse DescribeSnapshot(int vmid, Snapshot snapshot, StorageVolume? savedRam) =>
        new(StorageUseKind.Snapshot, $"{snapshot.Name} of {GetGuestName(vmid)}")
        {
            SizeBytes = savedRam is null ? null : GetSize(savedRam),
            Vmid = vmid,
            Name = snapshot.Name,
            At = UnixTime.FromSeconds(snapshot.SnapTime),
            CreatedByJarvis = ownSnapshots.Contains((vmid, snapshot.Name, snapshot.SnapTime ?? 0)),
        };

    private StorageUse DescribeBackups(IGrouping<int?, StorageVolume> backups)
    {
        var count = Plural.Format(backups.Count(), "backup");
        var vmid = backups.Key > 0 ? backups.Key : null;
        return new(StorageUseKind.Backups, vmid is { } id ? $"{count} of {GetGuestName(id)}" : count)
        {
            SizeBytes = backups.Sum(GetSize),
            Vmid = vmid,
        };
    }

    private StorageUse DescribeVolume(StorageVolume volume)
    {
        var use = new StorageUse(StorageUseKind.Other, GetFileName(volume))
        {
            SizeBytes = GetSize(volume),
            Name = volume.VolId,
        };
        if (!IsGuestVolume(volume))
        {
            return volume.Content is "iso" or "vztmpl" or "import"
                ? use with
                {
                    Kind = StorageUseKind.InstallMedia,
                }
                : use;
        }

        if (orphans.Contains(volume.VolId))
        {
            return use with { Kind = StorageUseKind.OrphanedDisk, Description = volume.VolId };
        }

        var vmid = volume.VmId!.Value;
        var drive = owners.GetValueOrDefault(vmid)?.Drives.FirstOrDefault(d => d.Source == volume.VolId);
        var rootUsage = space.IsThin && drive?.Slot is "rootfs" ? cluster.Guest(vmid)?.Disk : null;
        var size = space.FindSize(GetFileName(volume)) ?? rootUsage ?? use.SizeBytes;
        return use with
        {
            SizeBytes = size,
            ConfiguredBytes = size < volume.Size ? volume.Size : null,
            Kind = drive is { IsUnused: true } ? StorageUseKind.UnusedDisk : StorageUseKind.Disk,
            Description = $"{drive?.Slot ?? use.Description} of {GetGuestName(vmid)}",
            Vmid = vmid,
        };
    }

    private string GetGuestName(int vmid) => cluster.Guest(vmid)?.DisplayName ?? $"guest {PlanText.FormatNumber(vmid)}";
}
