using Jarvis.Safety;

namespace Jarvis.Automation.Jobs;

/// <summary>Continues jobs and rebooting runs once the server has started, and holds them before it stops.</summary>
internal sealed class JobLifetime(SafetyKernel kernel) : IHostedLifecycleService
{
    public Task StartedAsync(CancellationToken cancellationToken)
    {
        try
        {
            kernel.Resume();
        }
        catch (StoreUnavailableException)
        {
            // The store has reported the failure, and the reconciliation of runs tries again.
        }

        return Task.CompletedTask;
    }

    public Task StoppingAsync(CancellationToken cancellationToken)
    {
        kernel.Jobs.Suspend();
        return Task.CompletedTask;
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
