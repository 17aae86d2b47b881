using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Notifications.Channels;
using Jarvis.Server.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Notifications;

/// <summary>Decides what a notice is worth beside what was told of its thread before, and puts it into the outbox: one message for one
/// thing, brought up to date while it waits and, where the channel can, afterwards.</summary>
internal sealed class Announcement(
    SqliteConnection connection,
    IReadOnlyList<KeyValuePair<long, Manner>> channels,
    Func<Notice, IReadOnlyList<string>> tagsOf,
    DateTimeOffset now
)
{
    private static readonly TimeSpan Never = TimeSpan.FromDays(3650);

    /// <summary>How long a message that stays as it is may wait for what is being mended.</summary>
    private static readonly TimeSpan LongestHold = TimeSpan.FromMinutes(5);
    private readonly NotificationSettings _settings = ChannelStore.Settings(connection);

    /// <summary>What is told for the first time, or is worse than it was: screens that speak say it now, or never.</summary>
    public List<Notice> News { get; } = [];

    private TimeSpan Patience => _settings.ReminderHours > 0 ? TimeSpan.FromHours(_settings.ReminderHours) : Never;

    public void Tell(Notice notice)
    {
        var before = Before(notice.Thread);
        // The incident says all that its alert would, and more.
        if (before is { Incident: true } && !notice.Incident)
        {
            return;
        }

        var first = before is null or { Over: true };
        if (first && notice.Over && before is not null)
        {
            return;
        }

        if (notice.Over && before?.Severity > notice.Severity)
        {
            notice = notice with { Severity = before.Severity };
        }

        var silent = notice.SilencedUntil > now;
        var loud =
            !silent
            && !notice.Over
            && (first || notice.Urgent || notice.Severity > before!.Severity || before.SilencedUntil > now);
        // What outlasts its silence is told as soon as that ends.
        Keep(
            notice,
            silent ? notice.SilencedUntil - Patience
                : loud || first ? now
                : null
        );
        if (!silent)
        {
            Send(notice, loud);
        }

        if (
            loud
            && (first || notice.Severity > before!.Severity)
            && Routing.IsAloud(_settings, notice, tagsOf(notice), now)
        )
        {
            News.Add(notice);
        }
    }

    /// <summary>Tells again of what lasts and nobody has taken on.</summary>
    public void Remind()
    {
        List<Notice> due = [];
        using (
            var command = connection.Command(
                "SELECT notice FROM notification_threads WHERE open = 1 AND told_at <= $0 LIMIT 100",
                (now - Patience).ToUnixTimeMilliseconds()
            )
        )
        {
            using var row = command.ExecuteReader();
            while (row.Read())
            {
                due.Add(Read(row.GetString(0)));
            }
        }

        foreach (var notice in due.Where(n => !(n.SilencedUntil > now)))
        {
            Keep(notice, now);
            Send(notice with { Title = $"still so: {notice.Title}" }, loud: true);
        }
    }

    /// <summary>Puts a message of its own into the outbox for one channel.</summary>
    public void Send(Notice notice, long channel) => Insert(notice, new([channel], null), loud: true, now);

    private void Send(Notice notice, bool loud)
    {
        foreach (var way in Routing.Ways(_settings, [.. channels.Select(c => c.Key)], notice, tagsOf(notice), now))
        {
            // Whoever reads it in the morning is to know when it was.
            var told = way.QuietUntil is null
                ? notice
                : notice with
                {
                    Text =
                        $"{notice.Text}\nThis was at {TimeZoneInfo.ConvertTime(notice.At, Routing.ZoneOf(_settings)).ToString("HH:mm", CultureInfo.InvariantCulture)}.",
                };
            var manner = channels.First(c => c.Key == way.Channels[0]).Value;
            var decided = notice is { Kind: NoticeKind.Approval, Over: true };
            if (Waiting(notice.Thread, way.Key) is { } waiting)
            {
                if (decided)
                {
                    connection.Run(
                        "UPDATE notification_deliveries SET state = 'Dropped', ended_at = $1, said = 'Decided before it was sent.' WHERE id = $0",
                        waiting,
                        now.ToUnixTimeMilliseconds()
                    );
                }
                else if (notice.Mending && manner is Manner.Stays && _settings.GroupSeconds > 0)
                {
                    Hold(waiting, notice);
                }
                else
                {
                    Renew(
                        waiting,
                        told,
                        loud,
                        way.QuietUntil ?? (notice.Over || notice.Urgent ? now : now.AddSeconds(_settings.GroupSeconds))
                    );
                }
            }
            else if (loud)
            {
                // An approval is often given by whoever asked for it, a moment later.
                var holds =
                    notice.Kind is NoticeKind.Approval
                    || notice.Kind is NoticeKind.Problem or NoticeKind.Visitor
                        && manner is Manner.Stays
                        && !notice.Urgent;
                var due = holds ? now.AddSeconds(_settings.GroupSeconds) : now;
                Insert(told, way, loud, way.QuietUntil > due ? way.QuietUntil.Value : due);
            }
            else if ((manner is Manner.Follows || notice.Over && !decided) && IsTold(notice.Thread, way.Key))
            {
                Insert(told, way, loud, way.QuietUntil ?? now);
            }
        }
    }

    private void Insert(Notice notice, Way way, bool loud, DateTimeOffset due) =>
        connection.Run(
            "INSERT INTO notification_deliveries (key, thread, way, channel, others, notice, severity, loud, state, created_at, due_at) VALUES ($0, $1, $2, $3, $4, $5, $6, $7, 'Waiting', $8, $9)",
            Guid.NewGuid().ToString("N"),
            notice.Thread,
            way.Key,
            way.Channels[0],
            string.Join(',', way.Channels.Skip(1)),
            Written(notice),
            (int)notice.Severity,
            loud ? 1 : 0,
            now.ToUnixTimeMilliseconds(),
            due.ToUnixTimeMilliseconds()
        );

    // What has failed already keeps the pause that its channel has earned.
    private void Renew(long id, Notice notice, bool loud, DateTimeOffset due) =>
        connection.Run(
            "UPDATE notification_deliveries SET notice = $1, severity = $2, loud = max(loud, $3), due_at = CASE WHEN attempts = 0 THEN min(due_at, $4) ELSE due_at END WHERE id = $0",
            id,
            Written(notice),
            (int)notice.Severity,
            loud ? 1 : 0,
            due.ToUnixTimeMilliseconds()
        );

    private void Hold(long id, Notice notice) =>
        connection.Run(
            "UPDATE notification_deliveries SET notice = $1, severity = $2, due_at = CASE WHEN attempts = 0 THEN max(due_at, created_at + $3) ELSE due_at END WHERE id = $0",
            id,
            Written(notice),
            (int)notice.Severity,
            (long)LongestHold.TotalMilliseconds
        );

    private void Keep(Notice notice, DateTimeOffset? told) =>
        connection.Run(
            "INSERT INTO notification_threads VALUES ($0, $1, $2, $3) ON CONFLICT (thread) DO UPDATE SET notice = $1, open = $2, told_at = CASE WHEN $4 THEN $3 ELSE told_at END",
            notice.Thread,
            Written(notice),
            notice is { Kind: NoticeKind.Problem, Over: false, Known: false } ? 1 : 0,
            (told ?? now).ToUnixTimeMilliseconds(),
            told is null ? 0 : 1
        );

    private Notice? Before(string thread)
    {
        using var command = connection.Command("SELECT notice FROM notification_threads WHERE thread = $0", thread);
        return command.ExecuteScalar() is string text ? Read(text) : null;
    }

    private long? Waiting(string thread, string way)
    {
        using var command = connection.Command(
            "SELECT id FROM notification_deliveries WHERE thread = $0 AND state = 'Waiting' AND way = $1",
            thread,
            way
        );
        return command.ExecuteScalar() as long?;
    }

    private bool IsTold(string thread, string way)
    {
        using var command = connection.Command(
            "SELECT 1 FROM notification_deliveries WHERE thread = $0 AND state IN ('Sent', 'Sending') AND way = $1",
            thread,
            way
        );
        return command.ExecuteScalar() is not null;
    }

    private static string Written(Notice notice) => JsonSerializer.Serialize(notice, NotificationsJson.Default.Notice);

    private static Notice Read(string text) => JsonSerializer.Deserialize(text, NotificationsJson.Default.Notice)!;
}
