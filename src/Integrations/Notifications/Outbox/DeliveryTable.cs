using Dapper;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Data.Sqlite;

[module: TypeHandler(typeof(DeliveryState), typeof(EnumNameHandler<DeliveryState>))]

namespace Jarvis.Integrations.Notifications;

/// <summary>The SQL of the deliveries, and of the last event that was checked for notifications.</summary>
internal static class DeliveryTable
{
    private const string Select = """
        SELECT id, key, thread, way AS path_key, channel, others AS fallback_channels, notice AS notification_json,
            severity, loud AS should_alert, state, attempts, again AS is_possible_duplicate, created_at, due_at,
            ended_at, said AS response,
            (SELECT sent.handle FROM notification_deliveries AS sent
                WHERE sent.thread = delivery.thread AND sent.channel = delivery.channel AND sent.state = 'Sent'
                    AND sent.handle IS NOT NULL
                ORDER BY sent.id DESC LIMIT 1) AS previous_message_id
        FROM notification_deliveries AS delivery
        """;

    public static long? FindCursor(SqliteConnection connection) =>
        connection.ExecuteScalar<long?>("SELECT event FROM notification_cursor");

    public static void SaveCursor(SqliteConnection connection, long eventId) =>
        connection.Execute(
            "INSERT INTO notification_cursor (id, event) VALUES (1, @eventId) ON CONFLICT (id) DO UPDATE SET event = @eventId",
            new { eventId }
        );

    public static DeliveryRow? Find(SqliteConnection connection, long id) =>
        connection.QueryFirstOrDefault<DeliveryRow>($"{Select} WHERE id = @id", new { id });

    /// <summary>Returns the oldest waiting delivery of a thread on a path.</summary>
    public static DeliveryRow? FindWaiting(SqliteConnection connection, string thread, string pathKey) =>
        connection.QueryFirstOrDefault<DeliveryRow>(
            $"{Select} WHERE thread = @thread AND state = 'Waiting' AND way = @pathKey ORDER BY id LIMIT 1",
            new { thread, pathKey }
        );

    /// <summary>Returns the newest deliveries first.</summary>
    public static List<DeliveryRow> List(SqliteConnection connection, long? before, string? thread, int limit) =>
        connection
            .Query<DeliveryRow>(
                $"""
                {Select} WHERE (@before IS NULL OR id < @before) AND (@thread IS NULL OR thread = @thread)
                ORDER BY id DESC LIMIT @limit
                """,
                new
                {
                    before,
                    thread,
                    limit,
                }
            )
            .ToList();

    public static List<DeliveryRow> ListDue(SqliteConnection connection, DateTimeOffset until) =>
        connection
            .Query<DeliveryRow>(
                $"{Select} WHERE state = 'Waiting' AND due_at <= @until ORDER BY attempts, id",
                new { until }
            )
            .ToList();

    public static List<DeliveryRow> ListWaiting(SqliteConnection connection, long channel) =>
        connection
            .Query<DeliveryRow>($"{Select} WHERE state = 'Waiting' AND channel = @channel", new { channel })
            .ToList();

    public static DateTimeOffset? FindNextDueTime(SqliteConnection connection) =>
        ToTime(
            connection.ExecuteScalar<long?>("SELECT min(due_at) FROM notification_deliveries WHERE state = 'Waiting'")
        );

    /// <summary>Returns when the newest pending alert that has failed was queued.</summary>
    public static DateTimeOffset? FindNewestFailure(SqliteConnection connection) =>
        ToTime(
            connection.ExecuteScalar<long?>(
                """
                SELECT max(created_at) FROM notification_deliveries
                WHERE state IN ('Waiting', 'Sending') AND said IS NOT NULL AND loud AND severity > @info
                """,
                new { info = (int)Severity.Info }
            )
        );

    /// <summary>Whether a thread has a pending alert, and no channel has accepted one that was queued with it or later.</summary>
    public static bool HasUnsentAlert(SqliteConnection connection, string thread) =>
        connection.ExecuteScalar<bool>(
            """
            SELECT since IS NOT NULL AND NOT EXISTS (SELECT 1 FROM notification_deliveries
                WHERE thread = @thread AND loud AND state = 'Sent' AND created_at >= since)
            FROM (SELECT min(created_at) AS since FROM notification_deliveries
                WHERE thread = @thread AND loud AND state IN ('Waiting', 'Sending'))
            """,
            new { thread }
        );

    public static bool WasSent(SqliteConnection connection, string thread, string pathKey) =>
        connection.ExecuteScalar<bool>(
            """
            SELECT EXISTS (SELECT 1 FROM notification_deliveries
                WHERE thread = @thread AND state IN ('Sent', 'Sending') AND way = @pathKey)
            """,
            new { thread, pathKey }
        );

    /// <summary>Whether a later delivery of the same thread and path is pending or sent.</summary>
    public static bool IsSuperseded(SqliteConnection connection, DeliveryRow row) =>
        connection.ExecuteScalar<bool>(
            """
            SELECT EXISTS (SELECT 1 FROM notification_deliveries
                WHERE thread = @Thread AND way = @PathKey AND id > @Id AND state IN ('Waiting', 'Sending', 'Sent'))
            """,
            new
            {
                row.Thread,
                row.PathKey,
                row.Id,
            }
        );

