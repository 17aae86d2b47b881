using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Nodes;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Builds the plan that a user approves from the planner's decisions.</summary>
internal static class RollingUpdatePlanText
{
    public static Plan Create(
        LiveCluster cluster,
        RollingUpdate update,
        IReadOnlyList<NodeUpdatePlan> nodes,
        bool clearsNoout
    )
    {
        var due = nodes.Where(n => n.IsDue).ToList();
        var remaining = nodes.Where(n => n.IsDue || n.Node.State is RollingUpdateNodeState.InProgress).ToList();
        var packages = new PendingUpgrade(
            [.. due.SelectMany(n => n.Packages?.Steps ?? []).Distinct()],
            [.. due.SelectMany(n => n.Packages?.KeptBack ?? []).Distinct(StringComparer.Ordinal)]
        )
        {
            ReleaseWarnings = [.. due.SelectMany(n => n.Packages?.ReleaseWarnings ?? [])],
        };
        var upgrade = due.Exists(n => n.Packages is not null) ? packages : null;
        List<PlanWarning> warnings =
        [
            .. nodes.SelectMany(GetWarnings),
            .. MigrationPlanText.GetRoundTripWarnings([.. due.Select(n => n.Drain.Migrations)]),
            .. due.SelectMany(n => PackageUpgrader.WarnOfRepository(n.Packages)),
            .. PackageUpgrader.GetWarnings(upgrade, update.Choices.GetUpgradeOptions()),
        ];
        List<string> binds =
        [
            $"order: {string.Join(", ", remaining.Select(n => n.Node.Name))}",
            $"shut down: {string.Join(", ", due.SelectMany(n => n.Node.ShutDownGuests))}",
            $"after: {string.Join(", ", update.AuditIds)}",
            .. packages.Binds,
            .. due.SelectMany(n => n.Drain.Binds),
        ];
        if (clearsNoout)
        {
            warnings.Insert(
                0,
                PlanWarning.Note(
                    "This update left Ceph's noout flag set. Jarvis will clear it once Ceph has recovered."
                )
            );
            binds.Add("clear noout");
        }

        warnings.Add(
            PlanWarning.Note(
                "The update stops at the first failure. It chooses the target nodes again before each drain."
            )
        );
        var verb = update.AuditIds.Count == 0 ? "Update" : "Resume the update of";
        var headline = $"{verb} {Plural.Format(remaining.Count, "node")} of {cluster.Key}, one at a time";
        return new()
        {
            Summary = $"{headline}: {string.Join(", ", remaining.Select(n => n.Node.Name))}.",
            Headline = headline,
            Changes =
            [
                .. nodes.SelectMany(n => GetChanges(n, update.Choices)),
                .. PackageUpgrader.GetChanges(packages),
            ],
            Touches = [.. GetTargets(cluster, nodes, update)],
            WarningDetails = warnings,
            Duration = TransferTime.Describe(
                due.Select(n =>
                        MaintenanceTools.EstimateDuration(
                            n.Drain.Migrations,
                            n.Packages is not null,
                            update.Choices.Reboot
                        )
                    )
                    .DefaultIfEmpty(RebootTools.TypicalDuration)
                    .Aggregate((sum, duration) => sum + duration)
            ),
            Binds = binds,
        };
    }

    public static IReadOnlyList<string> GetManualSteps(string node) =>
        [
            $"In Proxmox, migrate or shut down the guests on {node}.",
            "If the node runs Ceph OSDs, run: ceph osd set noout",
            "On the node, run: apt update && apt dist-upgrade",
            "Reboot the node.",
            "If you set noout, wait for Ceph to recover, then run: ceph osd unset noout",
            "Migrate the guests back, or start them.",
        ];

