using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Periodically determines the outcome of runs whose completion was not observed.</summary>
internal sealed class RunReconciliationWorker(SafetyKernel kernel, WorkerSupervisor supervisor)
    : PeriodicWorker(supervisor, "outcomes of unfinished actions")
{
    protected override TimeSpan Period => TimeSpan.FromSeconds(30);

    protected override async Task TickAsync(CancellationToken cancellationToken) =>
        await kernel.ReconcileAsync(cancellationToken);
}
