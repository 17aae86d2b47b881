using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

/// <summary>Sends the reminders of open problems and the heartbeat, and applies the retention of the outbox.</summary>
internal sealed class NotificationScheduler(
    NotificationEventConsumer consumer,
    NotificationOutbox outbox,
    ChannelStore store,
    Heartbeat heartbeat,
    EventLog events,
    EventsOptions eventOptions,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "reminders and heartbeat")
{
    public static readonly TimeSpan TickInterval = TimeSpan.FromMinutes(1);
    private const int RetentionDays = 30;
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    private readonly ClockJumpDetector _clock = new(time);

    protected override TimeSpan Period => TickInterval;

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        var settings = await store.ReadSettingsAsync(cancellationToken);
        // A missing heartbeat raises the external alarm, so do not send one while the event log is unavailable.
        if (events.Health.Available)
        {
            await heartbeat.SendIfDueAsync(TimeSpan.FromMinutes(settings.HeartbeatMinutes), cancellationToken);
        }

        // A wrong date would send every reminder and delete the history.
        if (!_clock.CheckSettled())
        {
            return;
        }

        await consumer.EnqueueAsync(a => a.AddReminders(), null, cancellationToken);
        if (time.GetUtcNow().Minute == 0)
        {
            await outbox.ApplyRetentionAsync(
                Math.Min(RetentionDays, eventOptions.KeepNamesDays) * Day,
                cancellationToken
            );
        }
    }
}

/// <summary>The text of the daily digest and its incident counts.</summary>
internal sealed record DigestView(string Text, int Opened, int Resolved, int Escalated, bool Simulated = false);

/// <summary>
/// Calls an external URL every few minutes. The service behind it raises an alarm when the calls stop, as they
/// also do while no alert can be delivered.
/// </summary>
internal sealed class Heartbeat(
    ChannelHttpClient http,
    ChannelSecrets secrets,
    DeliveryHealth delivery,
    TimeProvider time
)
{
    public const string SecretName = "heartbeat";

    [Limit("Time for which notifications must fail to stop the dead-man's switch")]
    private static readonly TimeSpan MaxDeliveryOutage = TimeSpan.FromMinutes(15);
    private long? _lastSentAt;
    private long? _failingSince;

    /// <summary>The result of the last heartbeat, or null before the first.</summary>
    public LastDeliveryAttempt? LastAttempt { get; private set; }

    public bool IsSet => File.Exists(secrets.GetPath(SecretName));

    public void Set(string? address)
    {
        if (address is null)
        {
            secrets.Remove(SecretName);
        }
        else
        {
            secrets.Write(SecretName, address);
        }

        _lastSentAt = null;
        LastAttempt = null;
    }

    public async Task SendIfDueAsync(TimeSpan interval, CancellationToken cancellationToken)
    {
        _failingSince =
            !IsSet || await delivery.IsDeliveringAsync(cancellationToken) ? null : _failingSince ?? time.GetTimestamp();
        if (_failingSince is { } since && time.GetElapsedTime(since) >= MaxDeliveryOutage)
        {
            LastAttempt = new(
                time.GetUtcNow(),
                false,
                "Not sent, because no channel delivers alerts. Fix the channels that fail."
            );
            return;
        }

        var isDue =
            _lastSentAt is not { } last
            || TickSchedule.IsDue(time.GetElapsedTime(last), interval, NotificationScheduler.TickInterval);
        if (!isDue || !IsSet)
        {
            return;
        }

        _lastSentAt = time.GetTimestamp();
        var sentAt = time.GetUtcNow();
        try
        {
            var address = PastedText.Clean(secrets.Read(SecretName));
            using var request = new HttpRequestMessage(HttpMethod.Get, address);
            var (response, _) = await http.SendAsync(request, [address], cancellationToken);
            LastAttempt = new(sentAt, true, response);
        }
        catch (Exception e) when (e is ChannelException or IOException or UnauthorizedAccessException)
        {
            LastAttempt = new(sentAt, false, e.Message);
        }
    }
}
