using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Watchers;

/// <summary>
/// Announces to the watchers that Jarvis is about to stop on purpose. Every orderly shutdown is announced as a restart.
/// </summary>
internal sealed class PlannedAbsence(WatcherPresence presence, TimeProvider time, OutboundTransport transport)
    : IHostedLifecycleService
{
    private static readonly TimeSpan MaxDuration = TimeSpan.FromDays(7);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private volatile Announcement? _announcement;

    /// <summary>How long to wait for the watchers' check-ins.</summary>
    [Limit("Time for which a stopping Jarvis waits for its watchers to confirm the stop")]
    private static readonly TimeSpan ConfirmationTimeout = 2 * WatchProtocol.CheckInInterval;

    /// <summary>An announcement expires if Jarvis is still running after its duration.</summary>
    public AnnouncedAbsence? Current =>
        _announcement is { } announcement && announcement.ExpiresAt > time.GetUtcNow() ? announcement.Absence : null;

    /// <param name="reason">A short phrase for users, such as "shutdown of Homelab after a power cut".</param>
    /// <param name="duration">How long Jarvis may be silent before the watchers report it. At most seven days.</param>
    /// <param name="cluster">The key of a cluster that goes down too, or null.</param>
    /// <param name="cancellationToken">Cancels the wait, not the announcement.</param>
    /// <returns>Whether every watcher that is online has stored the announcement.</returns>
    public Task<bool> AnnounceAsync(
        string reason,
        TimeSpan duration,
        string? cluster,
        CancellationToken cancellationToken
    )
    {
        var seconds = (int)Math.Clamp(duration.TotalSeconds, 1, MaxDuration.TotalSeconds);
        return PublishAsync(new(Guid.NewGuid().ToString("N"), reason, seconds, cluster), cancellationToken);
    }

    /// <summary>Withdraws the announcement, because Jarvis stays up.</summary>
    public void Cancel() => _announcement = null;

    /// <summary>Runs while the server still answers requests.</summary>
    public async Task StoppingAsync(CancellationToken cancellationToken)
    {
        // Not canceled: an exception here would end the shutdown with an error.
        await (
            Current is { } announced
                ? PublishAsync(announced, CancellationToken.None)
                : AnnounceAsync("restart", WatchProtocol.RestartAllowance, null, CancellationToken.None)
        );
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private async Task<bool> PublishAsync(AnnouncedAbsence absence, CancellationToken cancellationToken)
    {
        _announcement = new(absence, time.GetUtcNow().AddSeconds(absence.Seconds));
        var clock = transport.TimeoutClock;
        var startedAt = clock.GetTimestamp();
        while (presence.Online.Any(contact => contact.CheckIn.AbsenceId != absence.Id))
        {
            if (clock.GetElapsedTime(startedAt) >= ConfirmationTimeout)
            {
                return false;
            }

            await Task.Delay(PollInterval, clock, cancellationToken);
        }

        return true;
    }

    private sealed record Announcement(AnnouncedAbsence Absence, DateTimeOffset ExpiresAt);
}
