using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Tools that shut down nodes with their guests, and start them again.</summary>
internal sealed class ClusterPowerTools(
    ShutdownPlanner planner,
    PowerSequenceRunner runner,
    PowerSequenceStore store,
    TimeProvider time
)
{
    public const int TimeoutSeconds = 4 * 3600;

    [Tool(Tier.Orange, Scope = ScopeAccess.WholeClusters, CanIncludeProtected = true, TimeoutSeconds = TimeoutSeconds)]
    [Description(
        "Shuts down a node's guests in order and powers it off. HA does not move them. Undo with start_cluster."
    )]
    [Examples(
        "power off the host {node}",
        "shut down the node {node}",
        "switch off the server {node} to replace a disk",
        "halt the hypervisor {node}"
    )]
    [ReadBack("whether the node still answers")]
    [Title("Shut down node")]
    [Phrase("shut down node {node}")]
    [Traits(
        ToolTraits.PublicPlan
            | ToolTraits.Slow
            | ToolTraits.AffectsAllGuests
            | ToolTraits.RestartsNodes
            | ToolTraits.StaysInSimulator
    )]
    [NeedsPrivileges(AclPaths.Node, "Sys.PowerMgmt")]
    [ReportsTargets]
    public Task<Planned<PowerSequenceReport>> ShutdownNodeAsync(
        [Target(Kind.Node, Effect = Effect.Interrupts)] NodeName node,
        [Description(ShutdownPlanner.IncludeDescription), Format(ValueFormat.Resource)]
            IReadOnlyList<string>? includeProtected = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => PlanShutdownAsync(planner.GetCluster(cluster), node.Value, includeProtected ?? [], cancellationToken);

    [
        Tool(
            Tier.Orange,
            Scope = ScopeAccess.WholeClusters,
            CanIncludeProtected = true,
            TimeoutSeconds = TimeoutSeconds
        ),
        ClusterWide
    ]
    [Description(
        "Shuts down all guests in order and powers off all nodes. Handles HA and Ceph, and records what was running."
    )]
    [Examples(
        "shut down the whole cluster",
        "power off all nodes",
        "switch off every host before the electrician comes",
        "take the entire rack down safely",
        "graceful cluster shutdown"
    )]
    [ReadBack("whether the nodes still answer")]
    [Title("Shut down cluster")]
    [Phrase("shut down the cluster")]
    [Traits(
        ToolTraits.PublicPlan
            | ToolTraits.Slow
            | ToolTraits.AffectsAllGuests
            | ToolTraits.RestartsNodes
            | ToolTraits.StopsCluster
            | ToolTraits.StaysInSimulator
    )]
    [ReportsTargets]
    public Task<Planned<PowerSequenceReport>> ShutdownClusterAsync(
        [Description(ShutdownPlanner.IncludeDescription), Format(ValueFormat.Resource)]
            IReadOnlyList<string>? includeProtected = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => PlanShutdownAsync(planner.GetCluster(cluster), null, includeProtected ?? [], cancellationToken);

    [Tool(Tier.Orange, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = TimeoutSeconds), ClusterWide]
    [Description("Undoes a shutdown: wakes the nodes, starts the guests that were running, and restores HA and Ceph.")]
    [Examples(
        "start the whole cluster again",
        "power on all nodes",
        "bring the cluster back after the shutdown",
        "cold start of the cluster",
        "wake every host and restore what was running"
    )]
    [ReadBack("the status of the nodes and guests, HA's state and the service checks")]
    [Title("Start after shutdown")]
    [Phrase("start node {node} and its guests", "start the cluster")]
    [Traits(
        ToolTraits.PublicPlan
            | ToolTraits.Slow
            | ToolTraits.RestartsNodes
            | ToolTraits.OnlyStarts
            | ToolTraits.StaysInSimulator
    )]
    [ReportsTargets]
    public async Task<Planned<PowerSequenceReport>> StartClusterAsync(
        [Description("undo the shutdown of only this node")] NodeName? node = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var liveCluster = planner.GetCluster(cluster);
        planner.RequireIdle(liveCluster);
        var sequence = await FindSequenceAsync(liveCluster, node, cancellationToken);
        var plan = ShutdownPlanText.CreateStartPlan(
            liveCluster,
            sequence,
            PowerSequenceRunner.GetNodesToWake(sequence)
        );
        return new(plan, (run, cancellationToken) => runner.StartAsync(liveCluster, sequence, run, cancellationToken));
    }

    private async Task<Planned<PowerSequenceReport>> PlanShutdownAsync(
        LiveCluster cluster,
        string? node,
        IReadOnlyList<string> included,
        CancellationToken cancellationToken
    )
    {
        var (plan, _) = await planner.PlanAsync(cluster, node, isOnBattery: false, cancellationToken);
        return new(plan, (run, cancellationToken) =>
            runner.ShutDownAsync(cluster, node, included, outage: null, run, cancellationToken)
        );
    }

    private async Task<PowerSequence> FindSequenceAsync(
        LiveCluster cluster,
        NodeName? node,
        CancellationToken cancellationToken
    )
    {
        var open = (await store.ListAsync(cluster.Key, cancellationToken)).FindAll(sequence => sequence.IsOpen());
        if (node is { } name)
        {
            return open.Find(sequence => sequence.Node == name.Value)
                ?? throw new WrongStateException(
                    $"Jarvis has not shut down {name} on its own. Use Wake node to power it on.",
                    "node"
                );
        }

        if ((open.Find(sequence => sequence.Node is null) ?? open.FirstOrDefault()) is { } latest)
        {
            return latest;
        }

        // After a shutdown in Proxmox there is nothing to restore, and the nodes start their own guests.
        var isUnreachable = TargetResolver.GetReadProblem(cluster) is not null;
        var offline = cluster
            .Current.View.Nodes.Where(n => !n.Missing && (isUnreachable || n.Status is NodeStatus.Offline))
            .ToList();
        if (offline.Count == 0)
        {
            throw isUnreachable
                ? new WrongStateException(
                    $"Cannot start {cluster.Entry.Name}: Jarvis did not shut it down and does not know its nodes. Power them on."
                )
                : StateErrors.AlreadyDone($"{cluster.Entry.Name} is already running.");
        }

        return PowerSequenceRunner.CreateEmpty(cluster.Key, null, time.GetUtcNow()) with
        {
            Nodes = offline.ConvertAll(view => new SequenceNode(view.Name)),
        };
    }
}
