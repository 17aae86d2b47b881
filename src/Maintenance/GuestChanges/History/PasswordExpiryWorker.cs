using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>Deletes the generated passwords that nobody has viewed in time.</summary>
internal sealed class PasswordExpiryWorker(GuestChangeStore store, WorkerSupervisor supervisor)
    : PeriodicWorker(supervisor, "expiry of generated passwords")
{
    protected override TimeSpan Period => TimeSpan.FromHours(1);

    protected override Task TickAsync(CancellationToken cancellationToken) =>
        store.DeleteExpiredPasswordsAsync(cancellationToken);
}
