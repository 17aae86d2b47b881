using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Tells a storage that a user has removed, disabled or taken off a node from one that has vanished. The cluster resources
/// list neither. Used by one poll at a time.
/// </summary>
internal sealed class RemovedStorageFinder(TimeProvider clock)
{
    private static readonly TimeSpan RecheckInterval = TimeSpan.FromMinutes(1);
    private readonly Freshness _checkAge = new(clock);

    /// <summary>Returns the IDs of the storages to forget. Reads the configuration only while one is not listed.</summary>
    /// <param name="known">The storages of the last poll.</param>
    /// <param name="rows">The cluster resources of this poll, or null if they could not be read.</param>
    /// <param name="readConfig">Reads <c>/storage</c>, and returns null if that fails.</param>
    public async Task<IReadOnlyList<string>> FindAsync(
        IReadOnlyList<StorageView> known,
        IReadOnlyList<ClusterResource>? rows,
        Func<Task<IReadOnlyList<StorageConfig>?>> readConfig
    )
    {
        if (rows is null)
        {
            return [];
        }

        var listed = rows.Where(row => row.Type is "storage").ToLookup(row => row.Storage);
        var unlisted = known
            .Where(s => !listed[s.Name].Any(row => row.Shared is true ? s.Shared : row.Node == s.Node))
            .ToList();
        if (unlisted.Count == 0 || (unlisted.TrueForAll(s => s.Missing) && _checkAge.IsWithin(RecheckInterval)))
        {
            return [];
        }

        _checkAge.Touch();
        // Every cluster has a storage, so an empty list means that the token has lost its privilege.
        if (await readConfig() is not { Count: > 0 } configs)
        {
            return [];
        }

        return [.. unlisted.Where(IsRemoved).Select(storage => storage.Id)];

        bool IsRemoved(StorageView storage)
        {
            var config = configs.FirstOrDefault(row => row.Storage == storage.Name);
            var isOffNode =
                storage.Node is { } node && config?.Nodes is { Length: > 0 } nodes && !nodes.Split(',').Contains(node);
            // The ID of a storage changes when it becomes shared or local.
            var hasOtherId = listed[storage.Name].Any(row => (row.Shared ?? false) != storage.Shared);
            return config is null || config.Disable is true || isOffNode || hasOtherId;
        }
    }
}
