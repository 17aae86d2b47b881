using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Events;
using Jarvis.Server.Notifications.Channels;
using Jarvis.Server.Notifications.Outbox;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Inputs;
using Jarvis.Server.Platform.Scheduling;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Notifications;

/// <summary>Sends scheduled notifications: reminders, the daily digest, the weekly report and the heartbeat.</summary>
internal sealed class NotificationScheduler(
    NotificationEventConsumer consumer,
    NotificationOutbox outbox,
    ChannelStore store,
    Heartbeat heartbeat,
    ReminderStore reminderStore,
    WeeklyReportMailer weeklyReport,
    EventLog events,
    EventsOptions eventOptions,
    LiveClusters clusters,
    IHealthSource health,
    SimulatedSources demo,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "reminders and reports")
{
    public static readonly TimeSpan TickInterval = TimeSpan.FromMinutes(1);
    private const int MaxListed = 20;
    private const int RetentionDays = 30;
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);
    private static readonly TimeSpan MaxDigestDelay = TimeSpan.FromHours(3);

    protected override TimeSpan Period => TickInterval;

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        var settings = await store.ReadSettingsAsync(cancellationToken);
        // A missing heartbeat raises the external alarm, so do not send one while the event log is unavailable.
        if (events.Health.Available)
        {
            await heartbeat.SendIfDueAsync(TimeSpan.FromMinutes(settings.HeartbeatMinutes), cancellationToken);
        }

        await consumer.EnqueueAsync(a => a.AddReminders(), null, cancellationToken);
        await reminderStore.PublishDueAsync(cancellationToken);
        if (settings.DigestAt is { } at)
        {
            await CreateDigestIfDueAsync(at, NotificationRouter.GetTimeZone(settings), cancellationToken);
        }

        if (time.GetUtcNow().Minute == 0)
        {
            await outbox.ApplyRetentionAsync(
                Math.Min(RetentionDays, eventOptions.KeepNamesDays) * Day,
                cancellationToken
            );
        }

        await weeklyReport.SendIfDueAsync(settings, cancellationToken);
    }

    /// <summary>Creates the daily digest, unless the event log already contains today's.</summary>
    private async Task CreateDigestIfDueAsync(TimeOnly at, TimeZoneInfo zone, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var due = QuietHours.ToInstant(
            DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(now, zone).DateTime),
            at,
            zone,
            useLaterOccurrence: false
        );
        if (now < due || now - due > MaxDigestDelay || (
                await events.ReadAsync(
                    new()
                    {
                        Type = "digest.ready",
                        From = due,
                        Limit = 1,
                    },
                    cancellationToken
                )
            ).Items.Count > 0)
        {
            return;
        }

        var opened = await ReadLastDayAsync("incident.opened");
        var resolved = await ReadLastDayAsync("incident.resolved");
        var escalated = await ReadLastDayAsync("incident.escalated");
        var open = await outbox.ListOpenThreadsAsync(MaxListed, cancellationToken);
        var findings = await events.ReadAsync(
            new()
            {
                Type = "finding.new",
                From = now - Day,
                Limit = MaxListed,
            },
            cancellationToken
        );
        var lines = new List<string>
        {
            string.Create(
                CultureInfo.InvariantCulture,
                $"Incidents in the last 24 hours: {opened.Count} opened, {resolved.Count} resolved, {escalated.Count} escalated."
            ),
        };
        // Quiet fixes are reported only here.
        if (resolved.Count > 0)
        {
            lines.Add(
                $"Resolved:\n{string.Join('\n', resolved.Take(MaxListed).Select(FormatItem))}"
                    + (resolved.Count > MaxListed ? "\n- and more" : "")
            );
        }

        if (open.Count > 0)
        {
            lines.Add($"Open and not acknowledged:\n{string.Join('\n', open.Select(n => n.ListItem))}");
        }

        if (findings.Items.Count > 0)
        {
            lines.Add($"New health check findings:\n{string.Join('\n', findings.Items.Select(FormatItem))}");
        }

        var monitored = clusters
            .All.Where(c => !c.Entry.Paused)
            .Select(c => (c.Entry, health.GetHealth(c).State))
            .ToList();
        var states = monitored.ConvertAll(c => c.State);
        // The demo is always listed, because the counts include it.
        lines.AddRange(
            monitored
                .Where(c => c.Entry.IsDemo || c.State.Level is not HealthLevel.Healthy)
                .Select(c => Notification.MarkSimulated($"{c.Entry.Name}: {c.State.Summary}", c.Entry.IsDemo))
        );
        var isSimulated =
            monitored.Count > 0 && monitored.TrueForAll(c => c.Entry.IsDemo) && open.All(n => n.Simulated);
        var summary = $"Daily digest: {GetDigestHeadline(health.CountAllProblems(), states)}";
        await events.AppendAsync(
            new()
            {
                Type = "digest.ready",
                Severity = Severity.Info,
                Source = Source.Monitor,
                Summary = summary,
                Data = JsonSerializer.SerializeToElement(
                    new DigestView(
                        string.Join("\n", lines),
                        opened.Count,
                        resolved.Count,
                        escalated.Count,
                        isSimulated
                    ),
                    NotificationsJson.Default.DigestView
                ),
            },
            cancellationToken
        );

        async Task<IReadOnlyList<EventRow>> ReadLastDayAsync(string type)
        {
            List<EventRow> rows = [];
            long? before = null;
            do
            {
                var query = new EventQuery
                {
                    Type = type,
                    From = now - Day,
                    Before = before,
                    Limit = EventQuery.MaxLimit,
                };
                var page = await events.ReadAsync(query, cancellationToken);
                rows.AddRange(page.Items);
                before = page.Next;
            } while (before is not null);

            return rows;
        }
    }

    private string FormatItem(EventRow row)
    {
        var cluster = row.Event.Cluster is { } key ? clusters.Find(key)?.Entry.Name : null;
        return Notification.FormatListItem(
            Notification.MarkSimulated(row.Event.Summary, demo.IsSimulated(row.Event)),
            cluster
        );
    }

    /// <param name="count">The number of open problems.</param>
    /// <param name="states">The health of every cluster.</param>
    internal static string GetDigestHeadline(int count, IReadOnlyList<HealthState> states)
    {
        if (count > 0)
        {
            return $"{count} {(count == 1 ? "problem needs" : "problems need")} attention";
        }

        if (states.Count == 0)
        {
            return "no cluster is monitored";
        }

        return states.All(state => state.Level is HealthLevel.Healthy) ? "all is well" : "health is unknown";
    }
}

/// <summary>The text of the daily digest and its incident counts.</summary>
internal sealed record DigestView(string Text, int Opened, int Resolved, int Escalated, bool Simulated = false);

/// <summary>
/// Calls an external URL every few minutes. The service behind it raises an alarm when the calls stop.
/// </summary>
internal sealed class Heartbeat(ChannelHttpClient http, ChannelSecrets secrets, TimeProvider time)
{
    public const string SecretName = "heartbeat";
    private long? _lastSentAt;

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
