namespace Jarvis.Integrations.Clusters;

/// <summary>What the volumes of each storage type can do.</summary>
internal static class StorageTypes
{
    /// <summary>Whether the storage gets back the space that a guest frees only if the disk has Discard enabled.</summary>
    public static bool IsThin(string? type) => type is "lvmthin" or "zfspool" or "rbd";

    /// <summary>Whether a volume can become the read-only base image of a template.</summary>
    public static bool SupportsBaseImages(string? type) => type is not ("lvm" or "iscsi" or "iscsidirect");

    /// <summary>Whether a VM's disk is a file that is raw by default, and can be qcow2.</summary>
    public static bool HoldsImageFiles(string? type) => type is "dir" or "nfs" or "cifs" or "glusterfs";
}
