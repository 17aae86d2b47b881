using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Nodes;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The tool that runs a node's whole maintenance under a single approval.</summary>
internal sealed class MaintenanceTools(
    NodeShellService shellService,
    PackageUpgrader upgrader,
    DrainPlanner drains,
    ManagedSnapshotService snapshots,
    RebootTools reboots,
    NodeRebootRunner rebootRunner,
    MaintenanceRunner runner
)
{
    private const int Day = 86_400;

    /// <summary>The assumed time for a package upgrade.</summary>
    private static readonly TimeSpan UpgradeDuration = TimeSpan.FromMinutes(5);

    [Tool(Tier.Orange, Scope = ScopeAccess.WholeClusters, CanIncludeProtected = true, TimeoutSeconds = Day)]
    [Description(
        "Runs node maintenance: migrates running guests away, upgrades packages, reboots, and "
            + "migrates the guests back. Guests that cannot move shut down with the node and are started "
            + "again. Stops at the first failed step and reports where each guest is."
    )]
    [Examples(
        "do maintenance on {node}",
        "drain, update and reboot {node}",
        "patch {node} without guest downtime",
        "move the guests away, upgrade {node} and bring them back",
        "full maintenance cycle for {node}"
    )]
    [ReadBack("each guest's node, the remaining updates and the node's boot time", MayChangeNothing = true)]
    [ReportsTargets]
    [Title("Run node maintenance")]
    [Phrase("run maintenance on {node}")]
    [Traits(
        ToolTraits.PublicPlan | ToolTraits.AffectsAllGuests | ToolTraits.RestartsNodes | ToolTraits.StaysInSimulator
    )]
    public async Task<Planned<MaintenanceReport>> MaintainNodeAsync(
        [Target(Kind.Node, Effect = Effect.Interrupts)] NodeName node,
        CallOrigin origin,
        [Description("upgrade the packages")] bool upgrade = true,
        bool restart = true,
        [Description(UpgradeOptions.SecurityOnlyDescription)] bool securityOnly = false,
        [Description(UpgradeOptions.SkipFailedRepositoriesDescription)] bool skipFailedRepositories = false,
        [Description("nodes that host the guests meanwhile; default: any online node"), MaxLength(50)]
            IReadOnlyList<NodeName>? targetNodes = null,
        [Description(OwnNodeRules.IncludeDescription), Format(ValueFormat.Resource)]
            IReadOnlyList<string>? includeProtected = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var options = new UpgradeOptions(securityOnly, skipFailedRepositories) { Refresh = true };
        var requestedUpgrade = upgrade ? options : null;
        if (origin is CallOrigin.Restart)
        {
            return new(PendingReboot.ContinuationPlan, (run, cancellationToken) =>
                ContinueAsync(node, cluster, requestedUpgrade, restart, run, cancellationToken)
            );
        }

        var (liveCluster, _) = reboots.GetOnlineNode(node, cluster);
        var policy = SnapshotDeletionPolicy.ForPlan(snapshots);
        var request = CreateRequest(liveCluster, node, targetNodes, policy);
        var drain = await drains.PlanAsync(node.Value, request, cancellationToken);
        var migrations = drain.Migrations;
        var staying = drain.Unmovable.Select(u => u.Guest).OrderBy(guest => guest.Vmid).ToList();
        var reboot = restart ? await reboots.PlanAsync(liveCluster, node, staying, 0, cancellationToken) : null;

        var packages = (PendingUpgrade?)null;
        List<PlanWarning> warnings = [];
        if (upgrade && shellService.GetUpgradeBlocker(liveCluster, node.Value) is { } blocker)
        {
            warnings.Add(PlanWarning.Omission($"Packages will not be upgraded. {blocker.Reason}", blocker.Cause));
        }
        else if (upgrade)
        {
            packages = await upgrader.CheckAsync(
                upgrader.GetHost(shellService.GetShell(node, cluster)),
                options,
                cancellationToken
            );
        }

        var headline = $"Run maintenance on {node}";
        var plan = new Plan
        {
            Summary = $"{headline}: {string.Join(", then ", DescribeSteps())}.",
            Headline = headline,
            Changes =
            [
                .. migrations.Select(migration => MigrationPlanText.ToChange(migration, " during maintenance")),
                .. reboot?.Changes.Select(change => change with { After = "stopped during the reboot" }) ?? [],
                .. PackageUpgrader.GetChanges(packages),
            ],
            Touches =
            [
                new(new(Kind.Node, node.Value, liveCluster.Key), restart ? Effect.Interrupts : Effect.Changes),
                .. migrations.Select(MigrationPlanText.ToTarget),
                .. MigrationPlanText.GetReceivers(migrations),
            ],
            WarningDetails =
            [
                .. warnings,
                .. drain.Unmovable.Select(u =>
                    restart ? u.DescribeShutdown(RebootTools.TypicalDuration) : u.Describe($"will stay on {node}")
                ),
                .. drain.Warnings,
                .. MigrationPlanText.GetRoundTripWarnings([migrations]),
                .. PackageUpgrader.GetWarnings(packages, options),
                .. reboot?.WarningDetails ?? [],
            ],
            Duration = TransferTime.Describe(EstimateDuration(migrations, packages is not null, restart)),
            Binds = [.. packages?.Binds ?? [], .. reboot?.Binds ?? [], .. drain.Binds],
            Undo = migrations.Count > 0 ? $"migrate the guests back to {node}" : null,
        };
        plan = SnapshotDeletionPolicy.AddToPlan(plan, migrations);
        return new(plan, (run, cancellationToken) =>
            StartAsync(node, cluster, request, requestedUpgrade, restart, run, cancellationToken)
        );

        IEnumerable<string> DescribeSteps()
        {
            if (migrations.Count > 0)
            {
                yield return $"migrate {Plural.Format(migrations.Count, "guest")} away";
            }

            if (packages is not null)
            {
                yield return packages.Steps.Count == 0
                    ? "install any new updates"
                    : $"update {Plural.Format(packages.Steps.Count, "package")}";
            }

            if (restart)
            {
                yield return staying.Count == 0
                    ? "reboot"
                    : $"reboot, which interrupts {Plural.Format(staying.Count, "guest")}";
            }

            if (migrations.Count > 0)
            {
                yield return "bring the migrated guests back";
            }
        }
    }

    /// <summary>Returns the time for the upgrade, the reboot, and the migrations in both directions.</summary>
    internal static TimeSpan EstimateDuration(IEnumerable<PreparedMigration> migrations, bool upgrade, bool restart) =>
        (2 * MigrationPlanText.GetDuration(migrations))
        + (upgrade ? UpgradeDuration : TimeSpan.Zero)
        + (restart ? RebootTools.TypicalDuration : TimeSpan.Zero);

    /// <exception cref="WrongStateException">A target node is misspelled or offline, which must not turn migrations into an outage.</exception>
    private static AssignmentRequest CreateRequest(
        LiveCluster cluster,
        NodeName node,
        IReadOnlyList<NodeName>? targetNodes,
        SnapshotDeletionPolicy policy
    ) =>
        new(
            cluster,
            TargetAssigner.GetGuests(cluster, node.Value).FindAll(guest => guest.MayBeRunning()),
            TargetAssigner.GetTargetNodes(cluster, node.Value, targetNodes),
            policy
        )
        {
            HasNamedTargets = targetNodes?.Count > 0,
        };

    private async Task<MaintenanceReport> StartAsync(
        NodeName node,
        ClusterKey? cluster,
        AssignmentRequest request,
        UpgradeOptions? upgrade,
        bool restart,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var approved = request.LimitToApproved(run) with { Policy = SnapshotDeletionPolicy.ForRun(snapshots, run) };
        var steps = await runner.RunAsync(new(node, cluster, approved, upgrade, restart, run, null), cancellationToken);
        return new(request.Cluster.Key, node.Value, steps);
    }

    /// <summary>Continues a maintenance whose reboot has stopped Jarvis.</summary>
    private async Task<MaintenanceReport> ContinueAsync(
        NodeName node,
        ClusterKey? cluster,
        UpgradeOptions? upgrade,
        bool restart,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var pending = PendingReboot.Find(run)!;
        var liveCluster = rebootRunner.GetCluster(pending);
        var request = new AssignmentRequest(liveCluster, [], [], SnapshotDeletionPolicy.ForRun(snapshots, run));
        var steps = await runner.RunAsync(
            new(node, cluster, request, upgrade, restart, run, pending),
            cancellationToken
        );
        return new(liveCluster.Key, node.Value, steps);
    }
}

/// <summary>The steps of a node's maintenance, in order.</summary>
public sealed record MaintenanceReport(string Cluster, string Node, IReadOnlyList<MaintenanceStep> Steps);

/// <summary>A maintenance step and its result.</summary>
public sealed record MaintenanceStep(string Description, string Detail)
{
    /// <summary>Whether the step was requested, but could not run.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Skipped { get; init; }
}