    /// <summary>The gate treats the running guests of an interrupted node as targets too.</summary>
    private static IEnumerable<PlannedTarget> GetTargets(
        LiveCluster cluster,
        IReadOnlyList<NodeUpdatePlan> nodes,
        RollingUpdate update
    )
    {
        var effect = update.Choices.Reboot ? Effect.Interrupts : Effect.Changes;
        foreach (var name in TargetAssigner.GetOnlineNodes(cluster).Order(StringComparer.Ordinal))
        {
            var isDue = nodes.Any(n => n.IsDue && n.Node.Name == name);
            yield return new(new(Kind.Node, name, cluster.Key), isDue ? effect : Effect.Adds);
        }

        // A VM that migrates live is not interrupted with its node.
        foreach (var migration in nodes.SelectMany(n => n.Drain.Migrations).Where(m => !m.Interrupts))
        {
            yield return MigrationPlanText.ToTarget(migration);
        }

        var onDueNodes = nodes
            .SelectMany(n =>
                n.Drain.Migrations.Select(m => m.Handle.Guest).Concat(n.Drain.Unmovable.Select(u => u.Guest))
            )
            .Select(guest => guest.Vmid);
        var displaced = nodes
            .Where(n => n.Node.State is RollingUpdateNodeState.InProgress)
            .SelectMany(n => n.Node.MigratedGuests.Concat(n.Node.ShutDownGuests))
            .Except(onDueNodes)
            .Where(vmid => cluster.Current.Guest(vmid) is { Missing: false })
            .Where(vmid => !cluster.Ledger.IsEarlierRecord(vmid, update.StartedAt));
        foreach (var vmid in displaced)
        {
            yield return new(new(Kind.Guest, PlanText.FormatNumber(vmid), cluster.Key), Effect.Changes);
        }
    }

    private static IEnumerable<Change> GetChanges(NodeUpdatePlan plan, RollingUpdateChoices choices)
    {
        var name = plan.Node.Name;
        if (plan.Node is { State: RollingUpdateNodeState.InProgress, Step: RollingUpdateStep.Return })
        {
            yield return new(name, null, "bring the guests back");
        }

        if (!plan.IsDue)
        {
            yield break;
        }

        var reboot = choices switch
        {
            { Reboot: false } => "no reboot",
            { OnlyIfNeeded: true } => "reboot if required",
            _ => "reboot",
        };
        var upgrade = plan.Packages?.Steps.Count switch
        {
            null => "",
            0 => "install any new updates, ",
            var count => $"update {Plural.Format(count.Value, "package")}, ",
        };
        yield return new(
            name,
            null,
            plan.IsUpToDate ? $"skip, or if there are new updates: install them, {reboot}" : upgrade + reboot
        );
        foreach (var migration in plan.Drain.Migrations)
        {
            yield return MigrationPlanText.ToChange(migration, " during the update");
        }

        foreach (var (guest, _, _) in plan.Drain.Unmovable)
        {
            yield return new(guest.DisplayName, "running", $"stopped during the reboot of {name}");
        }
    }

    private static IEnumerable<PlanWarning> GetWarnings(NodeUpdatePlan plan)
    {
        var node = plan.Node;
        if (node.State is RollingUpdateNodeState.Skipped)
        {
            yield return PlanWarning.Omission($"{node.Name} will be skipped. {node.Notes[0]}", plan.SkipCause);
        }

        if (plan.IsUpToDate)
        {
            yield return PlanWarning.Note(
                $"{node.Name} will be skipped, unless the refresh of its package lists finds updates."
            );
        }

        if (node.ManualSteps.Count > 0)
        {
            var steps = node.ManualSteps.Select((step, i) => $"({i + 1}) {step}");
            yield return PlanWarning.Note($"To update {node.Name} by hand: {string.Join(' ', steps)}");
        }

        var shutdowns = plan.Drain.Unmovable.Select(guest => guest.DescribeShutdown(RebootTools.TypicalDuration));
        foreach (var warning in shutdowns.Concat(plan.Warnings).Concat(plan.Drain.Warnings))
        {
            yield return warning;
        }
    }
}
