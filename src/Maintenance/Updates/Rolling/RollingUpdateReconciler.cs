using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>
/// Reports a rolling update that a restart interrupted, and asks the gate to resume it. The approval ended with the
/// run, so the gate requests a new one, for a plan that is based on the cluster's current state.
/// </summary>
internal sealed class RollingUpdateReconciler(
    SafetyKernel kernel,
    LiveClusters clusters,
    RollingUpdateStore store,
    LongRunTracker runs,
    RollingUpdateReporter reporter,
    ICallerResolver callers,
    TimeProvider time
) : IRunReconciler
{
    /// <summary>How long to wait for a rebooting node and for Ceph before leaving the update to a user.</summary>
    [Limit("Time for which an interrupted rolling update waits for its node before it asks to resume")]
    private static readonly TimeSpan ResumeTimeout = TimeSpan.FromHours(1);

    public bool Handles(string tool) => tool is RollingUpdate.StartTool or RollingUpdate.ResumeTool;

    public async ValueTask<Reconciled> ReconcileAsync(UnfinishedRun run, CancellationToken cancellationToken)
    {
        if (run.Targets is not [var target, ..] || clusters.Find(target.Cluster) is not { } cluster)
        {
            return new(RunState.Unknown, "The cluster is not being monitored.");
        }

        if (runs.IsRunning(ClusterRuns.RollingUpdate, cluster.Key))
        {
            return new(RunState.Failed, "The rolling update did not finish in this run.");
        }

        var update = await store.FindLatestAsync(cluster.Key, cancellationToken);
        if (update is null || update.AuditIds[^1] != run.AuditId)
        {
            return new(RunState.Failed, "The rolling update did not finish in this run.");
        }

        return update.State switch
        {
            RollingUpdateState.Completed when !update.Nodes.Any(n => n.Omitted || n.Incomplete) => new(
                RunState.Completed,
                update.Message ?? ""
            ),
            RollingUpdateState.Completed or RollingUpdateState.Paused => new(RunState.Failed, update.Message ?? ""),
            RollingUpdateState.Running => await MarkInterruptedAsync(cluster, run.AuditId, cancellationToken),
            RollingUpdateState.Interrupted => await RequestResumeAsync(update, cancellationToken),
            _ => new(RunState.Failed, "The rolling update did not finish."),
        };
    }

    private async Task<Reconciled> MarkInterruptedAsync(
        LiveCluster cluster,
        string auditId,
        CancellationToken cancellationToken
    )
    {
        // Holding the cluster keeps this write from overwriting the progress of a run that a user resumes right now.
        if (runs.TryBeginExclusive(ClusterRuns.RollingUpdate, cluster.Key, call: null) is not { } hold)
        {
            return new(RunState.Unknown, "Another rolling update is running.");
        }

        RollingUpdate? update;
        using (hold)
        {
            update = await store.FindLatestAsync(cluster.Key, cancellationToken);
            if (update is null || update.AuditIds[^1] != auditId)
            {
                return new(RunState.Unknown, "Another run has continued the rolling update.");
            }

            update = update with
            {
                State = RollingUpdateState.Interrupted,
                UpdatedAt = time.GetUtcNow(),
                Message = await reporter.DescribeAsync(cluster, update, "The server stopped during the update."),
            };
            await store.SaveAsync(update);
        }

        reporter.Publish(update);
        return await RequestResumeAsync(update, cancellationToken);
    }

    /// <summary>An unknown result makes the gate call again later.</summary>
    private async Task<Reconciled> RequestResumeAsync(RollingUpdate update, CancellationToken cancellationToken)
    {
        var message = update.Message ?? "";
        if (
            update.RequestedBy is null
            || await callers.ResolveByNameAsync(update.RequestedBy, cancellationToken) is not { } caller
            || (update.RequesterId is { } requesterId && requesterId != caller.AccountId)
        )
        {
            return new(RunState.Failed, message);
        }

        var arguments = Encoding.UTF8.GetBytes(new JsonObject { ["cluster"] = update.Cluster }.ToJsonString());
        var turn = new Turn("automation", "") { Reason = "A restart of Jarvis interrupted this rolling update." };
        var (verdict, _, _) = await kernel.Invoker.PreviewAsync(
            RollingUpdate.ResumeTool,
            arguments,
            caller,
            turn,
            cancellationToken
        );
        if (verdict.Code is VerdictCode.DenyState && time.GetUtcNow() - update.UpdatedAt < ResumeTimeout)
        {
            return new(RunState.Unknown, verdict.Why);
        }

        var outcome = await kernel.Invoker.InvokeAsync(
            RollingUpdate.ResumeTool,
            arguments,
            caller,
            turn,
            cancellationToken
        );
        return new(
            RunState.Failed,
            outcome is ToolOutcome.Waiting
                ? $"{message} Requested approval to resume the update."
                : $"{message} Could not request approval to resume the update: {outcome.Verdict.Why}"
        );
    }
}
