using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Repeats the watcher's open messages during an outage, and deletes old deliveries.</summary>
internal sealed class WatcherReminderWorker(
    TakeoverCoordinator takeover,
    WatcherMessenger messenger,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "reminders")
{
    protected override TimeSpan Period => TimeSpan.FromMinutes(5);

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        if (takeover.IsStandingIn)
        {
            await messenger.SendRemindersAsync(cancellationToken);
        }

        await messenger.ApplyRetentionAsync(cancellationToken);
    }
}
