using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Integrations.Notifications;

internal sealed record ThreadRow(string NotificationJson, DateTimeOffset NotifiedAt);

/// <summary>The SQL of the latest notification of each thread.</summary>
internal static class ThreadTable
{
    public static ThreadRow? Find(SqliteConnection connection, string thread) =>
        connection.QueryFirstOrDefault<ThreadRow>(
            "SELECT notice AS notification_json, told_at AS notified_at FROM notification_threads WHERE thread = @thread",
            new { thread }
        );

    /// <summary>Returns the least recently notified first.</summary>
    public static List<Notification> ListOpen(SqliteConnection connection, int limit) =>
        Parse(
            connection.Query<string>(
                "SELECT notice FROM notification_threads WHERE open ORDER BY told_at LIMIT @limit",
                new { limit }
            )
        );

    public static List<Notification> ListOpenNotifiedAfter(SqliteConnection connection, DateTimeOffset time) =>
        Parse(
            connection.Query<string>(
                "SELECT notice FROM notification_threads WHERE open AND told_at > @time",
                new { time }
            )
        );

    public static List<Notification> ListOpenNotifiedUntil(
        SqliteConnection connection,
        DateTimeOffset time,
        int limit
    ) =>
        Parse(
            connection.Query<string>(
                "SELECT notice FROM notification_threads WHERE open AND told_at <= @time ORDER BY thread LIMIT @limit",
                new { time, limit }
            )
        );

    /// <summary>Without <paramref name="notifiedAt"/>, a thread keeps its time, and a new one gets the current time.</summary>
    public static void Save(
        SqliteConnection connection,
        Notification notification,
        DateTimeOffset? notifiedAt,
        DateTimeOffset now
    )
    {
        var isOpen = notification is { Kind: NotificationKind.Problem, IsResolved: false, NeedsNoReminder: false };
        connection.Execute(
            """
            INSERT INTO notification_threads (thread, notice, open, told_at)
            VALUES (@Thread, @json, @isOpen, coalesce(@notifiedAt, @now))
            ON CONFLICT (thread) DO UPDATE SET notice = @json, open = @isOpen, told_at = coalesce(@notifiedAt, told_at)
            """,
            new
            {
                notification.Thread,
                json = notification.ToJson(),
                isOpen,
                notifiedAt,
                now,
            }
        );
    }

    public static void Delete(SqliteConnection connection, string thread) =>
        connection.Execute("DELETE FROM notification_threads WHERE thread = @thread", new { thread });

    public static void DeleteClosed(SqliteConnection connection, DateTimeOffset cutoff) =>
        connection.Execute("DELETE FROM notification_threads WHERE told_at < @cutoff AND NOT open", new { cutoff });

    private static List<Notification> Parse(IEnumerable<string> rows) => [.. rows.Select(Notification.FromJson)];
}
