using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Runs an approved rolling update node by node, until it finishes, fails, or is paused or stopped.</summary>
internal sealed class RollingUpdateRunner(
    LiveClusters clusters,
    RollingUpdateSteps steps,
    RollingUpdateStore store,
    LongRunTracker runs,
    RollingUpdateReporter reporter,
    CephRebootGuard ceph,
    HaMaintenanceMode haMode,
    TargetResolver resolver,
    TargetRefresher refresher,
    DemoSimulator demo,
    IHostApplicationLifetime lifetime,
    TimeProvider time
)
{
    public Task<RollingUpdate> RunAsync(
        PreparedRollingUpdate prepared,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var update = prepared.Update with { AuditIds = [.. prepared.Update.AuditIds, run.AuditId] };
        return RunAsync(update, reboot: null, prepared.ClearsNoout, run, cancellationToken);
    }

    /// <summary>Continues the same run after a reboot that has stopped Jarvis.</summary>
    public async Task<RollingUpdate> ContinueAsync(
        PendingReboot reboot,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var update = await store.FindLatestAsync(reboot.Cluster, cancellationToken);
        return update is not null && update.AuditIds[^1] == run.AuditId
            ? await RunAsync(update, reboot, clearsNoout: false, run, cancellationToken)
            : throw new OutcomeUnknownException("The progress of the rolling update is no longer stored.");
    }

    private async Task<RollingUpdate> RunAsync(
        RollingUpdate planned,
        PendingReboot? reboot,
        bool clearsNoout,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var cluster = clusters.Find(planned.Cluster)
            ?? throw new InvalidOperationException($"There is no cluster {planned.Cluster}.");
        using var longRun = runs.TryBeginExclusive(ClusterRuns.RollingUpdate, cluster.Key, run, planned.Id)
            ?? throw new WrongStateException($"A rolling update is already running in {cluster.Key}.")
            {
                Cause = CauseCode.RunInProgress,
            };
        var session = new RollingUpdateSession(cluster, run, longRun, planned, store, time);
        await session.SaveAsync(
            planned with
            {
                State = RollingUpdateState.Running,
                RequestedBy = run.Caller.Person,
                RequesterId = run.Caller.AccountId,
                Message = null,
            }
        );
        var isUpgrade = planned.Choices.Upgrade && !demo.Simulates(cluster.Key);
        run.Expect(isUpgrade ? "Updated" : "Rebooted", "node", planned.Nodes.Select(node => node.Name));
        foreach (
            var node in planned.Nodes.Where(n =>
                n.State is RollingUpdateNodeState.Done or RollingUpdateNodeState.Skipped
            )
        )
        {
            run.Record(node.ToResult());
        }

        return await RunToEndAsync(session, reboot, clearsNoout, cancellationToken);
    }

    private async Task<RollingUpdate> RunToEndAsync(
        RollingUpdateSession session,
        PendingReboot? reboot,
        bool clearsNoout,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await (
                reboot is null
                    ? RecoverCephAsync(session, clearsNoout, cancellationToken)
                    : steps.FinishRebootAsync(session, reboot, cancellationToken)
            );
            var isComplete = await UpdateNodesAsync(session, cancellationToken);
            await (
                isComplete
                    ? EndAsync(session, RollingUpdateState.Completed, DescribeCompletion(session.Update))
                    : EndAsync(session, RollingUpdateState.Paused, "The update is paused.")
            );
            if (isComplete && DescribeEnd(session.Update) is { } end)
            {
                session.Run.Conclude(Verification.Verified(end));
            }

            return session.Update;
        }
        catch (Exception e) when (lifetime.ApplicationStopping.IsCancellationRequested)
        {
            // The record stays as it is, so that the next process finds the update interrupted.
            throw new OutcomeUnknownException("The server stopped during the rolling update.", e);
        }
        catch (Exception e)
        {
            var isStopped = session.Run.Cancelled || session.Run.IsKillSwitchOn;
            await EndAsync(
                session,
                isStopped ? RollingUpdateState.Stopped : RollingUpdateState.Failed,
                DescribeFailure(session, e, isStopped)
            );
            throw e is OperationCanceledException or OutcomeUnknownException
                ? new OutcomeUnknownException(session.Update.Message!, e)
                : new TaskFailedException(session.Update.Message!);
        }
    }

    /// <summary>Completes the Ceph part of a reboot that an earlier run did not see to its end.</summary>
    private async Task RecoverCephAsync(
        RollingUpdateSession session,
        bool clearsNoout,
        CancellationToken cancellationToken
    )
    {
        var cluster = session.Cluster;
        var run = session.Run;
        var record = clearsNoout ? await reporter.FindNooutAsync(cluster, session.Update, cancellationToken) : null;
        if (record is not null)
        {
            await ceph.WaitUntilCleanAsync(cluster, record.Node, run, cancellationToken);
            cancellationToken.ThrowIfCancellationRequested();
            await ceph.ClearAbandonedNooutAsync(cluster, record);
        }
        else if (session.Update.FindCurrentNode() is { Step: RollingUpdateStep.Return } node)
        {
            await ceph.WaitUntilCleanAsync(cluster, node.Name, run, cancellationToken);
        }
    }

    /// <summary>Returns false if the update was paused.</summary>
    private async Task<bool> UpdateNodesAsync(RollingUpdateSession session, CancellationToken cancellationToken)
    {
        var cluster = session.Cluster;
        var remaining = session
            .Update.Nodes.Where(n => n.State is RollingUpdateNodeState.Pending or RollingUpdateNodeState.InProgress)
            .ToList();
        foreach (var (index, node) in remaining.Index())
        {
            foreach (var step in Enum.GetValues<RollingUpdateStep>().Where(s => node.Step is null || s >= node.Step))
            {
                cancellationToken.ThrowIfCancellationRequested();
                // The kill switch cancels the token asynchronously, and also counts as on while it cannot be read.
                if (session.Run.IsKillSwitchOn)
                {
                    throw new WrongStateException("The kill switch is on.");
                }

                if (session.LongRun.PauseReason is not null)
                {
                    const string Reason = "the update is paused";
                    var hasBegun = session.Update.FindCurrentNode() is not null;
                    session.Run.Record(
                        hasBegun ? TargetResult.PartlyDone(node.Name, Reason) : TargetResult.Skipped(node.Name, Reason)
                    );
                    return false;
                }

                session.Run.Begin(node.Name);
                var current = session.Update.FindCurrentNode() ?? node;
                await session.SaveAsync(current with { State = RollingUpdateNodeState.InProgress, Step = step });
                session.LongRun.BeginPart(
                    $"{node.Name} ({index + 1} of {remaining.Count}): {GetLabel(step)}.",
                    (double)index / remaining.Count
                );
                await refresher.PublishAsync(cluster, resolver.GetClient(cluster));
                cancellationToken.ThrowIfCancellationRequested();
                await steps.RunAsync(session, step, cancellationToken);
                // The first step skips a node that turns out to have no updates.
                if (session.Update.FindCurrentNode() is null)
                {
                    break;
                }
            }

            if (session.Update.FindCurrentNode() is { } finished)
            {
                await session.SaveAsync(finished with { State = RollingUpdateNodeState.Done });
            }

            session.Run.Record(session.Update.Nodes.Single(n => n.Name == node.Name).ToResult());
        }

        return true;
    }

    private async Task EndAsync(RollingUpdateSession session, RollingUpdateState state, string reason)
    {
        if (session.Update.FindCurrentNode() is { } node)
        {
            reason = await haMode.EndEarlyAsync(session.Cluster, node.Name, session.Run, reason);
        }

        var message = await reporter.DescribeAsync(session.Cluster, session.Update, session.Run.Redact(reason));
        try
        {
            await session.SaveAsync(session.Update with { State = state, Message = message });
        }
        catch (DbException)
        {
            // The event and the run's result still report the outcome, which a storage error must not replace.
        }

        reporter.Publish(session.Update, isNotified: session.Run.Checkpoint is not null);
    }

    private static string DescribeCompletion(RollingUpdate update)
    {
        if (update.Nodes.Where(n => n.Incomplete).Select(n => n.Name).ToList() is { Count: > 0 } names)
        {
            return $"The update is incomplete. Enable a Proxmox VE repository on {string.Join(", ", names)}, and update again.";
        }

        return update.Nodes.Any(n => n.Omitted) ? "The update is partly done." : "The update has finished.";
    }

    /// <summary>Sums up the read-backs of the steps. Null if the update has neither upgraded nor rebooted a node.</summary>
    private static string? DescribeEnd(RollingUpdate update)
    {
        var returned = update.Nodes.Sum(n => n.MigratedGuests.Count);
        (int Count, string Noun, string State)[] parts =
        [
            (update.Nodes.Count(n => n.UpgradeStarted), "node", "updated"),
            (update.Nodes.Count(n => n.RebootRequestedAt is not null), "node", "rebooted and online"),
            (returned, "migrated guest", "back"),
        ];
        var clauses = parts
            .Where(part => part.Count > 0)
            .Select(part => $"{Plural.Format(part.Count, part.Noun)} {(part.Count == 1 ? "is" : "are")} {part.State}")
            .ToList();
        return clauses.Count == 0 ? null : string.Join("; ", clauses);
    }

    private static string DescribeFailure(RollingUpdateSession session, Exception error, bool isStopped)
    {
        var place = session.Update.FindCurrentNode() is { Step: { } step } node
            ? $" on {node.Name} at \"{GetLabel(step)}\""
            : "";
        var cause =
            error is OperationCanceledException
                ? $"{session.LongRun.DescribeCancellation()} Work that had started may continue."
                : error.Message;
        return $"The update {(isStopped ? "was stopped" : "failed")}{place}. {cause}";
    }

    private static string GetLabel(RollingUpdateStep step) =>
        step switch
        {
            RollingUpdateStep.Check => "Check quorum, Ceph and packages",
            RollingUpdateStep.Drain => "Migrate guests away",
            RollingUpdateStep.Upgrade => "Update packages",
            RollingUpdateStep.Reboot => "Reboot",
            _ => "Bring guests back",
        };
}
