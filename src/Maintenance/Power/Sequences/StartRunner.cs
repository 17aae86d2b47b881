using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Undoes a shutdown, however far it got. Every step can run again, so an interrupted start begins at the top.</summary>
internal sealed class StartRunner(
    NodePowerSteps nodeSteps,
    CephPowerSteps ceph,
    GuestStartSteps guestSteps,
    TargetRefresher refresher,
    PowerReporter reporter
)
{
    private static readonly TimeSpan StateTimeout = TimeSpan.FromMinutes(2);

    /// <param name="session">The run.</param>
    /// <param name="nodes">The nodes to wake.</param>
    /// <param name="cancellationToken">Stops the run.</param>
    public async Task StartAsync(
        PowerSession session,
        IReadOnlyList<SequenceNode> nodes,
        CancellationToken cancellationToken
    )
    {
        var pending = session.Sequence.Guests.Where(guest => !guest.IsRestored).ToList();
        session.Expect(nodes.Select(node => node.Name));
        session.Expect(pending.Where(guest => guest.WasRunning).Select(guest => guest.GetDisplayName()));
        await session.BeginStepAsync(
            PowerSequenceStep.Wake,
            "Waking the nodes and waiting for quorum.",
            cancellationToken
        );
        await nodeSteps.WakeAsync(session, nodes, cancellationToken);
        await NodePowerSteps.WaitForQuorumAsync(session, cancellationToken);
        await WaitForCurrentStateAsync(session, cancellationToken);

        if (session.Sequence.Ceph is { } saved)
        {
            await session.BeginStepAsync(PowerSequenceStep.WaitForCeph, "Waiting for Ceph.", cancellationToken);
            await ceph.WaitUntilReadyAsync(session, saved, cancellationToken);
        }

        // The guests of a missing node wait for a later start.
        var reachable = pending.FindAll(guest => SequenceGuests.Find(session, guest) is not null);
        await session.BeginStepAsync(PowerSequenceStep.StartGuests, "Starting the guests.", cancellationToken);
        await guestSteps.StartAllAsync(session, reachable.FindAll(guest => guest.WasRunning), cancellationToken);

        await session.BeginStepAsync(
            PowerSequenceStep.RestoreSettings,
            "Restoring HA, Ceph and the guests' options.",
            cancellationToken
        );
        await StartAtBootSteps.RestoreAsync(session, cancellationToken);
        await HaPowerSteps.RestoreAsync(session, cancellationToken);
        if (session.Sequence.Ceph is { IsNooutChanged: true } flagged)
        {
            await session.TryAsync("clear Ceph's noout flag", () =>
                ceph.ClearFlagAsync(session, flagged, cancellationToken)
            );
        }

        await session.BeginStepAsync(PowerSequenceStep.RunChecks, "Running the service checks.", cancellationToken);
        await refresher.PublishAsync(session.Cluster, session.Client);
        await guestSteps.CheckAsync(session, reachable, cancellationToken);
        await FinishAsync(session, reachable, [.. pending.Except(reachable)]);
    }

    /// <summary>The guests are found in the poller's state, which is empty if Jarvis started while the cluster was off.</summary>
    private async Task WaitForCurrentStateAsync(PowerSession session, CancellationToken cancellationToken)
    {
        var cluster = session.Cluster;
        await session.WaitUntilAsync(
            async () =>
            {
                await refresher.PublishAsync(cluster, session.Client);
                return TargetResolver.GetReadProblem(cluster) is null
                    && session.Sequence.Nodes.All(node =>
                        node.IsMissing || cluster.Current.Node(node.Name)?.Status is NodeStatus.Online
                    );
            },
            StateTimeout,
            cancellationToken
        );
        if (TargetResolver.GetReadProblem(cluster) is not null)
        {
            throw new TaskFailedException("The nodes answer, but the list of guests cannot be read.");
        }
    }

    private async Task FinishAsync(PowerSession session, List<SequenceGuest> reachable, List<SequenceGuest> unreachable)
    {
        var deleted = unreachable.FindAll(guest =>
            session.Cluster.Current.Guest(guest.Vmid) is not { Missing: false } view || view.Type != guest.Type
        );
        await ReportAsync("No longer in the cluster", deleted);
        await ReportAsync("Not started, because the node is off", unreachable.Except(deleted));
        await session.SaveGuestsAsync(deleted, guest => guest with { IsStartAtBootChanged = false });
        await session.SaveGuestsAsync(reachable.Concat(deleted), guest =>
            guest with
            {
                IsRestored = !guest.IsStartAtBootChanged,
            }
        );

        var sequence = session.Sequence;
        var isComplete =
            sequence is { IsHaDisarmed: false, HaStates.Count: 0, Ceph: null or { IsNooutChanged: false } }
            && sequence.Guests.All(guest => guest.IsRestored)
            && !sequence.Nodes.Any(node => node.IsMissing);
        var message = PowerReporter.Summarize(session.Cluster, sequence, session.Now);
        await session.SaveAsync(s =>
            s with
            {
                State = isComplete ? PowerSequenceState.Completed : PowerSequenceState.Incomplete,
                Message = message,
            }
        );
        session.Run.Report(
            sequence.StartProblems.Count == 0
                ? Verification.Verified("the nodes are online, and the same guests are running as before")
                : Verification.NotConfirmed("not everything has come back")
        );
        reporter.PublishSummary(session.Sequence);

        Task ReportAsync(string label, IEnumerable<SequenceGuest> guests)
        {
            var names = guests.Where(guest => guest.WasRunning).Select(guest => guest.GetDisplayName()).ToList();
            names.ForEach(name => session.Run.Record(TargetResult.Skipped(name, $"{label}.")));
            return names.Count > 0
                ? session.AddProblemAsync($"{label}: {NameList.Format(names, 10)}.")
                : Task.CompletedTask;
        }
    }
}
