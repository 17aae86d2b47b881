using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads what would be lost with each disk of a node.</summary>
internal static class DiskLossQuery
{
    private const int MaxNames = 8;

    /// <summary>Returns a description by the disk's path.</summary>
    public static async Task<Dictionary<string, string>> ReadAsync(
        ProxmoxClient client,
        string node,
        StorageLayout layout,
        ClusterSnapshot snapshot
    )
    {
        var configs = await client.GetStorageConfigAsync(CancellationToken.None);
        Dictionary<string, string> losses = new(StringComparer.Ordinal);
        foreach (var disk in layout.Disks)
        {
            var pools = layout.ListPoolsLostWith(disk.DevPath);
            var storages = configs
                .Where(config =>
                    layout.FindPool(config.Type, config.VgName ?? config.Pool, config.Path) is { } pool
                    && pools.Contains(pool)
                )
                .Select(config => snapshot.Storage($"{node}/{config.Storage}"))
                .OfType<StorageView>()
                .ToList();
            SortedSet<int> vmids = [];
            foreach (var storage in storages.Where(s => s.Status is StorageStatus.Available))
            {
                var volumes = await client.GetStorageContentAsync(
                    node,
                    storage.Name,
                    null,
                    null,
                    CancellationToken.None
                );
                vmids.UnionWith(volumes.Where(v => v.Content is "images" or "rootdir").Select(v => v.VmId ?? 0));
            }

            var guests = vmids.Select(vmid => snapshot.Guest(vmid)?.DisplayName).OfType<string>().ToList();
            string?[] sentences =
            [
                layout.DescribeLoss(disk),
                storages.Count == 0
                    ? null
                    : $"That includes {NameList.Format(storages.ConvertAll(s => s.Name), MaxNames)}"
                        + (guests.Count == 0 ? "." : $", with disks of {NameList.Format(guests, MaxNames)}."),
                pools.Exists(pool => pool.IsSystemPool) ? $"{node} probably boots from it." : null,
            ];
            losses[disk.DevPath] = string.Join(' ', sentences.OfType<string>());
        }

        return losses;
    }
}
