using Jarvis.Proxmox.Wire;
using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.Queries.Hardware;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Monitoring.Checks;

/// <summary>Reports LVM thin pools whose metadata is nearly full, which a storage's usage does not show.</summary>
[AlertKind(AlertKinds.ThinMetadata, "has a thin pool whose metadata is nearly full")]
internal sealed class ThinPoolCheck(BackgroundReader reader, TimeProvider time) : NodeAlertCheck(time)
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

        var pools = await reader.CheckAsync(
            context.Cluster,
            ResourceRef.Node(node),
            "thin pools",
            1,
            client => client.GetThinPoolsAsync(node, CancellationToken.None),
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
