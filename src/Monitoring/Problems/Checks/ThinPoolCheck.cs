using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports LVM thin pools whose metadata is nearly full, which a storage's usage does not show.</summary>
[AlertKind(AlertKinds.ThinMetadata, "has a thin pool whose metadata is nearly full")]
internal sealed class ThinPoolCheck(ClusterReaders readers, TimeProvider time) : NodeAlertCheck(time)
{
    [Limit("Usage of a thin pool's metadata that raises a warning")]
    private const double WarningPercent = 85;

    [Limit("Usage of a thin pool's metadata that is critical")]
    private const double CriticalPercent = 95;

    /// <summary>Metadata grows slowly, and each read runs lvs on the node.</summary>
    public override TimeSpan Interval => TimeSpan.FromMinutes(15);

    protected override async Task<IReadOnlyList<AlertCondition>?> EvaluateNodeAsync(
        AlertCheckContext context,
        string node,
        CancellationToken cancellationToken
    )
    {
        if (!context.Cluster.Current.View.Storages.Any(storage => storage.Type is "lvmthin" && storage.Node == node))
        {
            return [];
        }

        var pools = await readers
            .For(context.Cluster, CallerScope.Jarvis)
            .CheckAsync(
                ResourceRef.Node(node),
                "thin pools",
                client => client.GetThinPoolsAsync(node, cancellationToken),
                cancellationToken
            );
        return pools is null
            ? null
            : ComponentConditions.Create(
                AlertKinds.ThinMetadata,
                node,
                "thin pool",
                [.. pools.Select(Evaluate)],
                context.Previous
            );
    }

    private static ComponentHealth Evaluate(ThinPool pool)
    {
        var name = $"{pool.Vg}/{pool.Lv}";
        if (pool is not { MetadataSize: > 0 and var size, MetadataUsed: { } used })
        {
            return ComponentHealth.Unknown(name);
        }

        var percent = Math.Round(100.0 * used / size);
        return new(name, FormattableString.Invariant($"metadata {percent}% full"), percent >= WarningPercent)
        {
            IsWarning = percent < CriticalPercent,
            Cause =
                $"The thin pool {name} is running out of metadata space, and then rejects writes although it has free data space.",
            Steps =
            [
                new(
                    "Extend the metadata, which needs free space in the volume group.",
                    $"lvextend --poolmetadatasize +1G {name}"
                ),
            ],
        };
    }
}
