using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Nodes;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Runs the steps of a shutdown. Every step can run again, so an interrupted shutdown starts from the top.</summary>
internal sealed class ShutdownRunner(
    ShutdownSurveyor surveyor,
    ShutdownProtection protection,
    TargetRefresher refresher,
    PowerReporter reporter,
    ShutdownAbsence absence
)
{
    /// <param name="session">The run, whose targets are the nodes.</param>
    /// <param name="included">The protected targets that the gate has accepted.</param>
    /// <param name="reason">Why the power plan shuts down, or null for a user's request.</param>
    /// <param name="cancellationToken">Stops the run.</param>
    public async Task ShutDownAsync(
        PowerSession session,
        IReadOnlyList<string> included,
        string? reason,
        CancellationToken cancellationToken
    )
    {
        var nodes = GetTargetIds(session, Kind.Node);
        var isOnBattery = reason is not null;
        session.Expect(nodes);
        await session.BeginStepAsync(PowerSequenceStep.Prepare, "Recording what is running.", cancellationToken);
        var survey = await RecordAsync(session, nodes, isOnBattery, cancellationToken);
        var untouchable = await RequireIncludedAsync(session, nodes, included, cancellationToken);
        if (await GuestStopSteps.AbortBackupsAsync(session, cancellationToken))
        {
            // An aborted backup in stop mode starts its guest again.
            survey = await RecordAsync(session, nodes, isOnBattery, cancellationToken);
        }

        var lastStage = ShutdownOrder.GetLastStage(session.Sequence.Guests);
        var guests = session
            .Sequence.Guests.Where(guest =>
                nodes.Contains(guest.Node) && !untouchable.Contains(ResourceRef.Guest(guest.Vmid))
            )
            .ToList();
        await absence.AnnounceAsync(session, cancellationToken);

        await session.BeginStepAsync(PowerSequenceStep.SuspendHa, "Suspending HA.", cancellationToken);
        await SuspendHaAsync(session, nodes, cancellationToken);
        await session.TryAsync("release the HA watchdogs", () =>
            HaPowerSteps.ReleaseWatchdogsAsync(session, cancellationToken)
        );

        await session.BeginStepAsync(PowerSequenceStep.StopGuests, "Shutting down the guests.", cancellationToken);
        var changed = guests.FindAll(guest =>
            StartAtBootSteps.NeedsChange(guest, lastStage, session.Sequence.Node is null)
        );
        await StartAtBootSteps.ChangeAsync(session, changed, cancellationToken);
        var running = survey.Guests.Where(guest => guest.WasRunning).Select(guest => guest.Vmid).ToHashSet();
        var stages = ShutdownOrder.GetStopStages(guests.Where(guest => running.Contains(guest.Vmid)));
        session.Expect(stages.SelectMany(stage => stage).Select(guest => guest.GetDisplayName()));
        foreach (var stage in stages)
        {
            // The message can need the router or the DNS server.
            if (stage.Exists(guest => ShutdownOrder.IsEssential(guest, lastStage)))
            {
                await reporter.AnnounceAsync(session, reason, cancellationToken);
            }

            await RequireIncludedAsync(session, nodes, included, cancellationToken);
            await GuestStopSteps.StopStageAsync(session, stage, cancellationToken);
        }

        await reporter.AnnounceAsync(session, reason, cancellationToken);
        if (survey.Ceph is { } ceph)
        {
            await session.BeginStepAsync(
                PowerSequenceStep.SetCephFlag,
                "Setting Ceph's noout flag.",
                cancellationToken
            );
            await session.TryAsync("set Ceph's noout flag", () =>
                CephPowerSteps.SetFlagAsync(session, ceph, cancellationToken)
            );
        }

        await RequireIncludedAsync(session, nodes, included, cancellationToken);
        await PowerOffAsync(
            session,
            [.. session.Sequence.Nodes.Where(node => nodes.Contains(node.Name))],
            cancellationToken
        );
    }

    /// <summary>Stops the run's guests, and leaves everything else as it is.</summary>
    public async Task StopEarlyAsync(PowerSession session, CancellationToken cancellationToken)
    {
        var cluster = session.Cluster;
        var vmids = GetTargetIds(session, Kind.Guest);
        await session.BeginStepAsync(PowerSequenceStep.Prepare, "Recording what is running.", cancellationToken);
        var survey = await surveyor.ReadNowAsync(
            cluster,
            TargetAssigner.GetOnlineNodes(cluster),
            isOnBattery: true,
            cancellationToken
        );
        var guests = survey
            .Guests.Where(g =>
                g is { WasRunning: true, StopsWithNode: false, ServedStorages.Count: 0 }
                && vmids.Contains(PlanText.FormatNumber(g.Vmid))
            )
            .ToList();
        await session.SaveAsync(s => SequenceMerger.Merge(s, survey with { Nodes = [], Guests = guests }));
        session.Expect(guests.Select(guest => guest.GetDisplayName()));
        await session.TryAsync("read the state of HA", () => HaPowerSteps.RecordAsync(session, cancellationToken));

        await session.BeginStepAsync(PowerSequenceStep.StopGuests, "Shutting down the guests.", cancellationToken);
        foreach (var stage in ShutdownOrder.GetStopStages(guests))
        {
            await session.RequireMayContinueAsync(cancellationToken);
            await GuestStopSteps.StopStageAsync(session, stage, cancellationToken);
        }

        var stopped = guests.Count(guest => !session.HasFailed(guest.GetDisplayName()));
        var message = $"Stopped {Plural.Format(stopped, "guest")} to save the battery.";
        await session.SaveAsync(s => s with { State = PowerSequenceState.Paused, Message = message });
        session.Run.Report(
            session.Sequence.ShutdownProblems.Count == 0
                ? Verification.Verified("the guests are stopped")
                : Verification.NotConfirmed("not every guest shut down cleanly")
        );
        await refresher.PublishAsync(cluster, session.Client);
    }

    private async Task<ShutdownSurvey> RecordAsync(
        PowerSession session,
        List<string> nodes,
        bool isOnBattery,
        CancellationToken cancellationToken
    )
    {
        var survey = await surveyor.ReadNowAsync(session.Cluster, nodes, isOnBattery, cancellationToken);
        await session.SaveAsync(s => SequenceMerger.Merge(s, survey) with { IsEarlyStop = false });
        foreach (var gap in survey.Gaps)
        {
            await session.AddProblemAsync(gap);
        }

        return survey;
    }

    /// <summary>Only the power plan continues with HA in control, because a battery does not wait.</summary>
    private static async Task SuspendHaAsync(
        PowerSession session,
        List<string> nodes,
        CancellationToken cancellationToken
    )
    {
        if (session.Sequence.IsAutomatic || !ShutdownPlanner.HasHaGuests(session.Cluster, nodes))
        {
            await session.TryAsync("suspend HA", () => HaPowerSteps.SuspendAsync(session, cancellationToken));
            return;
        }

        try
        {
            await HaPowerSteps.SuspendAsync(session, cancellationToken);
        }
        catch (Exception e) when (e is ProxmoxException or TaskFailedException)
        {
            throw new TaskFailedException(
                $"Could not suspend HA, which would move guests or fence nodes: {e.Message.TrimEnd('.')}. "
                    + "Shut down again, or click Start on the Power page to undo the shutdown."
            );
        }
    }

    private static List<string> GetTargetIds(PowerSession session, Kind kind) =>
        [.. session.Run.Targets.Select(touched => touched.State.Target).Where(t => t.Kind == kind).Select(t => t.Id)];

    private static async Task PowerOffAsync(
        PowerSession session,
        List<SequenceNode> nodes,
        CancellationToken cancellationToken
    )
    {
        await session.BeginStepAsync(PowerSequenceStep.PowerOff, "Powering off the nodes.", cancellationToken);
        var names = NameList.Format([.. nodes.Select(node => node.Name)], 8);
        await session.SaveAsync(s => s with { Message = $"Requested the power-off of {names}." });
        var unconfirmed = await NodePowerSteps.PowerOffAsync(session, nodes, cancellationToken);
        nodes.ForEach(node => session.Run.Record(TargetResult.Unknown(node.Name, "Its power-off is not confirmed.")));
        var stopsJarvis = nodes.Exists(node => node.RunsJarvis && !unconfirmed.Contains(node.Name));
        var answering = stopsJarvis ? [] : await NodePowerSteps.WaitUntilOffAsync(session, nodes, cancellationToken);
        foreach (var name in nodes.Select(node => node.Name).Except(unconfirmed))
        {
            session.Run.Record(TargetResult.Done(name));
        }

        if (stopsJarvis)
        {
            session.Run.Report(Verification.Unverifiable("Jarvis stops with its node"));
            return;
        }

        if (answering.Count > 0)
        {
            var detail =
                $"still on after {Durations.FormatMinutes(NodePowerSteps.PowerOffTimeout)}: {string.Join(", ", answering)}";
            answering.ForEach(name => session.Run.Record(TargetResult.Failed(name, "It is still on.")));
            session.Run.Report(Verification.Contradicted(detail));
            throw new TaskFailedException($"Not every node has powered off. These are {detail}.");
        }

        if (unconfirmed.Count > 0)
        {
            // Without a confirmed request, a node that is off looks the same as a lost connection.
            var silent = NameList.Format(unconfirmed, 8);
            var message = $"No response from {names}, but {silent} did not confirm the power-off and may be on.";
            session.Run.Report(Verification.NotConfirmed($"{silent} did not confirm the power-off"));
            await session.SaveAsync(s => s with { Message = message });
            return;
        }

        session.Run.Report(Verification.Verified($"no response from {names}"));
        await session.SaveAsync(s => s with { Message = $"Powered off {names}." });
    }

    /// <summary>
    /// A protected guest can start, or a guest can be given protection, after the approval. Returns the stopped
    /// protected guests that are not included, whose settings must not change either. The power plan includes all that run.
    /// </summary>
    private async Task<List<string>> RequireIncludedAsync(
        PowerSession session,
        List<string> nodes,
        IReadOnlyList<string> included,
        CancellationToken cancellationToken
    )
    {
        await session.RequireMayContinueAsync(cancellationToken);
        var excluded = await protection.ListNotIncludedAsync(session.Cluster, nodes, included, cancellationToken);
        return !session.Sequence.IsAutomatic && excluded.Find(target => target.IsRunning) is { } running
            ? throw new WrongStateException(running.Reason)
            : [.. excluded.Where(target => !target.IsRunning).Select(target => target.Id)];
    }
}
