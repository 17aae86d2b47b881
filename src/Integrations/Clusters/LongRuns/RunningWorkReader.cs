using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Answers which work is running on a guest or node. Makes no call to Proxmox.</summary>
/// <param name="getKernel">Resolved on use, so that a tool can use this class.</param>
/// <param name="runs">Supplies the stages.</param>
internal sealed class RunningWorkReader(Func<SafetyKernel> getKernel, LongRunTracker runs)
{
    /// <exception cref="StoreUnavailableException">The gate's store cannot be read.</exception>
    public RunningWork Read(LiveCluster cluster)
    {
        var actions = getKernel()
            .Invoker.ListRunning()
            // A job's current step says more than the job.
            .OrderBy(call => call.IsJob)
            .Select(call => new RunningAction(
                call.AuditId,
                call.Tool,
                call.IsJob ? call.Reserved : call.Targets,
                FindStage(call.AuditId)
            )
            {
                IsJob = call.IsJob,
            });
        return new(cluster.Unfiltered.View, [.. actions]);
    }

    /// <summary>A run can contain another, as a guest update contains a restore test. The inner one is further along.</summary>
    private string? FindStage(string auditId) =>
        runs.All.LastOrDefault(run => run.AuditId == auditId && run.Stage is not null)?.Stage;
}
