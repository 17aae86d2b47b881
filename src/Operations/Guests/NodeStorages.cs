using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Looks up the storages that a node can use.</summary>
internal static class NodeStorages
{
    /// <exception cref="WrongStateException">
    /// The storage is not available on the node for this content type.
    /// </exception>
    public static StorageView GetRequired(
        LiveCluster cluster,
        string node,
        StorageId storage,
        string content,
        string argument = "storage"
    )
    {
        var candidates = GetAvailable(cluster, node, content);
        return candidates.FirstOrDefault(s => s.Name == storage.Value)
            ?? throw new WrongStateException(
                $"{storage} is not an available storage for {content} on {node}. Available: "
                    + $"{(candidates.Count == 0 ? "none" : string.Join(", ", candidates.Select(s => s.Name)))}.",
                argument
            );
    }

    /// <summary>Returns the requested storage. Without one, prefers the node's local storages to shared ones, and then those with snapshots.</summary>
    public static StorageView Select(LiveCluster cluster, string node, StorageId? storage, string content) =>
        storage is { } storageId
            ? GetRequired(cluster, node, storageId, content)
            : GetAvailable(cluster, node, content)
                .OrderBy(s => s.Shared)
                .ThenByDescending(SnapshotRules.HasNativeSnapshots)
                .ThenBy(s => s.Name, StringComparer.Ordinal)
                .FirstOrDefault()
                ?? throw new WrongStateException($"{node} has no available storage for {content}.", "storage");

    /// <summary>Describes the free space on each storage of the node that receives some of the disks.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="node">The node that receives the disks.</param>
    /// <param name="disks">The disks.</param>
    /// <param name="storage">The storage for all of them, or null if each goes to a storage with the name of its own.</param>
    /// <exception cref="WrongStateException">Proxmox cannot allocate them.</exception>
    public static List<PlanWarning> DescribeSpace(
        LiveCluster cluster,
        string node,
        IEnumerable<GuestVolume> disks,
        string? storage
    ) =>
        [
            .. from disk in disks
            where !disk.IsHostPath
            group disk by storage ?? disk.Storage into sameStorage
            let view = Find(cluster, node, sameStorage.Key ?? "")
            where view is not null
            select StorageSpace.DescribeDisks(view, StorageSpace.GetSize(sameStorage)),
        ];

    public static IReadOnlyList<StorageView> GetAvailable(LiveCluster cluster, string node, string content) =>
        [.. cluster.Current.View.Storages.Where(s => s.CanStore(node, content))];

    public static StorageView? Find(LiveCluster cluster, string node, string storage) =>
        cluster.Current.View.Storages.FirstOrDefault(s =>
            !s.Missing && s.Name == storage && (s.Node is null || s.Node == node)
        );
}
