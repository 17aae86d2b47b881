using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Operations.Snapshots;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Operations;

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

    /// <summary>Returns a warning if the storage has less free space than a new disk may take.</summary>
    public static IReadOnlyList<PlanWarning> WarnOfLowSpace(StorageView storage, int sizeGib) =>
        storage.Total - storage.Used < sizeGib * (1L << 30)
            ? [$"{storage.Name} has only {Sizes.FormatGib(storage.Total - storage.Used)} free."]
            : [];

    public static IReadOnlyList<StorageView> GetAvailable(LiveCluster cluster, string node, string content) =>
        [.. cluster.Current.View.Storages.Where(s => s.CanStore(node, content))];

    public static StorageView? Find(LiveCluster cluster, string node, string storage) =>
        cluster.Current.View.Storages.FirstOrDefault(s =>
            !s.Missing && s.Name == storage && (s.Node is null || s.Node == node)
        );
}
