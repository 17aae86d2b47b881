using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Nodes;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Runs the steps of a rolling update on one node. Each step records what it is about to change first.</summary>
internal sealed class RollingUpdateSteps(
    RollingUpdateChecks checks,
    DrainPlanner drains,
    NodeDrainer drainer,
    ManagedSnapshotService snapshots,
    RollingUpdatePackageSteps packages,
    RebootTools reboots,
    NodeRebootRunner rebootRunner,
    TimeProvider time
)
{
    public async Task RunAsync(
        RollingUpdateSession session,
        RollingUpdateStep step,
        CancellationToken cancellationToken
    )
    {
        var (cluster, node) = (session.Cluster.Key, session.Node);
        var targets =
            step is RollingUpdateStep.Return
                ? node.MigratedGuests.Select(vmid => new Target(cluster, Kind.Guest, PlanText.FormatNumber(vmid)))
                : [new Target(cluster, Kind.Node, node.Name)];
        await session.Run.RequireAllowedAsync(targets, cancellationToken);
        await (
            step switch
            {
                RollingUpdateStep.Check => PrepareAsync(session, cancellationToken),
                RollingUpdateStep.Drain or RollingUpdateStep.Reboot when !session.Update.Choices.Reboot =>
                    Task.CompletedTask,
                RollingUpdateStep.Drain => DrainAsync(session, cancellationToken),
                RollingUpdateStep.Upgrade => packages.UpgradeAsync(session, cancellationToken),
                RollingUpdateStep.Reboot => RebootAsync(session, cancellationToken),
                _ => ReturnGuestsAsync(session, cancellationToken),
            }
        );
    }

    /// <summary>Completes the reboot that has stopped Jarvis, so that the return of the guests is the next step.</summary>
    public async Task FinishRebootAsync(
        RollingUpdateSession session,
        PendingReboot reboot,
        CancellationToken cancellationToken
    )
    {
        session.Run.Begin(reboot.Node);
        var report = await rebootRunner.ContinueAsync(reboot, session.Run, cancellationToken);
        await session.AddNoteAsync($"Rebooted; {report.Describe()}.");
        await session.SaveAsync(session.Node with { Step = RollingUpdateStep.Return });
    }

    private async Task PrepareAsync(RollingUpdateSession session, CancellationToken cancellationToken)
    {
        await CheckAsync(session, cancellationToken);
        await packages.PrepareAsync(session, cancellationToken);
    }

    private async Task CheckAsync(RollingUpdateSession session, CancellationToken cancellationToken)
    {
        var online = TargetAssigner.GetOnlineNodes(session.Cluster);
        if (session.ApprovedNodes.Except(online, StringComparer.Ordinal).ToList() is [_, ..] offline)
        {
            throw new WrongStateException($"{string.Join(", ", offline)} went offline after the approval.");
        }

        if (session.Update.Choices.Reboot)
        {
            await checks.RequireSafeToRebootAsync(session.Cluster, session.Node.Name, cancellationToken);
        }
    }

    private async Task DrainAsync(RollingUpdateSession session, CancellationToken cancellationToken)
    {
        var node = session.Node;
        var guests = RollingUpdateChecks.GetRunningGuests(session.Cluster, node.Name);
        if (guests.Find(g => !session.ApprovedGuests.Contains(g.Vmid)) is { } unapproved)
        {
            throw new WrongStateException(
                $"{ResourceRef.FormatGuest(unapproved.Name, unapproved.Vmid)} started running on {node.Name} after the approval."
            );
        }

        guests.RemoveAll(g => node.ShutDownGuests.Contains(g.Vmid));
        var request = RollingUpdateChecks.CreateDrainRequest(
            session.Cluster,
            node.Name,
            guests,
            session.ApprovedNodes,
            session.NextNode,
            GetSnapshotPolicy(session)
        );
        var drain = await drains.ReplanAsync(node.Name, request, session.Run, cancellationToken);
        await session.SaveAsync(
            node with
            {
                MigratedGuests = [.. node.MigratedGuests.Union(guests.Select(g => g.Vmid))],
            }
        );
        var report = await drainer.DrainAsync(session.Cluster, drain, request.Policy, session.Run, cancellationToken);
        if (guests.Count > 0)
        {
            var targets = report
                .Guests.Select(g => g.Target)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal);
            await session.AddNoteAsync(
                $"Migrated {Plural.Format(guests.Count, "guest")} to {string.Join(", ", targets)}.{report.DescribeDeletions()}"
            );
        }
    }

    private async Task RebootAsync(RollingUpdateSession session, CancellationToken cancellationToken)
    {
        var node = session.Node;
        if (session.Update.Choices.OnlyIfNeeded && !node.NeedsReboot)
        {
            await session.AddNoteAsync("No reboot was required.");
            return;
        }

        await CheckAsync(session, cancellationToken);
        await session.SaveAsync(node with { RebootRequestedAt = time.GetUtcNow() });
        var report = await reboots.CheckAndRebootAsync(
            Parse(node),
            session.Run,
            [.. session.ApprovedNodes.Where(name => name != node.Name)],
            [.. session.ApprovedGuests.Except(node.ShutDownGuests)],
            new(),
            0,
            ClusterKey.TryParse(session.Cluster.Key, out var key) ? key : null,
            cancellationToken
        );
        await session.AddNoteAsync($"Rebooted; {report.Describe()}.");
    }

    private async Task ReturnGuestsAsync(RollingUpdateSession session, CancellationToken cancellationToken)
    {
        var node = session.Node;
        var away = Find(node.MigratedGuests).Where(g => g.Node != node.Name);
        var stopped = Find(node.ShutDownGuests)
            .Where(g => node.RebootRequestedAt is not null && g.Node == node.Name && g.Status is GuestStatus.Stopped);
        List<GuestView> guests = [.. away, .. stopped];
        var batch = new MigrationBatch(session.Cluster, node.Name, GetSnapshotPolicy(session), session.Run)
        {
            Total = guests.Count,
        };
        var report = await drainer.ReturnAsync(batch, guests, cancellationToken);
        if (guests.Count > 0)
        {
            await session.AddNoteAsync(
                $"Brought back {Plural.Format(guests.Count, "guest")}.{report.DescribeDeletions()}"
            );
        }

        IEnumerable<GuestView> Find(IReadOnlyList<int> vmids) =>
            vmids
                .Where(session.ApprovedGuests.Contains)
                .Select(session.Cluster.Current.Guest)
                .OfType<GuestView>()
                .Where(g => !g.Missing && !session.Cluster.Ledger.IsEarlierRecord(g.Vmid, session.Update.StartedAt));
    }

    private SnapshotDeletionPolicy GetSnapshotPolicy(RollingUpdateSession session) =>
        SnapshotDeletionPolicy.ForRun(snapshots, session.Run);

    private static NodeName Parse(RollingUpdateNode node) =>
        NodeName.TryParse(node.Name, out var name)
            ? name
            : throw new InvalidOperationException($"{node.Name} is not a valid node name.");
}
