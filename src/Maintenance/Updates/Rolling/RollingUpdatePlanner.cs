using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Nodes;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The plan of a rolling update, and the update with the decisions behind that plan.</summary>
internal sealed record PreparedRollingUpdate(Plan Plan, RollingUpdate Update)
{
    /// <summary>Whether the plan clears the Ceph noout flag that an earlier run has left set.</summary>
    public bool ClearsNoout { get; init; }
}

/// <summary>Decides which nodes a rolling update works on or skips, and where their guests go.</summary>
internal sealed class RollingUpdatePlanner(
    RollingUpdateChecks checks,
    DrainPlanner drains,
    ShutdownProtection protection,
    NodeRebootRunner rebootRunner,
    RebootTools reboots,
    RollingUpdateReporter reporter,
    ManagedSnapshotService snapshots,
    NodeShellService shellService,
    PackageUpgrader upgrader,
    QDeviceRebootGuard qdevice
)
{
    private const int MaxParallelNodes = 5;

    /// <summary>Plans the nodes of a new or unfinished update that are not done yet.</summary>
    /// <exception cref="WrongStateException">The update is not safe, or there is nothing to do.</exception>
    public async Task<PreparedRollingUpdate> PlanAsync(
        LiveCluster cluster,
        RollingUpdate update,
        IReadOnlyList<string> included,
        IReadOnlyList<PlanWarning> warnings,
        CancellationToken cancellationToken
    )
    {
        var nodes = update.Nodes.Select(n => new NodeUpdatePlan(GetResumePoint(cluster, n))).ToArray();
        await ForEachDueAsync(
            nodes,
            (i, token) => PlanNodeAsync(cluster, update, included, nodes[i], token),
            cancellationToken
        );
        var policy = SnapshotDeletionPolicy.ForPlan(snapshots);
        await PlanDrainsAsync(cluster, update.Choices, policy, nodes, cancellationToken);
        if (!Array.Exists(nodes, n => n.IsDue || n.Node.State is RollingUpdateNodeState.InProgress))
        {
            var skipped = nodes.Select(n => n.Node).Where(n => n.State is RollingUpdateNodeState.Skipped);
            throw new WrongStateException(
                $"There is no node to update. {string.Join(' ', skipped.Select(n => $"{n.Name}: {n.Notes[0]}"))}"
            )
            {
                Cause = nodes.Select(n => n.SkipCause).SelectCause(),
            };
        }

        var clearsNoout = await reporter.FindNooutAsync(cluster, update, cancellationToken) is not null;
        var plan = RollingUpdatePlanText.Create(cluster, update, nodes, clearsNoout);
        var returns = await checks.PlanReturnAsync(cluster, update.FindCurrentNode(), policy, cancellationToken);
        plan = SnapshotDeletionPolicy.AddToPlan(
            plan,
            returns.Migrations.Concat(nodes.SelectMany(n => n.Drain.Migrations))
        );
        var startAtBoot = await checks.DescribeStartAtBootAsync(
            cluster,
            [.. nodes.Where(n => n.IsDue && update.Choices.Reboot).Select(n => n.Node.Name)],
            cancellationToken
        );
        List<PlanWarning> ownRestart = [];
        foreach (var node in nodes.Where(n => n.IsDue && update.Choices.Reboot))
        {
            ownRestart.AddRange(
                await reboots.PlanOwnRestartAsync(
                    cluster,
                    node.Node.Name,
                    [.. node.Drain.Unmovable.Select(u => u.Guest)],
                    cancellationToken
                )
            );
        }

        plan = await qdevice.AddToPlanAsync(
            plan with
            {
                WarningDetails =
                [
                    .. warnings,
                    .. ownRestart,
                    .. returns.Warnings,
                    .. startAtBoot,
                    .. plan.WarningDetails,
                ],
            },
            cluster,
            cancellationToken
        );
        return new(plan, update with { Nodes = [.. nodes.Select(n => n.Node)] }) { ClearsNoout = clearsNoout };
    }

    /// <summary>
    /// A node that has rebooted continues with the return of its guests. Any other unfinished node starts again at
    /// the first step, because the cluster may have changed since, and steps with nothing left to do change nothing.
    /// </summary>
    private static RollingUpdateNode GetResumePoint(LiveCluster cluster, RollingUpdateNode node)
    {
        if (node.State is not RollingUpdateNodeState.InProgress)
        {
            return node;
        }

        if (cluster.Current.Node(node.Name) is not { Missing: false, Status: NodeStatus.Online } view)
        {
            throw new WrongStateException($"Cannot resume the rolling update: {node.Name} is not online.")
            {
                Cause = CauseCode.NodeOffline,
            };
        }

        if (node.Step is RollingUpdateStep.Return || view.StartedAt > node.RebootRequestedAt)
        {
            return node with { Step = RollingUpdateStep.Return };
        }

        // A node on which nothing has changed yet can still be skipped.
        var isUntouched = node is { MigratedGuests.Count: 0, UpgradeStarted: false, RebootRequestedAt: null };
        return isUntouched
            ? new() { Name = node.Name, State = RollingUpdateNodeState.Pending }
            : node with
            {
                Step = RollingUpdateStep.Check,
            };
    }

    private async Task<NodeUpdatePlan> PlanNodeAsync(
        LiveCluster cluster,
        RollingUpdate update,
        IReadOnlyList<string> included,
        NodeUpdatePlan plan,
        CancellationToken cancellationToken
    )
    {
        var name = plan.Node.Name;
        if (cluster.Current.Node(name) is not { Missing: false, Status: NodeStatus.Online })
        {
            return Skip(plan, "The node is not online.", CauseCode.NodeOffline);
        }

        var excluded = await protection.ListNotIncludedAsync(cluster, [name], included, cancellationToken);
        if (excluded.Find(target => target.IsRunning) is { } target)
        {
            return Skip(plan, $"{target.Reason} An administrator can include it.", isOmitted: false);
        }

        if (update.Choices.Upgrade)
        {
            plan = await PlanUpgradeAsync(cluster, update.Choices, plan, cancellationToken);
        }

        if (!plan.IsDue || !update.Choices.Reboot)
        {
            return plan;
        }

        var cephWarnings = await checks.RequireSafeToRebootAsync(cluster, name, cancellationToken);
        // The warnings would say that noout stays set, but a flag that this update left behind is cleared.
        return await reporter.FindNooutAsync(cluster, update, cancellationToken) is null
            ? plan with
            {
                Warnings = [.. plan.Warnings, .. cephWarnings],
            }
            : plan;
    }

    /// <summary>A node on which nothing can be installed is drained and rebooted only for a kernel that is waiting.</summary>
    private async Task<NodeUpdatePlan> PlanUpgradeAsync(
        LiveCluster cluster,
        RollingUpdateChoices choices,
        NodeUpdatePlan plan,
        CancellationToken cancellationToken
    )
    {
        var name = plan.Node.Name;
        var kernels = choices.Reboot ? await rebootRunner.ReadKernelsAsync(cluster, name, cancellationToken) : null;
        var isKernelWaiting = kernels?.NeedsReboot is true;
        var hasBegun = plan.Node.State is RollingUpdateNodeState.InProgress;
        if (shellService.GetUpgradeBlocker(cluster, name) is not { } blocker)
        {
            var host = upgrader.GetHost(shellService.GetShell(cluster, name));
            var packages = await upgrader.CheckAsync(host, choices.GetUpgradeOptions(), cancellationToken);
            return plan with
            {
                Packages = packages,
                IsUpToDate = packages.Steps.Count == 0 && !isKernelWaiting && !hasBegun,
            };
        }

        if (!choices.Reboot)
        {
            return Skip(plan, blocker.Reason, blocker.Cause);
        }

        if (!isKernelWaiting && !hasBegun)
        {
            var kernel = kernels is null
                ? "Could not check whether a new kernel is waiting."
                : "No new kernel is waiting.";
            // A blocker without a cause is a simulated node, which has no packages to miss.
            return Skip(plan, $"{blocker.Reason} {kernel}", blocker.Cause, isOmitted: blocker.Cause is not null);
        }

        return plan with
        {
            Node = plan.Node with { NeedsReboot = plan.Node.NeedsReboot || isKernelWaiting },
            Warnings =
            [
                PlanWarning.Omission($"Packages will not be upgraded on {name}. {blocker.Reason}", blocker.Cause),
            ],
        };
    }

    /// <summary>
    /// Skipping a node changes which node follows the one before it. Each pass therefore skips only the last blocked
    /// node, whose successor is final, and plans its predecessor again.
    /// </summary>
    private async Task PlanDrainsAsync(
        LiveCluster cluster,
        RollingUpdateChoices choices,
        SnapshotDeletionPolicy policy,
        NodeUpdatePlan[] nodes,
        CancellationToken cancellationToken
    )
    {
        if (!choices.Reboot)
        {
            return;
        }

        await ForEachDueAsync(nodes, PlanDrainAsync, cancellationToken);
        while (
            !choices.AllowShutdown
            && Array.FindLastIndex(nodes, n => n.IsDue && n.ListBlockingGuests().Count > 0) is >= 0 and var blocked
        )
        {
            var guests = nodes[blocked].ListBlockingGuests();
            nodes[blocked] = Skip(
                nodes[blocked],
                $"{UnmovableGuest.Describe(guests)} Allow shutdowns to include the node.",
                guests.Select(u => u.Cause).SelectCause()
            );
            if (Array.FindLastIndex(nodes, blocked, n => n.IsDue) is >= 0 and var previous)
            {
                nodes[previous] = await PlanDrainAsync(previous, cancellationToken);
            }
        }

        async Task<NodeUpdatePlan> PlanDrainAsync(int index, CancellationToken token)
        {
            var plan = nodes[index];
            // The guests of an unfinished node will have returned to it by then.
            var returning = nodes
                .Where((n, i) => i != index && n.Node.State is RollingUpdateNodeState.InProgress)
                .SelectMany(n => n.Node.MigratedGuests)
                .ToHashSet();
            var request = RollingUpdateChecks.CreateDrainRequest(
                cluster,
                plan.Node.Name,
                RollingUpdateChecks.GetRunningGuests(cluster, plan.Node.Name).FindAll(g => !returning.Contains(g.Vmid)),
                TargetAssigner.GetOnlineNodes(cluster),
                nodes.Skip(index + 1).FirstOrDefault(n => n.IsDue)?.Node.Name,
                policy
            );
            var drain = await drains.PlanAsync(plan.Node.Name, request, token);
            return plan with
            {
                Drain = drain,
                Node = plan.Node with { ShutDownGuests = [.. drain.Unmovable.Select(u => u.Guest.Vmid).Order()] },
            };
        }
    }

    private static Task ForEachDueAsync(
        NodeUpdatePlan[] nodes,
        Func<int, CancellationToken, Task<NodeUpdatePlan>> planNode,
        CancellationToken cancellationToken
    ) =>
        Parallel.ForEachAsync(
            Enumerable.Range(0, nodes.Length).Where(i => nodes[i].IsDue).ToList(),
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelNodes, CancellationToken = cancellationToken },
            async (i, token) => nodes[i] = await planNode(i, token)
        );

    private static NodeUpdatePlan Skip(
        NodeUpdatePlan plan,
        string reason,
        CauseCode? cause = null,
        bool isOmitted = true
    ) =>
        plan.Node.State is RollingUpdateNodeState.InProgress
            ? throw new WrongStateException($"Cannot resume the rolling update on {plan.Node.Name}. {reason}")
            {
                Cause = cause,
            }
            : new(
                new RollingUpdateNode
                {
                    Name = plan.Node.Name,
                    State = RollingUpdateNodeState.Skipped,
                    Omitted = isOmitted,
                    Notes = [reason],
                    ManualSteps = RollingUpdatePlanText.GetManualSteps(plan.Node.Name),
                }
            )
            {
                SkipCause = cause,
            };
}