    public static void Insert(
        SqliteConnection connection,
        Notification notification,
        DeliveryPath path,
        bool shouldAlert,
        DateTimeOffset now,
        DateTimeOffset dueAt
    ) =>
        connection.Execute(
            """
            INSERT INTO notification_deliveries
                (key, thread, way, channel, others, notice, severity, loud, state, created_at, due_at)
            VALUES (@key, @Thread, @pathKey, @channel, @fallbacks, @json, @severity, @shouldAlert, 'Waiting', @now, @dueAt)
            """,
            new
            {
                key = Guid.NewGuid().ToString("N"),
                notification.Thread,
                pathKey = path.Key,
                channel = path.Channels[0],
                fallbacks = string.Join(',', path.Channels.Skip(1)),
                json = notification.ToJson(),
                severity = (int)notification.Severity,
                shouldAlert,
                now,
                dueAt,
            }
        );

    /// <summary>Saves a delivery's channels, content, state and due time.</summary>
    public static void Update(SqliteConnection connection, DeliveryRow row) =>
        connection.Execute(
            """
            UPDATE notification_deliveries
            SET channel = @Channel, others = @FallbackChannels, notice = @NotificationJson, severity = @Severity,
                loud = @ShouldAlert, state = @State, due_at = @DueAt, ended_at = @EndedAt, said = @Response
            WHERE id = @Id
            """,
            row
        );

    public static void MarkSending(SqliteConnection connection, long id) =>
        connection.Execute(
            "UPDATE notification_deliveries SET state = 'Sending', attempts = attempts + 1 WHERE id = @id",
            new { id }
        );

    public static void MarkSent(
        SqliteConnection connection,
        IEnumerable<long> ids,
        string response,
        string? messageId,
        DateTimeOffset now
    ) =>
        connection.Execute(
            """
            UPDATE notification_deliveries SET state = 'Sent', ended_at = @now, said = @response, handle = @messageId
            WHERE id IN (SELECT value FROM json_each(@ids))
            """,
            new
            {
                now,
                response,
                messageId,
                ids = SqlList.From(ids),
            }
        );

    public static void RequeueInterrupted(SqliteConnection connection, IEnumerable<long> busyChannels) =>
        connection.Execute(
            """
            UPDATE notification_deliveries SET state = 'Waiting', again = 1
            WHERE state = 'Sending' AND channel NOT IN (SELECT value FROM json_each(@busy))
            """,
            new { busy = SqlList.From(busyChannels) }
        );

    /// <summary>Makes the waiting deliveries due that were queued or postponed beyond these times. Returns their number.</summary>
    public static int ReleaseStranded(
        SqliteConnection connection,
        DateTimeOffset latestCreation,
        DateTimeOffset latestRetry,
        DateTimeOffset now
    ) =>
        connection.Execute(
            """
            UPDATE notification_deliveries SET due_at = @now, created_at = @now
            WHERE state = 'Waiting' AND (created_at > @latestCreation OR (attempts > 0 AND due_at > @latestRetry))
            """,
            new
            {
                now,
                latestCreation,
                latestRetry,
            }
        );

    public static void RetryNow(SqliteConnection connection, long channel, DateTimeOffset now) =>
        connection.Execute(
            "UPDATE notification_deliveries SET due_at = @now WHERE state = 'Waiting' AND channel = @channel AND attempts > 0",
            new { now, channel }
        );

    public static void DropWaiting(SqliteConnection connection, string thread, string reason, DateTimeOffset now) =>
        connection.Execute(
            """
            UPDATE notification_deliveries SET state = 'Dropped', ended_at = @now, said = @reason
            WHERE state = 'Waiting' AND thread = @thread
            """,
            new
            {
                now,
                reason,
                thread,
            }
        );

    /// <summary>Keeps the most severe and newest waiting deliveries of each channel.</summary>
    public static void DropOverflow(
        SqliteConnection connection,
        int maxPerChannel,
        string reason,
        DateTimeOffset now
    ) =>
        connection.Execute(
            """
            UPDATE notification_deliveries SET state = 'Dropped', ended_at = @now, said = @reason
            WHERE id IN (
                SELECT id FROM (
                    SELECT id, row_number() OVER (PARTITION BY channel ORDER BY severity DESC, id DESC) AS position
                    FROM notification_deliveries WHERE state = 'Waiting')
                WHERE position > @maxPerChannel)
            """,
            new
            {
                now,
                reason,
                maxPerChannel,
            }
        );

    /// <summary>Deletes the finished deliveries that ended before the cutoff, or that are not among the latest IDs.</summary>
    public static void DeleteFinished(SqliteConnection connection, DateTimeOffset cutoff, int maxHistory) =>
        connection.Execute(
            """
            DELETE FROM notification_deliveries
            WHERE ended_at < @cutoff
                OR (ended_at IS NOT NULL AND id <= (SELECT max(id) FROM notification_deliveries) - @maxHistory)
            """,
            new { cutoff, maxHistory }
        );

    private static DateTimeOffset? ToTime(long? milliseconds) =>
        milliseconds is { } value ? DateTimeOffset.FromUnixTimeMilliseconds(value) : null;
}
