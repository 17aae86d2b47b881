using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>Tools that drain a node for maintenance and migrate its guests back.</summary>
internal sealed class EvacuationTools(
    TargetResolver resolver,
    TargetAssigner assigner,
    MigrationSequencer sequencer,
    EvacuationLog log,
    ManagedSnapshotService snapshots
)
{
    private const int Day = 86_400;
    private const int MaxNamedGuests = 100;

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = Day)]
    [Description(
        "Drains a node for maintenance: migrates all its guests to other nodes, one at a time. "
            + "Guests that cannot move stay and are listed. Stops at the first failure."
    )]
    [Examples(
        "drain {node}",
        "move all guests off {node}",
        "evacuate {node}",
        "empty {node} so I can work on it",
        "migrate everything away from {node}",
        "clear all VMs from {node} to the other hosts"
    )]
    [ReadBack("each guest's node", MayChangeNothing = true)]
    [ReportsTargets]
    [Title("Migrate all guests")]
    [Phrase("migrate all guests from {node}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.AffectsAllGuests)]
    [OfferedTo(Audiences.SmallChat)]
    [NeedsPrivileges(AclPaths.AnyGuest, "VM.Migrate")]
    public async Task<Planned<EvacuationReport>> EvacuateNodeAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        [Description("default: any online node"), MaxLength(50)] IReadOnlyList<NodeName>? targetNodes = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, _) = GetOnlineNode(node, cluster, "off");
        var guests = TargetAssigner.GetGuests(liveCluster, node.Value);
        if (guests.Count == 0)
        {
            throw StateErrors.AlreadyDone($"{node} has no guests to migrate.");
        }

        var targets = TargetAssigner.GetTargetNodes(liveCluster, node.Value, targetNodes);
        var policy = SnapshotDeletionPolicy.ForPlan(snapshots);
        var request = new AssignmentRequest(liveCluster, guests, targets, policy)
        {
            HasNamedTargets = targetNodes?.Count > 0,
        };
        var assignment = await assigner.AssignAsync(request, cancellationToken);
        var plan = CreatePlan(assignment, $"from {node} to other nodes", $"No guest on {node} can be migrated.");
        var client = resolver.GetClient(liveCluster);
        var balancer = await HaMigrationRules.WarnOfBalancerAsync(liveCluster, client, node.Value, cancellationToken);
        plan = plan with
        {
            Touches = [.. plan.Touches, .. MigrationPlanText.GetReceivers(assignment.Migrations)],
            WarningDetails = [.. plan.WarningDetails, .. balancer],
            Undo = $"migrate the guests back to {node}",
        };
        plan = SnapshotDeletionPolicy.AddToPlan(plan, assignment.Migrations);
        return new(plan, (run, cancellationToken) => EvacuateAsync(node, request, assignment, run, cancellationToken));
    }

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = Day)]
    [Description(
        "Migrates guests back to a node after maintenance, one at a time. "
            + "Guests that cannot move stay and are listed. Stops at the first failure."
    )]
    [Examples(
        "move the guests back to {node}",
        "return the VMs to {node} after maintenance",
        "undo the evacuation of {node}",
        "put everything back on {node}",
        "migrate the drained guests home"
    )]
    [ReadBack("each guest's node", MayChangeNothing = true)]
    [ReportsTargets]
    [Title("Migrate guests back")]
    [Phrase("migrate {guests} back to {node}", "migrate the guests back to {node}")]
    [Traits(ToolTraits.PublicPlan)]
    public async Task<Planned<EvacuationReport>> ReturnGuestsAsync(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        [Description("VMIDs or exact names; default: those that Jarvis migrated off it"), MaxLength(MaxNamedGuests)]
            IReadOnlyList<GuestRef>? guests = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, view) = GetOnlineNode(node, cluster, "to");
        if (guests is { Count: 0 })
        {
            throw new WrongStateException("Specify at least one guest.");
        }

        var away = await FindReturningAsync(liveCluster, node, guests, cancellationToken);
        if (away.Count == 0)
        {
            throw StateErrors.AlreadyDone(
                guests is null ? $"No guest is waiting to return to {node}." : $"The guests are already on {node}."
            );
        }

        var policy = SnapshotDeletionPolicy.ForPlan(snapshots);
        var request = new AssignmentRequest(liveCluster, away, [view], policy) { HasNamedTargets = true };
        var assignment = await assigner.AssignAsync(request, cancellationToken);
        var plan = CreatePlan(assignment, $"to {node}", $"No guest can be migrated to {node}.");
        plan = SnapshotDeletionPolicy.AddToPlan(
            plan with
            {
                Undo = "migrate each guest back to its previous node",
            },
            assignment.Migrations
        );
        return new(plan, (run, cancellationToken) => ReturnAsync(node, request, assignment, run, cancellationToken));
    }

    /// <summary>Declares the guests as the run's targets, and reports those that cannot move as left behind.</summary>
    private MigrationBatch BeginBatch(NodeName node, AssignmentRequest request, GuestAssignment assignment, ToolRun run)
    {
        var batch = new MigrationBatch(request.Cluster, node.Value, SnapshotDeletionPolicy.ForRun(snapshots, run), run)
        {
            Total = request.Guests.Count,
            ReportsTargets = true,
        };
        run.Expect("Migrated", "guest", request.Guests.Select(guest => guest.DisplayName));
        foreach (var (guest, reason, _) in assignment.Unmovable)
        {
            batch.Add(new(guest.Vmid, guest.Name, null, EvacuationStep.Skipped, reason));
        }

        return batch;
    }

    /// <summary>Replaces the read-backs of the single migrations with their sum.</summary>
    private static EvacuationReport Conclude(MigrationBatch batch)
    {
        var report = batch.Report;
        var counts = report
            .Guests.Where(step => step.Outcome is EvacuationStep.Done)
            .CountBy(step => step.Target!)
            .OrderBy(node => node.Key, StringComparer.Ordinal)
            .Select(node => $"{Plural.Format(node.Value, "guest")} {(node.Value == 1 ? "is" : "are")} on {node.Key}")
            .ToList();
        if (counts.Count > 0)
        {
            batch.Run.Conclude(Verification.Verified(string.Join("; ", counts)));
        }

        return report;
    }

    private static UndoCall? CreateUndo(MigrationBatch batch)
    {
        var moved = batch.Report.Guests.Where(step => step.Outcome is EvacuationStep.Done).ToList();
        JsonObject arguments = new() { ["node"] = batch.Node };
        if (moved.Count <= MaxNamedGuests)
        {
            arguments["guests"] = new JsonArray([.. moved.Select(step => (JsonNode)step.Vmid)]);
        }

        return moved.Count == 0 ? null : UndoCall.Create("return_guests", batch.Cluster, arguments);
    }

    private async Task<EvacuationReport> EvacuateAsync(
        NodeName node,
        AssignmentRequest request,
        GuestAssignment assignment,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var batch = BeginBatch(node, request, assignment, run);
        log.Record(request.Cluster, node.Value, assignment.Migrations, run);
        await sequencer.MigrateAsync(batch, assignment.Migrations, cancellationToken);
        return Conclude(batch) with { Undo = CreateUndo(batch) };
    }

    private async Task<EvacuationReport> ReturnAsync(
        NodeName node,
        AssignmentRequest request,
        GuestAssignment assignment,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var batch = BeginBatch(node, request, assignment, run);
        await sequencer.MigrateAsync(batch, assignment.Migrations, cancellationToken);
        return Conclude(batch);
    }

    /// <exception cref="WrongStateException">No guest can be migrated.</exception>
    private static Plan CreatePlan(GuestAssignment assignment, string route, string refusal)
    {
        var (migrations, unmovable) = assignment;
        if (migrations.Count == 0)
        {
            throw new WrongStateException($"{refusal} {string.Join(' ', unmovable.Select(u => u.Reason).Distinct())}")
            {
                Cause = unmovable.Select(u => u.Cause).SelectCause(),
            };
        }

        var total = Plural.Format(migrations.Count + unmovable.Count, "guest");
        var count = unmovable.Count == 0 ? total : $"{migrations.Count} of {total}";
        var staying = unmovable.Select(u =>
            u.Describe($"will stay on {u.Guest.Node}") with
            {
                Skipped = new(u.Guest.Vmid, u.Reason),
                IsOmission = true,
            }
        );
        return new()
        {
            Summary = $"Migrate {count} {route}, one at a time.",
            Changes = [.. migrations.Select(migration => MigrationPlanText.ToChange(migration))],
            Touches = [.. migrations.Select(MigrationPlanText.ToTarget)],
            WarningDetails =
            [
                .. staying,
                .. MigrationPlanText.GetWarnings(migrations),
                PlanWarning.Note("If one migration fails, the remaining guests will be skipped."),
            ],
            Duration = TransferTime.Describe(MigrationPlanText.GetDuration(migrations)),
        };
    }

    /// <summary>Returns the guests that are not on the node yet.</summary>
    private async Task<List<GuestView>> FindReturningAsync(
        LiveCluster liveCluster,
        NodeName node,
        IReadOnlyList<GuestRef>? guests,
        CancellationToken cancellationToken
    )
    {
        if (guests is null)
        {
            return await log.FindAwayAsync(liveCluster, node.Value, cancellationToken);
        }

        var all = liveCluster.Current.View.Guests.Where(g => !g.Missing).ToList();
        return
        [
            .. guests.Select(g => GuestLookup.Find(liveCluster, all, g)).Distinct().Where(g => g.Node != node.Value),
        ];
    }

    private (LiveCluster Cluster, NodeView Node) GetOnlineNode(NodeName node, ClusterKey? cluster, string direction)
    {
        var found = resolver.GetNode(node, cluster);
        return found.Node.Status is NodeStatus.Online
            ? found
            : throw new WrongStateException($"Cannot migrate guests {direction} {node}: the node is not online.")
            {
                Cause = CauseCode.NodeOffline,
            };
    }
}
