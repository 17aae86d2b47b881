using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Notifications.Channels;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Notifications.Outbox;

/// <summary>
/// Compares a notification with the earlier ones in its thread and queues it in the outbox. Each thread has one
/// message, which is updated while it is pending and, if the channel supports it, after it was sent.
/// </summary>
internal sealed class NotificationAggregator(
    SqliteConnection connection,
    IReadOnlyList<KeyValuePair<long, MessageUpdateMode>> channels,
    Func<Notification, IReadOnlyList<string>> getTags,
    DateTimeOffset now
)
{
    private static readonly TimeSpan NoReminderInterval = TimeSpan.FromDays(3650);

    /// <summary>How long a message that cannot be edited may wait for the result of a running fix.</summary>
    private static readonly TimeSpan MaxHold = TimeSpan.FromMinutes(5);
    private readonly NotificationSettings _settings = ChannelStore.ReadSettings(connection);

    /// <summary>The new or more severe notifications, which voice clients speak immediately or not at all.</summary>
    public List<Notification> ToSpeak { get; } = [];

    private TimeSpan ReminderInterval =>
        _settings.ReminderHours > 0 ? TimeSpan.FromHours(_settings.ReminderHours) : NoReminderInterval;

    public void Add(Notification notification)
    {
        var previous = FindThread(notification.Thread);
        // An incident's notifications replace those of its alert.
        if (previous is { Incident: true } && !notification.Incident)
        {
            return;
        }

        var isFirst = previous is null or { Over: true };
        if (isFirst && notification.Over && previous is not null)
        {
            return;
        }

        if (notification.Over && previous?.Severity > notification.Severity)
        {
            notification = notification with { Severity = previous.Severity };
        }

        var isSilenced = notification.SilencedUntil > now;
        var shouldAlert =
            !isSilenced
            && !notification.Over
            && (
                isFirst
                || notification.Urgent
                || notification.Severity > previous!.Severity
                || previous.SilencedUntil > now
            );
        // Backdate a silenced thread, so that its reminder is due when the silence ends.
        SaveThread(
            notification,
            isSilenced ? notification.SilencedUntil - ReminderInterval
                : shouldAlert || isFirst ? now
                : null
        );
        if (!isSilenced)
        {
            Enqueue(notification, shouldAlert);
        }

        if (
            shouldAlert
            && (isFirst || notification.Severity > previous!.Severity)
            && NotificationRouter.ShouldSpeak(_settings, notification, getTags(notification), now)
        )
        {
            ToSpeak.Add(notification);
        }
    }

    /// <summary>Queues reminders for open problems that have not been acknowledged.</summary>
    public void AddReminders()
    {
        List<Notification> due = [];
        using (
            var command = connection.Command(
                "SELECT notice FROM notification_threads WHERE open = 1 AND told_at <= $0 LIMIT 100",
                (now - ReminderInterval).ToUnixTimeMilliseconds()
            )
        )
        {
            using var row = command.ExecuteReader();
            while (row.Read())
            {
                due.Add(Deserialize(row.GetString(0)));
            }
        }

        foreach (var notification in due.Where(n => !(n.SilencedUntil > now)))
        {
            SaveThread(notification, now);
            Enqueue(notification with { Title = $"Still open: {notification.Title}" }, shouldAlert: true);
        }
    }

    /// <summary>Queues a standalone message for one channel, bypassing the routes.</summary>
    public void Enqueue(Notification notification, long channel) =>
        Insert(notification, new([channel], null), shouldAlert: true, now);

    private void Enqueue(Notification notification, bool shouldAlert)
    {
        foreach (
            var path in NotificationRouter.GetPaths(
                _settings,
                [.. channels.Select(c => c.Key)],
                notification,
                getTags(notification),
                now
            )
        )
        {
            // A message that is delayed by quiet hours states when the event occurred.
            var message = path.QuietUntil is null
                ? notification
                : notification with
                {
                    Text =
                        $"{notification.Text}\nOccurred at {TimeZoneInfo.ConvertTime(notification.At, NotificationRouter.GetTimeZone(_settings)).ToString("HH:mm", CultureInfo.InvariantCulture)}.",
                };
            var updateMode = channels.First(c => c.Key == path.Channels[0]).Value;
            var isDecided = notification is { Kind: NotificationKind.Approval, Over: true };
            if (FindPendingId(notification.Thread, path.Key) is { } pendingId)
            {
                if (isDecided)
                {
                    connection.Run(
                        "UPDATE notification_deliveries SET state = 'Dropped', ended_at = $1, said = 'Decided before "
                            + "it was sent.' WHERE id = $0",
                        pendingId,
                        now.ToUnixTimeMilliseconds()
                    );
                }
                else if (notification.Mending && updateMode is MessageUpdateMode.Immutable && _settings.GroupSeconds > 0)
                {
                    DelayPending(pendingId, notification);
                }
                else
                {
                    UpdatePending(
                        pendingId,
                        message,
                        shouldAlert,
                        path.QuietUntil
                            ?? (notification.Over || notification.Urgent ? now : now.AddSeconds(_settings.GroupSeconds))
                    );
                }
            }
            else if (shouldAlert)
            {
                // Approvals are delayed, because the requester often approves a moment later.
                var isDelayed =
                    notification.Kind is NotificationKind.Approval
                    || notification.Kind is NotificationKind.Problem or NotificationKind.Visitor
                        && updateMode is MessageUpdateMode.Immutable
                        && !notification.Urgent;
                var due = isDelayed ? now.AddSeconds(_settings.GroupSeconds) : now;
                Insert(message, path, shouldAlert, path.QuietUntil > due ? path.QuietUntil.Value : due);
            }
            else if (
                (updateMode is MessageUpdateMode.Live || notification.Over && !isDecided)
                && WasSent(notification.Thread, path.Key)
            )
            {
                Insert(message, path, shouldAlert, path.QuietUntil ?? now);
            }
        }
    }

    private void Insert(Notification notification, DeliveryPath path, bool shouldAlert, DateTimeOffset due) =>
        connection.Run(
            "INSERT INTO notification_deliveries (key, thread, way, channel, others, notice, severity, loud, state, created_at, due_at) VALUES ($0, $1, $2, $3, $4, $5, $6, $7, 'Waiting', $8, $9)",
            Guid.NewGuid().ToString("N"),
            notification.Thread,
            path.Key,
            path.Channels[0],
            string.Join(',', path.Channels.Skip(1)),
            Serialize(notification),
            (int)notification.Severity,
            shouldAlert ? 1 : 0,
            now.ToUnixTimeMilliseconds(),
            due.ToUnixTimeMilliseconds()
        );

    // A delivery that has already failed keeps its retry backoff.
    private void UpdatePending(long id, Notification notification, bool shouldAlert, DateTimeOffset due) =>
        connection.Run(
            "UPDATE notification_deliveries SET notice = $1, severity = $2, loud = max(loud, $3), due_at "
                + "= CASE WHEN attempts = 0 THEN min(due_at, $4) ELSE due_at END WHERE id = $0",
            id,
            Serialize(notification),
            (int)notification.Severity,
            shouldAlert ? 1 : 0,
            due.ToUnixTimeMilliseconds()
        );

    private void DelayPending(long id, Notification notification) =>
        connection.Run(
            "UPDATE notification_deliveries SET notice = $1, severity = $2, due_at = CASE WHEN attempts = "
                + "0 THEN max(due_at, created_at + $3) ELSE due_at END WHERE id = $0",
            id,
            Serialize(notification),
            (int)notification.Severity,
            (long)MaxHold.TotalMilliseconds
        );

    private void SaveThread(Notification notification, DateTimeOffset? notifiedAt) =>
        connection.Run(
            "INSERT INTO notification_threads VALUES ($0, $1, $2, $3) ON CONFLICT (thread) DO UPDATE SET "
                + "notice = $1, open = $2, told_at = CASE WHEN $4 THEN $3 ELSE told_at END",
            notification.Thread,
            Serialize(notification),
            notification is { Kind: NotificationKind.Problem, Over: false, Known: false } ? 1 : 0,
            (notifiedAt ?? now).ToUnixTimeMilliseconds(),
            notifiedAt is null ? 0 : 1
        );

    private Notification? FindThread(string thread)
    {
        using var command = connection.Command("SELECT notice FROM notification_threads WHERE thread = $0", thread);
        return command.ExecuteScalar() is string text ? Deserialize(text) : null;
    }

    private long? FindPendingId(string thread, string path)
    {
        using var command = connection.Command(
            "SELECT id FROM notification_deliveries WHERE thread = $0 AND state = 'Waiting' AND way = $1",
            thread,
            path
        );
        return command.ExecuteScalar() as long?;
    }

    private bool WasSent(string thread, string path)
    {
        using var command = connection.Command(
            "SELECT 1 FROM notification_deliveries WHERE thread = $0 AND state IN ('Sent', 'Sending') AND way = $1",
            thread,
            path
        );
        return command.ExecuteScalar() is not null;
    }

    private static string Serialize(Notification notification) =>
        JsonSerializer.Serialize(notification, NotificationsJson.Default.Notification);

    private static Notification Deserialize(string text) =>
        JsonSerializer.Deserialize(text, NotificationsJson.Default.Notification)!;
}
