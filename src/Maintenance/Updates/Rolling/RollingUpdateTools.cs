using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Tools that update all nodes of a cluster, one at a time.</summary>
internal sealed class RollingUpdateTools(
    TargetResolver resolver,
    RollingUpdatePlanner planner,
    RollingUpdateRunner runner,
    LongRunTracker runs,
    RollingUpdateStore store,
    OwnNodeRules ownNode,
    TimeProvider time
)
{
    [Limit("Duration of a rolling update per approval")]
    private const int Day = 86_400;

    [Limit("Rolling updates that `get_rolling_updates` lists")]
    private const int MaxListedUpdates = 5;

    [
        Tool(
            Tier.Orange,
            Scope = ScopeAccess.WholeClusters,
            CanIncludeProtected = true,
            TimeoutSeconds = Day,
            PlansManyGuests = true
        ),
        ClusterWide
    ]
    [Description(
        "Updates a cluster one node at a time: migrates running guests away, upgrades, reboots and migrates them "
            + "back. Checks quorum and Ceph, skips protected nodes and those with nothing to do, and stops at the first failure."
    )]
    [Examples(
        "update all nodes one at a time",
        "patch the nodes one after the other",
        "start a rolling update",
        "upgrade the whole cluster",
        "patch every host without downtime",
        "rolling reboot of the cluster",
        "bring all nodes up to date"
    )]
    [ReadBack("each guest's node, and each node's remaining updates and boot time", MayChangeNothing = true)]
    [ReportsTargets]
    [Title("Run rolling update")]
    [Phrase("run a rolling update[ of {nodes}]")]
    [Traits(
        ToolTraits.PublicPlan
            | ToolTraits.AffectsAllGuests
            | ToolTraits.RestartsNodes
            | ToolTraits.OneTargetAtATime
            | ToolTraits.StaysInSimulator
    )]
    public async Task<Planned<RollingUpdate>> RollingUpdateAsync(
        CallOrigin origin,
        [Description("in this order; default: all"), Length(1, 50)] IReadOnlyList<NodeName>? nodes = null,
        [Description("if off, only reboot each node")] bool upgrade = true,
        [Description("if off, only upgrade: no guest is migrated")] bool reboot = true,
        [Description(UpgradeOptions.SecurityOnlyDescription)] bool securityOnly = false,
        [Description(UpgradeOptions.SkipFailedRepositoriesDescription)] bool skipFailedRepositories = false,
        [Description("reboot an updated node only if required")] bool onlyIfNeeded = false,
        [Description("shut down guests that cannot migrate, instead of skipping their node")]
            bool allowShutdown = false,
        [Description(OwnNodeRules.IncludeDescription), Format(ValueFormat.Resource)]
            IReadOnlyList<string>? includeProtected = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        if (origin is CallOrigin.Restart)
        {
            return ContinueAfterRestart();
        }

        if (onlyIfNeeded && !upgrade)
        {
            throw new WrongStateException("only_if_needed requires upgrade.", "only_if_needed");
        }

        if (!upgrade && !reboot)
        {
            throw new WrongStateException("Select the upgrade, the reboot or both.", "reboot");
        }

        var liveCluster = GetIdleCluster(cluster);
        var now = time.GetUtcNow();
        var update = new RollingUpdate
        {
            Id = Guid.NewGuid(),
            Cluster = liveCluster.Key,
            State = RollingUpdateState.Running,
            RequestedBy = null,
            StartedAt = now,
            UpdatedAt = now,
            AuditIds = [],
            Choices = new(upgrade, onlyIfNeeded, allowShutdown, reboot, securityOnly, skipFailedRepositories),
            Nodes =
            [
                .. SelectNodes(liveCluster, nodes)
                    .OrderBy(name => name == ownNode.Find(liveCluster).Node)
                    .Select(name => new RollingUpdateNode { Name = name, State = RollingUpdateNodeState.Pending }),
            ],
        };
        List<PlanWarning> warnings = [];
        if (await store.FindLatestAsync(liveCluster.Key, cancellationToken) is { } earlier && IsUnfinished(earlier))
        {
            warnings.Add(
                $"This replaces an unfinished rolling update, which then cannot be resumed. {earlier.Message}"
            );
        }

        var prepared = await planner.PlanAsync(
            liveCluster,
            update,
            includeProtected ?? [],
            warnings,
            cancellationToken
        );
        return new(prepared.Plan, (run, cancellationToken) => runner.RunAsync(prepared, run, cancellationToken));
    }

    [
        Tool(Tier.Orange, Scope = ScopeAccess.WholeClusters, CanIncludeProtected = true, TimeoutSeconds = Day),
        ClusterWide
    ]
    [Description("Continues the cluster's paused, stopped, failed or interrupted rolling update.")]
    [Examples(
        "resume the rolling update",
        "continue the cluster upgrade",
        "carry on with the paused update",
        "retry the failed rolling update"
    )]
    [ReadBack("each guest's node, and each node's remaining updates and boot time", MayChangeNothing = true)]
    [ReportsTargets]
    [Phrase("resume the rolling update")]
    [Traits(
        ToolTraits.PublicPlan
            | ToolTraits.AffectsAllGuests
            | ToolTraits.RestartsNodes
            | ToolTraits.OneTargetAtATime
            | ToolTraits.StaysInSimulator
    )]
    public async Task<Planned<RollingUpdate>> ResumeRollingUpdateAsync(
        CallOrigin origin,
        [Description(OwnNodeRules.IncludeDescription), Format(ValueFormat.Resource)]
            IReadOnlyList<string>? includeProtected = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        if (origin is CallOrigin.Restart)
        {
            return ContinueAfterRestart();
        }

        var liveCluster = GetIdleCluster(cluster);
        if (await store.FindLatestAsync(liveCluster.Key, cancellationToken) is not { } update || !IsUnfinished(update))
        {
            throw new WrongStateException($"{liveCluster.Key} has no unfinished rolling update.");
        }

        var prepared = await planner.PlanAsync(liveCluster, update, includeProtected ?? [], [], cancellationToken);
        return new(prepared.Plan, (run, cancellationToken) => runner.RunAsync(prepared, run, cancellationToken));
    }

    [Tool(Tier.Yellow, Outside = false, Scope = ScopeAccess.WholeClusters), ClusterWide]
    [Description("Pauses the cluster's rolling update after its current step.")]
    [Examples(
        "pause the rolling update",
        "hold the cluster upgrade after this node",
        "halt the rolling upgrade for now",
        "don't update the next node yet"
    )]
    [ReadBack("the state of the rolling update")]
    [Phrase("pause the rolling update")]
    [Traits(ToolTraits.PublicPlan)]
    public Planned<string> PauseRollingUpdate(ClusterKey? cluster = null)
    {
        var liveCluster = GetCluster(cluster);
        var update = runs.Find(ClusterRuns.RollingUpdate, liveCluster.Key)
            ?? throw new WrongStateException($"No rolling update is running in {liveCluster.Key}.");
        var plan = new Plan { Summary = $"Pause the rolling update of {liveCluster.Key} after its current step." };
        return new(plan, (run, _) => PauseAsync(liveCluster, update, run));
    }

    [Tool(Tier.Green, Scope = ScopeAccess.WholeClusters)]
    [Description("Lists the latest rolling updates with the progress of each node.")]
    [Examples(
        "how far is the rolling update",
        "status of the cluster upgrade",
        "which node is being updated now",
        "did the last rolling update finish",
        "rolling update progress"
    )]
    [Headline("{items#rolling update}: {items.state:tally}.", "No rolling updates.")]
    [ShowTable(
        "items",
        "startedAt | state | Nodes: nodes.state:tally | In progress: nodes(state=inProgress).name:node",
        "Notes: message"
    )]
    [ShowList("items.nodes.manualSteps", Title = "Manual steps")]
    public async Task<RollingUpdateList> GetRollingUpdatesAsync(
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var updates = await store.ListProgressAsync(resolver.GetClusters(cluster), cancellationToken);
        return new([.. updates.Items.Take(MaxListedUpdates)]);
    }

    private Planned<RollingUpdate> ContinueAfterRestart() =>
        new(new Plan { Summary = "Continue the rolling update after the restart." }, (run, cancellationToken) =>
            runner.ContinueAsync(PendingReboot.Find(run)!, run, cancellationToken)
        );

    private async Task<string> PauseAsync(LiveCluster liveCluster, LongRun update, ToolRun run)
    {
        update.RequestPause("a user paused it");
        await run.VerifyAsync(async token =>
            (await store.ListProgressAsync([liveCluster], token)).Items switch
            {
                [{ State: RollingUpdateState.Pausing }, ..] => Verification.Verified("the rolling update is pausing"),
                [{ State: RollingUpdateState.Paused }, ..] => Verification.Verified("the rolling update is paused"),
                _ => Verification.NotConfirmed("the rolling update is neither pausing nor paused"),
            }
        );
        return "The rolling update will pause after its current step.";
    }

    private static bool IsUnfinished(RollingUpdate update) => update.State is not RollingUpdateState.Completed;

    private static List<string> SelectNodes(LiveCluster cluster, IReadOnlyList<NodeName>? requested)
    {
        var all = cluster
            .Current.View.Nodes.Where(n => !n.Missing)
            .Select(n => n.Name)
            .Order(StringComparer.Ordinal)
            .ToList();
        if (all.Count < 2)
        {
            throw new WrongStateException($"{cluster.Key} has only one node. Update it with node maintenance.");
        }

        var selected = requested?.Select(n => n.Value).Distinct(StringComparer.Ordinal).ToList() ?? all;
        return selected.Except(all, StringComparer.Ordinal).FirstOrDefault() is { } unknown
            ? throw new WrongStateException(
                $"There is no node {unknown}. Available: {string.Join(", ", all)}.",
                "nodes"
            )
            : selected;
    }

    private LiveCluster GetIdleCluster(ClusterKey? key)
    {
        var cluster = GetCluster(key);
        if (runs.IsRunning(ClusterRuns.RollingUpdate, cluster.Key))
        {
            throw new WrongStateException($"A rolling update is already running in {cluster.Key}.")
            {
                Cause = CauseCode.RunInProgress,
            };
        }

        if (runs.IsRunning(ClusterRuns.PowerSequence, cluster.Key))
        {
            throw new WrongStateException($"Cannot update {cluster.Key}: a shutdown or start is running.");
        }

        return TargetResolver.GetReadProblem(cluster) is null
            ? cluster
            : throw new WrongStateException($"Cannot update {cluster.Key}: the cluster is unreachable.");
    }

    private LiveCluster GetCluster(ClusterKey? key) =>
        resolver.GetClusters(key) is [var cluster]
            ? cluster
            : throw new WrongStateException("Specify the cluster.", "cluster");
}
