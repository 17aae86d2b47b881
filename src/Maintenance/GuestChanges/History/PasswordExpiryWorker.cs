using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Automation.GuestChanges.History;

/// <summary>Deletes the generated passwords that nobody has viewed in time.</summary>
internal sealed class PasswordExpiryWorker(GuestChangeStore store, WorkerSupervisor supervisor)
    : PeriodicWorker(supervisor, "expiry of generated passwords")
{
    protected override TimeSpan Period => TimeSpan.FromHours(1);

    protected override Task TickAsync(CancellationToken cancellationToken) =>
        store.DeleteExpiredPasswordsAsync(cancellationToken);
}
