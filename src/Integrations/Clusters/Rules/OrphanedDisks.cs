using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>A disk whose guest no longer exists. <c>Bytes</c> is its maximum size.</summary>
internal sealed record OrphanedDisk(string Volume, int Vmid, long Bytes);

/// <summary>Finds the disks whose guest no longer exists.</summary>
internal static class OrphanedDisks
{
    public static List<OrphanedDisk> Select(IEnumerable<StorageVolume> volumes, ClusterSnapshot snapshot) =>
        [
            .. volumes
                .Where(v => v is { Content: "images" or "rootdir", VmId: > 0 } && snapshot.Guest(v.VmId.Value) is null)
                .Where(v => !snapshot.View.StrandedGuests.Contains(v.VmId!.Value))
                .Select(v => new OrphanedDisk(v.VolId, v.VmId!.Value, v.Size ?? 0)),
        ];

    /// <summary>Without these privileges, Proxmox omits guests or disks from its lists and reports no error.</summary>
    public static bool CanFind(
        IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>> permissions,
        string storage
    ) =>
        PermissionEvaluator.HasPrivilege(permissions, "/vms", "VM.Audit")
        && (
            PermissionEvaluator.HasPrivilege(permissions, "/vms", "VM.Config.Disk")
            || PermissionEvaluator.HasPrivilege(permissions, $"/storage/{storage}", "Datastore.Allocate")
        );
}
