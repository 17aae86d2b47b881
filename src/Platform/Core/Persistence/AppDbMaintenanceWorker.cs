namespace Jarvis.Platform.Core;

internal sealed class AppDbMaintenanceWorker(AppDb db, WorkerSupervisor supervisor)
    : PeriodicWorker(supervisor, "database maintenance")
{
    protected override TimeSpan Period => TimeSpan.FromSeconds(5);

    protected override Task TickAsync(CancellationToken cancellationToken)
    {
        db.Maintain();
        return Task.CompletedTask;
    }
}
