using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Server;

/// <summary>Notifies of failures that would otherwise silence Jarvis: of its storage, its background jobs and its channels.</summary>
internal sealed class SelfMonitor(
    StorageHealth storage,
    DataFolder folder,
    DirectNotifier notifier,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "self-monitoring")
{
    private const string StorageSubject = "storage";

    /// <summary>A store that reopens at once needs no message.</summary>
    private static readonly TimeSpan StorageDelay = TimeSpan.FromSeconds(10);

    /// <summary>Jobs and deliveries are retried, and most failures are over by then.</summary>
    [Limit("Time for which a background job or a channel must fail before you are notified")]
    private static readonly TimeSpan RetryTime = TimeSpan.FromMinutes(15);

    /// <summary>How long a problem must be gone, so that one that comes and goes is reported once.</summary>
    private static readonly TimeSpan RecoveryTime = TimeSpan.FromMinutes(1);

    private readonly Dictionary<string, Sighting> _sightings = new(StringComparer.Ordinal);

    protected override TimeSpan Period => TimeSpan.FromSeconds(15);

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        await notifier.RefreshAsync(cancellationToken);
        CheckStorage();
        // Most jobs fail without storage, which has its own message.
        if (!_sightings.ContainsKey(StorageSubject) && Supervisor.FailingJobs is { Count: > 0 } jobs)
        {
            var text = $"Failing: {string.Join(", ", jobs)}. The server log has the cause.";
            Record("jobs", Severity.Warning, "A background job of Jarvis keeps failing.", text, RetryTime);
        }

        CheckChannels();
        foreach (var (subject, sighting) in _sightings.ToList())
        {
            if (Clock.GetElapsedTime(sighting.LastSeenAt) >= RecoveryTime)
            {
                _sightings.Remove(subject);
            }
        }

        await notifier.UpdateAsync(
            [.. _sightings.Values.Where(sighting => sighting.IsDue).Select(sighting => sighting.Problem)],
            cancellationToken
        );
    }

    private void CheckStorage()
    {
        var health = storage.Check();
        var hasFailed = health.Status is not HealthStatus.Healthy;
        // Some writes succeed on a full disk, which is no recovery.
        if ((hasFailed || _sightings.ContainsKey(StorageSubject)) && folder.IsDiskFull())
        {
            var text = $"Jarvis cannot send alerts or make changes. Free up space for {folder.Path}.";
            Record(StorageSubject, Severity.Critical, "The data disk of Jarvis is full.", text, TimeSpan.Zero);
        }
        else if (hasFailed)
        {
            var text = $"Alerts and changes may be suspended. {health.Description}";
            Record(StorageSubject, Severity.Critical, "Jarvis cannot use its databases.", text, StorageDelay);
        }
    }

    private void CheckChannels()
    {
        foreach (var channel in notifier.Channels)
        {
            if (channel.LastAttempt is not { Accepted: false } attempt)
            {
                continue;
            }

            // One failed attempt stays the last one until the next message, so a later attempt must have failed too.
            var subject = $"channel {channel.Id}";
            var isLasting = attempt.At - _sightings.GetValueOrDefault(subject)?.Problem.At >= RetryTime;
            Record(
                subject,
                Severity.Warning,
                $"Notifications via {channel.Name} are failing.",
                "Check the channel under Settings → Notifications.",
                isLasting ? TimeSpan.Zero : TimeSpan.MaxValue
            );
        }
    }

    /// <summary>Notes that a problem exists now. It is due once it has existed for <paramref name="delay"/>.</summary>
    private void Record(string subject, Severity severity, string title, string text, TimeSpan delay)
    {
        var now = Clock.GetTimestamp();
        var earlier = _sightings.GetValueOrDefault(subject);
        var firstSeenAt = earlier?.FirstSeenAt ?? now;
        var problem = new Notification
        {
            Thread = subject,
            Kind = NotificationKind.Problem,
            Severity = severity,
            Title = title,
            Text = text,
            At = earlier?.Problem.At ?? Clock.GetUtcNow(),
        };
        var isDue = earlier?.IsDue is true || Clock.GetElapsedTime(firstSeenAt) >= delay;
        _sightings[subject] = new(problem, firstSeenAt, now, isDue);
    }

    private sealed record Sighting(Notification Problem, long FirstSeenAt, long LastSeenAt, bool IsDue);
}
