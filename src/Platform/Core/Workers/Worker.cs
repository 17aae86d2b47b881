using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>
/// A background service that is restarted after an exception, instead of stopping the server. Register it with
/// <see cref="WorkerSetup.AddWorker"/>. It runs without a restriction, so enter a user's <see cref="AmbientScope"/> to
/// act for that user.
/// </summary>
/// <param name="supervisor">Applies the error policy.</param>
/// <param name="job">What the worker does, for users: "schedules".</param>
internal abstract class Worker(WorkerSupervisor supervisor, string job) : BackgroundService
{
    internal static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(2);

    protected WorkerSupervisor Supervisor => supervisor;

    protected string Job => job;

    /// <summary>Whether the worker runs the requests of users, which are not <see cref="BackgroundWork"/>.</summary>
    protected virtual bool ActsForUsers => false;

    /// <summary>Runs until the server stops, or returns when there is nothing left to do.</summary>
    protected abstract Task WorkAsync(CancellationToken stoppingToken);

    /// <summary>Runs a step whose failure must not end <see cref="WorkAsync"/>. Returns whether it succeeded.</summary>
    protected Task<bool> RunStepAsync(Func<CancellationToken, Task> step, CancellationToken stoppingToken) =>
        supervisor.RunAsync(job, step, stoppingToken);

    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var unscoped = AmbientScope.Enter(null);
        if (!ActsForUsers)
        {
            BackgroundWork.Enter();
        }

        do
        {
            try
            {
                await WorkAsync(stoppingToken);
                return;
            }
            catch (Exception) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception exception)
            {
                var delay = Task.Delay(RestartDelay, supervisor.Clock, stoppingToken);
                supervisor.ReportRestart(job, exception);
                await delay.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        } while (!stoppingToken.IsCancellationRequested);
    }
}
