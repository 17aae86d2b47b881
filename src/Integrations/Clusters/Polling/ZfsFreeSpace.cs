using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Recognizes containers whose size is limited by their ZFS pool. Proxmox then reports their usage plus the pool's free
/// space as their size, instead of their quota.
/// </summary>
internal sealed class ZfsFreeSpace(IReadOnlyList<ClusterResource> rows)
{
    private const long MinTolerance = 1L << 20;

    /// <summary>The two figures are read a few seconds apart.</summary>
    private const double RelativeTolerance = 0.05;

    private readonly List<ClusterResource> _storages =
    [
        .. rows.Where(row => row is { Type: "storage", PluginType: "zfspool", Shared: not true, MaxDisk: > 0 }),
    ];

    /// <summary>Returns the ID of the storage whose free space is also the container's, or null.</summary>
    public string? FindLimit(ClusterResource guest)
    {
        if (guest is not { Type: "lxc", Status: "running", Disk: > 0 and var used, MaxDisk: { } size })
        {
            return null;
        }

        foreach (var storage in _storages)
        {
            var free = storage.MaxDisk!.Value - (storage.Disk ?? 0);
            if (storage.Node == guest.Node && Math.Abs(size - used - free) <= MinTolerance + (RelativeTolerance * free))
            {
                return $"{storage.Node}/{storage.Storage}";
            }
        }

        return null;
    }
}
