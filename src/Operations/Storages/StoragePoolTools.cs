using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Storages;

/// <summary>The ZFS pool or LVM volume group below a storage.</summary>
public sealed record StoragePool
{
    public required string Cluster { get; init; }
    public required string Storage { get; init; }
    public required string Node { get; init; }

    /// <summary>The name of the ZFS pool, volume group or thin pool.</summary>
    public required string Name { get; init; }

    /// <summary>The pool's fault, or else its redundancy.</summary>
    public required string Summary { get; init; }

    /// <summary>The state in ZFS. Null for LVM.</summary>
    public string? Health { get; init; }

    /// <summary>How many disks can fail in the worst case. Null for LVM, which does not show RAID below it.</summary>
    [Unit(UnitKind.Count)]
    public int? Redundancy { get; init; }

    [Unit(UnitKind.Percent)]
    public double? DataPercent { get; init; }

    /// <summary>Only a thin pool has separate metadata.</summary>
    [Unit(UnitKind.Percent)]
    public double? MetadataPercent { get; init; }

    public PoolScan? Scan { get; init; }
    public required IReadOnlyList<PoolGroup> Groups { get; init; }

    /// <summary>What an administrator can do about the pool's fault. Empty without one.</summary>
    public IReadOnlyList<RepairStep> Steps { get; init; } = [];
}

/// <summary>The read-only tool that shows how a storage is built.</summary>
internal sealed class StoragePoolTools(TargetResolver resolver)
{
    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description(
            "The pool below a ZFS or LVM storage: layout, redundancy, disks with serial numbers, scrub or resilver "
                + "progress, data and metadata usage, and the steps to replace a failed disk."
        )
    ]
    [Examples(
        "which disks is {storage} built from",
        "show the layout of {storage}",
        "how many disks can {storage} lose",
        "what redundancy does {storage} have",
        "how full is the thin pool metadata of {storage}",
        "steps to replace the failed disk of {storage}",
        "what RAID level is {storage}",
        "is {storage} a mirror or a raidz",
        "how many drives are in {storage}",
        "would {storage} survive a disk failure"
    )]
    [Headline("{summary}")]
    [ShowFacts(
        "Pool: {name} on {node} | health | Layout: groups(role=data).name | Data: dataPercent",
        "Metadata: metadataPercent | Last scan: scan.text:scan"
    )]
    [ShowTable(
        "groups.devices",
        "Device: name | state | model",
        "Errors: [{readErrors#} read, ][{writeErrors#} write, ][{checksumErrors#} checksum]"
    )]
    [ShowList("steps", "{text}[ {command:raw}]", Title = "Repair steps")]
    public async Task<StoragePool> GetStoragePoolAsync(
        StorageId storage,
        NodeName? node = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (live, view) = StorageTools.FindStorage(resolver, storage, node, cluster);
        var host = view.QueryNode!;
        var configs = await resolver.QueryAsync(
            live,
            client => client.GetStorageConfigAsync(cancellationToken),
            cancellationToken
        );
        var config = configs.FirstOrDefault(c => c.Storage == view.Name);
        var isZfs = view.Type is "zfspool";
        var name = (isZfs ? config?.Pool?.Split('/')[0] : config?.VgName)
            ?? throw new ReadFailedException(
                $"{view.Id} has the type {view.Type}, so Proxmox does not report the disks below it."
            );
        var layout = await resolver.QueryAsync(
            live,
            client => StorageLayout.ReadAsync(client, host, cancellationToken),
            cancellationToken
        );
        var pool = layout.FindPool(name, isZfs) ?? new(name, []);
        var result = new StoragePool
        {
            Cluster = live.Key,
            Storage = view.Id,
            Node = host,
            Name = name,
            Summary = pool.Groups switch
            {
                [] => $"{host} lists no disks for {name}. Check that they are connected.",
                _ when pool.Devices.All(device => device.IsWorking) =>
                    "LVM keeps no second copy. Without RAID below it, a failed disk destroys the pool.",
                _ => $"A disk of the volume group {name} is missing.",
            },
            DataPercent = ToPercent(view.Used, view.Total),
            Groups = pool.Groups,
        };
        if (pool.Row is { } row)
        {
            var health = ZfsHealth.Evaluate(row, pool.Detail, layout.Disks);
            var redundancy = ZfsLayout.GetRedundancy(pool.Groups);
            return result with
            {
                Summary = health.Cause ?? ZfsLayout.DescribeRedundancy(redundancy),
                Health = row.Health,
                Redundancy = redundancy,
                DataPercent = ToPercent(row.Alloc, row.Size),
                Scan = PoolScan.Parse(pool.Detail?.Scan),
                Steps = health.Steps,
            };
        }

        return config!.ThinPool is { } thinPool
            ? await AddThinPoolAsync(live, result, thinPool, cancellationToken)
            : result;
    }

    private async Task<StoragePool> AddThinPoolAsync(
        LiveCluster cluster,
        StoragePool group,
        string thinPool,
        CancellationToken cancellationToken
    )
    {
        var pools = await resolver.QueryAsync(
            cluster,
            client => client.GetThinPoolsAsync(group.Node, cancellationToken),
            cancellationToken
        );
        var pool = pools.FirstOrDefault(p => p.Vg == group.Name && p.Lv == thinPool);
        return group with
        {
            Name = $"{group.Name}/{thinPool}",
            MetadataPercent = ToPercent(pool?.MetadataUsed, pool?.MetadataSize),
        };
    }

    private static double? ToPercent(long? used, long? total) =>
        used is not null && total > 0 ? Math.Round(100.0 * used.Value / total.Value, 1) : null;
}
