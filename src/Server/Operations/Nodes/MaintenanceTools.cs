using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text.Json.Serialization;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Hosts.Tools;
using Jarvis.Server.Operations.Migration;
using Jarvis.Server.Operations.Packages;
using Jarvis.Server.Operations.Snapshots;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Operations.Nodes;

/// <summary>The tool that runs a node's whole maintenance under a single approval.</summary>
internal sealed class MaintenanceTools(
    TargetResolver resolver,
    NodeShellService shellService,
    PackageUpgrader upgrader,
    EvacuationTools evacuations,
    ManagedSnapshotService snapshots,
    RebootTools reboots,
    ProxmoxTaskRunner taskRunner
)
{
    private const int Day = 86_400;

    [Tool(
        Tier.Orange,
        Outside = true,
        Scope = ScopeAccess.WholeClusters,
        TimeoutSeconds = Day,
        Plan = nameof(PlanMaintainNodeAsync)
    )]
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
    [Title("Run node maintenance")]
    [Phrase("run maintenance on {node}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.AffectsAllGuests | ToolTraits.RestartsNodes)]
    public async Task<MaintenanceReport> MaintainNodeAsync(
        [Target(Kind.Node, Effect = Effect.Interrupts)] NodeName node,
        ToolRun run,
        [Description("upgrade the packages")] bool upgrade = true,
        bool restart = true,
        [Description(UpgradeOptions.SecurityOnlyDescription)] bool securityOnly = false,
        [Description(UpgradeOptions.SkipFailedRepositoriesDescription)] bool skipFailedRepositories = false,
        [Description("nodes that host the guests meanwhile; default: any online node"), MaxLength(50)]
            IReadOnlyList<NodeName>? targetNodes = null,
        [Description(SnapshotDeletionPolicy.ArgumentDescription)] bool deleteSnapshots = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, _) = resolver.GetNode(node, cluster);
        var migratingGuests = run
            .Targets.Where(t => t.State.Target.Kind is Kind.Guest)
            .Select(t => int.Parse(t.State.Target.Id, CultureInfo.InvariantCulture))
            .ToList();
        var otherNodes = RebootTools.GetOtherOnlineNodes(liveCluster, node);
        var options = new UpgradeOptions(securityOnly, skipFailedRepositories) { Refresh = true };
        if (upgrade && shellService.GetUpgradeBlocker(liveCluster, node.Value) is null)
        {
            // A failed refresh or a half-configured package must not leave the node drained.
            var host = upgrader.GetHost(shellService.GetShell(liveCluster, node.Value));
            await upgrader.PrepareAsync(host, options, run, cancellationToken);
        }

        List<GuestView> interrupted = [];
        (string Event, Func<Task<StepResult>> Do)[] steps =
        [
            ("Migrate guests away", async () =>
                new(migratingGuests.Count == 0 ? "No guest could be migrated." : await DrainAsync())
            ),
            ("Update packages", async () =>
                upgrade
                    ? await UpgradeAsync(liveCluster, node.Value, options, restart, run, cancellationToken)
                    : new("Not requested.")
            ),
            ("Reboot", async () => new(restart ? await RebootAsync() : "Not requested.")),
            ("Bring guests back", async () => new(await ReturnGuestsAsync())),
        ];
        List<MaintenanceStep> completed = [];
        foreach (var (i, (stepName, step)) in steps.Index())
        {
            run.Step = $"{stepName}, step {i + 1} of {steps.Length}.";
            run.Progress("");
            try
            {
                var result = await step();
                completed.Add(new(stepName, result.Detail) { Skipped = result.Skipped });
            }
            catch (Exception e)
            {
                var cancelled = e is OperationCanceledException;
                await taskRunner.RefreshClusterAsync(liveCluster, resolver.GetClient(liveCluster));
                var message = DescribeFailure(
                    liveCluster,
                    node.Value,
                    completed,
                    stepName,
                    cancelled ? "cancelled. Work in progress may continue." : e.Message,
                    migratingGuests
                );
                throw cancelled || e is OutcomeUnknownException
                    ? new OutcomeUnknownException(message, e)
                    : new TaskFailedException(message);
            }
        }

        return new(liveCluster.Key, node.Value, completed);

        async Task<string> DrainAsync()
        {
            var report = await evacuations.EvacuateNodeAsync(
                node,
                run,
                targetNodes,
                deleteSnapshots,
                cluster,
                cancellationToken
            );
            return DescribeMigrated(report.Guests.Count(g => g.Outcome == BulkStep.Done)) + report.DescribeDeletions();
        }

        async Task<string> RebootAsync()
        {
            interrupted = [.. liveCluster.Current.View.Guests.Where(g => g.Node == node.Value && g.MayBeRunning())];
            var report = await reboots.CheckAndRebootAsync(
                node,
                run,
                otherNodes,
                migratingGuests,
                0,
                cluster,
                cancellationToken
            );
            return $"The node was back online after {report.Seconds.ToString(CultureInfo.InvariantCulture)} s.";
        }

        async Task<string> ReturnGuestsAsync()
        {
            var migratedAway = GetGuestsElsewhere(liveCluster, node.Value, migratingGuests);
            var stoppedGuests = interrupted
                .Where(g =>
                    liveCluster.Current.Guest(g.Vmid) is { Status: GuestStatus.Stopped } now && now.Node == node.Value
                )
                .ToList();
            if (migratedAway.Count + stoppedGuests.Count == 0)
            {
                return "No guests to bring back.";
            }

            await evacuations.ReturnAndStartGuestsAsync(
                liveCluster,
                node,
                [.. migratedAway, .. stoppedGuests],
                SnapshotDeletionPolicy.ForRun(snapshots, run, deleteSnapshots),
                run,
                cancellationToken
            );
            return string.Join(
                ' ',
                (string[])
                    [
                        .. migratedAway.Count > 0 ? [DescribeMigrated(migratedAway.Count)] : Array.Empty<string>(),
                        .. stoppedGuests.Count > 0
                            ?
                            [
                                $"Started the guests that do not start at boot: {string.Join(", ", stoppedGuests.Select(FormatGuest))}.",
                            ]
                            : Array.Empty<string>(),
                    ]
            );
        }
    }

    private async Task<Plan> PlanMaintainNodeAsync(
        NodeName node,
        bool upgrade,
        bool restart,
        bool securityOnly,
        bool skipFailedRepositories,
        IReadOnlyList<NodeName>? targetNodes,
        bool deleteSnapshots,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var (liveCluster, _) = resolver.GetNode(node, cluster);
        // A misspelled or offline target node must not turn migrations into an outage.
        if (targetNodes is not null)
        {
            EvacuationTools.GetTargetNodes(liveCluster, node, targetNodes);
        }

        var reboot = restart
            ? await reboots.PlanRebootNodeAsync(node, 0, cluster, cancellationToken)
            : await reboots.PlanGuestsAsync(node, 0, cluster, cancellationToken);
        var policy = SnapshotDeletionPolicy.ForPlan(snapshots, deleteSnapshots);
        Plan? evacuation = null;
        IReadOnlyList<PreparedMigration> prepared = [];
        List<PlanWarning> warnings = [];
        try
        {
            (evacuation, prepared) = await evacuations.PlanAsync(
                node,
                targetNodes,
                cluster,
                g => g.MayBeRunning(),
                policy,
                cancellationToken
            );
        }
        catch (WrongStateException e) when (reboot.Changes.Count > 0)
        {
            warnings.Add(new($"No guest will be migrated. {e.Message}") { Cause = e.Cause });
        }
        catch (WrongStateException)
        {
            // No guest is running on the node.
        }

        var options = new UpgradeOptions(securityOnly, skipFailedRepositories) { Refresh = true };
        var packages = (PendingUpgrade?)null;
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

        var migrations = evacuation?.Changes ?? [];
        // Guests that cannot be migrated shut down with the node. Those that do not start at boot are started
        // afterwards.
        var interrupted = restart
            ? reboot
                .Changes.Where(c => migrations.All(m => m.Vmid != c.Vmid))
                .Select(c => c with { After = "stopped during the reboot" })
                .ToList()
            : [];
        var plan = new Plan
        {
            Summary = $"Run maintenance on {node}: {string.Join(", then ", DescribeSteps())}.",
            Changes =
            [
                .. migrations.Select(c => c with { After = $"{c.After} during maintenance" }),
                .. interrupted,
                .. PackageUpgrader.GetChanges(packages),
            ],
            Touches = evacuation?.Touches ?? [],
            WarningDetails =
            [
                .. warnings,
                .. evacuation?.WarningDetails ?? [],
                .. PackageUpgrader.GetWarnings(packages, options),
                .. restart ? reboot.WarningDetails : [],
            ],
            Duration = "minutes to hours, depending on the time to migrate the guests twice",
            Binds = [.. packages?.Binds ?? [], .. reboot.Binds],
            Undo = migrations.Count > 0 ? $"migrate the guests back to {node}" : null,
        };
        return policy.AddToPlan(plan, prepared);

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
                yield return interrupted.Count == 0
                    ? "reboot"
                    : $"reboot, which interrupts {Plural.Format(interrupted.Count, "guest")}";
            }

            if (migrations.Count > 0)
            {
                yield return "bring the migrated guests back";
            }
        }
    }

    private async Task<StepResult> UpgradeAsync(
        LiveCluster liveCluster,
        string node,
        UpgradeOptions options,
        bool willReboot,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        if (shellService.GetUpgradeBlocker(liveCluster, node) is { } blocker)
        {
            return new($"Skipped. {blocker.Reason}", Skipped: true);
        }

        var host = upgrader.GetHost(shellService.GetShell(liveCluster, node));
        var report = await upgrader.RunAsync(host, options, run, cancellationToken);
        var pendingReboot = !willReboot && report.NeedsRestart is true ? " A reboot is pending." : "";
        return new(report.Describe(willReboot) + pendingReboot);
    }

    private static string DescribeFailure(
        LiveCluster liveCluster,
        string node,
        List<MaintenanceStep> completed,
        string failedStep,
        string reason,
        List<int> migratingGuests
    )
    {
        var migratedAway = GetGuestsElsewhere(liveCluster, node, migratingGuests);
        return string.Join(
            ' ',
            (string[])
                [
                    $"{failedStep}: {reason}",
                    .. completed.Select(s => $"Earlier step: {s.Description}: {s.Detail}"),
                    $"{node} is {liveCluster.Current.Node(node)?.Status.ToString().ToLowerInvariant() ?? "unknown"}.",
                    migratedAway.Count == 0
                        ? "None of its guests is on another node."
                        : $"On other nodes: {string.Join(", ", migratedAway.Select(g => $"{FormatGuest(g)} on {g.Node}"))}. "
                            + "They stay there until you migrate them back.",
                ]
        );
    }

    private static List<GuestView> GetGuestsElsewhere(LiveCluster liveCluster, string node, List<int> guests) =>
        [.. guests.Select(liveCluster.Current.Guest).OfType<GuestView>().Where(g => !g.Missing && g.Node != node)];

    private static string DescribeMigrated(int guests) =>
        guests == 1 ? "Migrated 1 guest." : $"Migrated {guests} guests.";

    private static string FormatGuest(GuestView guest) => guest.DisplayName;

    private sealed record StepResult(string Detail, bool Skipped = false);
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
