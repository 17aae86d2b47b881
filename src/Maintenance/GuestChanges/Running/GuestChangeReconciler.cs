using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Updates;
using Jarvis.Safety;
using ProxmoxException = Jarvis.Proxmox.ProxmoxException;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>
/// Reads the result of a change that a restart, a cancellation, the kill switch or a lost connection interrupted. It starts
/// nothing, not even a check or the restore, because the approval ended with the run.
/// </summary>
internal sealed class GuestChangeReconciler(
    GuestChangeStore store,
    LiveClusters clusters,
    TargetResolver resolver,
    GuestChangeShell shell,
    DetachedGuestRunner detached,
    Func<SafetyKernel> getKernel,
    TimeProvider time
) : IRunReconciler
{
    private const string NothingChanged = "The change was interrupted before it began. Nothing was changed.";
    private const string GuestGone = "The change was interrupted, and its guest has been deleted since.";

    /// <summary>Longer than the script and the reload command of a change and of its restore can take.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(4 * GuestChangeTools.MaxTimeoutSeconds);

    public bool Handles(string tool) => tool is GuestChangeTools.ChangeTool or GuestChangeTools.UndoTool;

    public async ValueTask<Reconciled> ReconcileAsync(UnfinishedRun run, CancellationToken cancellationToken)
    {
        if (await store.FindRunAsync(run.AuditId, cancellationToken) is not { } change)
        {
            // A guest's changes are deleted with it.
            return new(RunState.Failed, run.Targets.Any(target => IsGone(target, run.At)) ? GuestGone : NothingChanged);
        }

        if (change.State is GuestChangeState.Running)
        {
            try
            {
                change = await ReadAsync(change, cancellationToken);
            }
            catch (GuestGoneException)
            {
                change = change.Finish(GuestChangeState.Interrupted, GuestGone, time.GetUtcNow()) with
                {
                    CanUndo = false,
                };
                await store.UpdateAsync(change);
            }
        }

        var state = change.State switch
        {
            GuestChangeState.Running => RunState.Unknown,
            GuestChangeState.Verified or GuestChangeState.NotVerified => RunState.Completed,
            _ => RunState.Failed,
        };
        return new(state, change.Message);
    }

    private static string Describe(GuestChange change, DetachedStatus? status)
    {
        var isRestoring = change.Stage is GuestChangeStage.Restore;
        var result = status?.ExitCode switch
        {
            null => "Its result in the guest is unknown.",
            0 when isRestoring || change.Undoes is not null => "The earlier files were restored.",
            0 => "It was applied, but is not verified.",
            var code => GuestChangeShell.DescribeFailure(code.Value),
        };
        return UpdateText.JoinSentences(
            isRestoring
                ? "The change failed, and was interrupted while its files were being restored."
                : "The change was interrupted.",
            result,
            "Nothing is repeated."
        );
    }

    private static bool IsGone(GuestLedger ledger, int vmid, DateTimeOffset since) =>
        ledger.WasReplacedSince(vmid, since) || ledger.Find(vmid) is { IsListed: false, Last.GoneAt: not null };

    private bool IsGone(Target target, DateTimeOffset since) =>
        target.Kind is Kind.Guest
        && clusters.Find(target.Cluster) is { } cluster
        && IsGone(cluster.Ledger, int.Parse(target.Id, CultureInfo.InvariantCulture), since);

    /// <summary>Returns null if the change's guest does not run, or if it is unknown which guest has its VMID.</summary>
    /// <exception cref="GuestGoneException">The guest was deleted or replaced.</exception>
    private async Task<GuestHandle?> FindRunningGuestAsync(
        LiveCluster cluster,
        GuestChange change,
        CancellationToken cancellationToken
    )
    {
        GuestHandle? handle = null;
        try
        {
            if (cluster.Current.Guest(change.Vmid) is { Status: GuestStatus.Running } guest)
            {
                // The read also brings the ledger up to date, which has missed the time in which Jarvis was off.
                (handle, _) = await resolver.CreateHandle(cluster, guest).LocateAsync(cancellationToken);
            }
        }
        catch (ProxmoxException)
        {
            // The next reconciliation asks again.
        }

        if (IsGone(cluster.Ledger, change.Vmid, change.StartedAt))
        {
            throw new GuestGoneException(GuestGone);
        }

        return cluster.Ledger.IsEarlierRecord(change.Vmid, change.StartedAt) ? null : handle;
    }

    private async Task<GuestChange> ReadAsync(GuestChange change, CancellationToken cancellationToken)
    {
        var cluster = clusters.Find(change.Cluster);
        var guest = cluster?.Current.Guest(change.Vmid);
        var handle = cluster is null ? null : await FindRunningGuestAsync(cluster, change, cancellationToken);
        var stage = change.Stage is GuestChangeStage.Restore ? GuestChangeStage.Restore : GuestChangeStage.Apply;
        var status = handle is null
            ? null
            : await detached.TryReadAsync(
                handle,
                change.GetProcessId(stage),
                GuestOutput.WindowBytes,
                cancellationToken
            );
        var output = status is { Output.Length: > 0 }
            ? GuestOutput.Clean(status.Output, status.ExitCode is not null, getKernel().Redacted)
            : null;
        var mayBeRunning = guest is not { Status: GuestStatus.Stopped } && status is null or { IsRunning: true };
        if (mayBeRunning && time.GetUtcNow() - change.StartedAt < MaxWait)
        {
            await store.UpdateAsync(change, stage is GuestChangeStage.Apply ? output : null);
            return change;
        }

        var ended = change switch
        {
            { Stage: GuestChangeStage.Prepare } => change.Finish(
                GuestChangeState.Unchanged,
                NothingChanged,
                time.GetUtcNow()
            ),
            { Stage: GuestChangeStage.Restore } when status?.ExitCode is 0 => change.Finish(
                GuestChangeState.Restored,
                Describe(change, status),
                time.GetUtcNow()
            ),
            _ => change.Finish(GuestChangeState.Interrupted, Describe(change, status), time.GetUtcNow()),
        };
        await store.UpdateAsync(ended, stage is GuestChangeStage.Apply ? output : null);
        if (handle is not null && !mayBeRunning)
        {
            foreach (
                var id in (string[])
                    [change.GetProcessId(GuestChangeStage.Apply), change.GetProcessId(GuestChangeStage.Restore)]
            )
            {
                await shell.TryDiscardAsync(handle, id, cancellationToken);
                await detached.RemoveAsync(handle, id, cancellationToken);
            }
        }

        return ended;
    }
}
