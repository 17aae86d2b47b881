using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;

namespace Jarvis.Operations.Storages;

/// <summary>How the used space of a storage divides into data, reservations and snapshots. Null is unknown.</summary>
internal sealed record SpaceBreakdown(bool IsThin, long? Written = null, long? Reserved = null, long? Snapshots = null)
{
    /// <summary>Empty unless ZFS could be asked over SSH.</summary>
    public IReadOnlyList<DatasetSpace> Datasets { get; init; } = [];

    /// <summary>Returns the space that a volume takes, with its reservation and snapshots.</summary>
    public long? FindSize(string volume) =>
        Datasets.FirstOrDefault(dataset => dataset.Name.EndsWith($"/{volume}", StringComparison.Ordinal)) is { } found
            ? found.Written + found.Reserved + found.Snapshots
            : null;
}

internal sealed class SpaceBreakdownReader(TargetResolver resolver, NodeStorageProbe probe)
{
    public async Task<SpaceBreakdown> ReadAsync(
        LiveCluster cluster,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        var isThin = StorageTypes.IsThin(storage.Type);
        if (storage is not { Type: "zfspool", Node: { } node, Used: { } used } || !cluster.CanSeeAll())
        {
            // A thin pool counts the blocks of snapshots as written, and thick LVM does not know what is written.
            return storage.Type is "lvmthin" ? new(isThin, storage.Used, 0) : new(isThin);
        }

        try
        {
            var configs = await resolver.QueryAsync(
                cluster,
                client => client.GetStorageConfigAsync(cancellationToken),
                cancellationToken
            );
            var dataset = configs.FirstOrDefault(config => config.Storage == storage.Name)?.Pool ?? storage.Name;
            if (await probe.ReadDatasetsAsync(cluster, node, dataset, cancellationToken) is [_, ..] datasets)
            {
                var (written, snapshots) = (datasets.Sum(d => d.Written), datasets.Sum(d => d.Snapshots));

                // A plain reservation counts in its parent's usage, but in none of the dataset's own figures.
                return new(
                    isThin,
                    written,
                    Math.Max(datasets.Sum(d => d.Reserved), used - written - snapshots),
                    snapshots
                )
                {
                    Datasets = datasets,
                };
            }

            var layout = await resolver.QueryAsync(
                cluster,
                client => StorageLayout.ReadAsync(client, node, cancellationToken),
                cancellationToken
            );
            return layout.FindPool(dataset.Split('/')[0], isZfs: true)?.WrittenBytes is { } poolData
                ? new(isThin, Math.Min(used, poolData), Math.Max(0, used - poolData))
                : new(isThin);
        }
        catch (ReadFailedException)
        {
            return new(isThin);
        }
    }
}
