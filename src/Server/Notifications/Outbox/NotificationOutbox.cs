using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Server.Events;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Notifications.Outbox;

/// <summary>The state of a delivery. Only <c>Sent</c> is confirmed by the receiving service.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<DeliveryState>))]
public enum DeliveryState
{
    Waiting,
    Sending,
    Sent,
    Failed,
    Dropped,
}

/// <summary>A queued notification with its current channel and its fallback channels.</summary>
internal sealed record Delivery(
    long Id,
    string Key,
    string Thread,
    long Channel,
    IReadOnlyList<long> FallbackChannels,
    Notification Notification,
    bool ShouldAlert,
    int Attempts,
    bool IsPossibleDuplicate,
    DateTimeOffset CreatedAt,
    DateTimeOffset DueAt,
    string? PreviousMessageId
);

/// <summary>A delivery as shown to users. <c>Said</c> is the service's last response.</summary>
public sealed record DeliveryView(
    long Id,
    string Title,
    string? Path,
    string? Channel,
    DeliveryState State,
    int Attempts,
    DateTimeOffset At,
    DateTimeOffset? DueAt,
    string? Said
);

/// <summary>
/// The durable queue and history of deliveries. A message is retried until the service accepts it, for up to a day.
/// </summary>
internal sealed class NotificationOutbox(AppDb db, TimeProvider time) : IDisposable
{
    internal const string Tables = """
        CREATE TABLE notification_cursor (id INTEGER PRIMARY KEY CHECK (id = 1), event INTEGER NOT NULL);
        CREATE TABLE notification_threads (thread TEXT PRIMARY KEY, notice TEXT NOT NULL, open INTEGER NOT NULL, told_at INTEGER NOT NULL) WITHOUT ROWID;
        CREATE TABLE notification_deliveries (
            id INTEGER PRIMARY KEY AUTOINCREMENT, key TEXT NOT NULL, thread TEXT NOT NULL, way TEXT NOT NULL, channel INTEGER NOT NULL, others TEXT NOT NULL, notice TEXT NOT NULL,
            severity INTEGER NOT NULL, loud INTEGER NOT NULL, state TEXT NOT NULL, attempts INTEGER NOT NULL DEFAULT 0, again INTEGER NOT NULL DEFAULT 0,
            created_at INTEGER NOT NULL, due_at INTEGER NOT NULL, ended_at INTEGER, said TEXT, handle TEXT);
        CREATE INDEX notification_deliveries_due ON notification_deliveries (state, due_at);
        CREATE INDEX notification_deliveries_thread ON notification_deliveries (thread, state);
        """;

    private const int MaxPendingPerChannel = 1_000;
    private const int MaxHistory = 5_000;
    private static readonly TimeSpan MaxRetryDuration = TimeSpan.FromDays(1);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromHours(1);
    private static readonly TimeSpan[] RetryDelays =
    [
        .. new[] { 10, 30, 60, 120, 300 }.Select(s => TimeSpan.FromSeconds(s)),
    ];
    private readonly SemaphoreSlim _changed = new(0, 1);

    private long Now => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Returns the ID of the last processed event, or null before the first start.</summary>
    public Task<long?> GetCursorAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
            {
                using var command = connection.Command("SELECT event FROM notification_cursor");
                return command.ExecuteScalar() as long?;
            },
            cancellationToken
        );

    /// <summary>Queues notifications and saves the event log cursor in one transaction.</summary>
    public async Task WriteAsync(Action<SqliteConnection>? enqueue, long? cursor, CancellationToken cancellationToken)
    {
        await db.WriteAsync(
            connection =>
            {
                enqueue?.Invoke(connection);
                if (cursor is { } eventId)
                {
                    connection.Run(
                        "INSERT INTO notification_cursor VALUES (1, $0) ON CONFLICT (id) DO UPDATE SET event = $0",
                        eventId
                    );
                }

                if (enqueue is null)
                {
                    return;
                }

                connection.Run(
                    """
                    UPDATE notification_deliveries SET state = 'Dropped', ended_at = $0, said = 'Too many messages were pending, so the oldest and least severe were dropped.' WHERE id IN (
                        SELECT id FROM (SELECT id, row_number() OVER (PARTITION BY channel ORDER BY severity DESC, id DESC) AS place FROM notification_deliveries WHERE state = 'Waiting') WHERE place > $1)
                    """,
                    Now,
                    MaxPendingPerChannel
                );
            },
            cancellationToken
        );
        if (enqueue is not null)
        {
            Wake();
        }
    }

    /// <summary>Returns the deliveries that are due now or within <paramref name="ahead"/>.</summary>
    public Task<IReadOnlyList<Delivery>> GetDueAsync(TimeSpan ahead, CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<Delivery>>(
            connection =>
                Query(
                    connection,
                    "state = 'Waiting' AND due_at <= $0 ORDER BY attempts, id",
                    Now + (long)ahead.TotalMilliseconds
                ),
            cancellationToken
        );

    /// <summary>Returns the time until the next delivery is due, or null if none is pending.</summary>
    public Task<TimeSpan?> GetTimeUntilNextAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
            {
                using var command = connection.Command(
                    "SELECT min(due_at) FROM notification_deliveries WHERE state = 'Waiting'"
                );
                return command.ExecuteScalar() is long due ? TimeSpan.FromMilliseconds(due - Now) : (TimeSpan?)null;
            },
            cancellationToken
        );

    /// <summary>Waits until the outbox changes or <paramref name="timeout"/> has elapsed.</summary>
    public async Task WaitForChangeAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var timeoutSource = new CancellationTokenSource(timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeoutSource.Token);
        await _changed.WaitAsync(linked.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Wake()
    {
        try
        {
            _changed.Release();
        }
        catch (SemaphoreFullException)
        {
            // A wake-up is already pending and covers this change too.
        }
    }

    /// <summary>
    /// Requeues deliveries that were being sent when the server stopped, and marks them as possible duplicates.
    /// </summary>
    /// <param name="busyChannels">The channels that are sending right now, which are skipped.</param>
    /// <param name="cancellationToken">Cancels waiting for the database.</param>
    public Task RecoverAsync(IReadOnlyList<long> busyChannels, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Run(
                    "UPDATE notification_deliveries SET state = 'Waiting', again = 1 WHERE state = 'Sending' AND "
                        + "channel NOT IN (SELECT value FROM json_each($0))",
                    $"[{string.Join(',', busyChannels)}]"
                ),
            cancellationToken
        );

    /// <summary>
    /// Must be called before sending. Returns the current versions of the deliveries that are still pending, because
    /// some may have been updated or dropped.
    /// </summary>
    public async Task<IReadOnlyList<Delivery>> MarkSendingAsync(
        IReadOnlyList<Delivery> deliveries,
        CancellationToken cancellationToken
    )
    {
        List<Delivery> pending = [];
        await db.WriteAsync(
            connection =>
            {
                pending.AddRange(
                    deliveries.SelectMany(delivery => Query(connection, "state = 'Waiting' AND id = $0", delivery.Id))
                );
                ExecuteForEach(
                    connection,
                    pending,
                    "UPDATE notification_deliveries SET state = 'Sending', attempts = attempts + 1 WHERE id = $0"
                );
            },
            cancellationToken
        );
        return pending;
    }

    public Task MarkSentAsync(
        IReadOnlyList<Delivery> deliveries,
        string response,
        string? messageId,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
                ExecuteForEach(
                    connection,
                    deliveries,
                    "UPDATE notification_deliveries SET state = 'Sent', ended_at = $1, said = $2, handle = $3 WHERE id = $0",
                    Now,
                    response,
                    messageId
                ),
            cancellationToken
        );

    /// <summary>
    /// Fails over to the next channel immediately. Once all channels have failed, retries with backoff for up to a day.
    /// </summary>
    public async Task RecordFailureAsync(
        IReadOnlyList<Delivery> deliveries,
        string reason,
        TimeSpan? retryAfter,
        CancellationToken cancellationToken
    )
    {
        await db.WriteAsync(
            connection =>
            {
                foreach (var delivery in deliveries)
                {
                    var channelCount = delivery.FallbackChannels.Count + 1;
                    var attempts = delivery.Attempts + 1;
                    var hasExpired = time.GetUtcNow() - delivery.CreatedAt >= MaxRetryDuration;
                    var delay =
                        attempts % channelCount != 0
                            ? TimeSpan.Zero
                            : RetryDelays[Math.Min(attempts / channelCount - 1, RetryDelays.Length - 1)];
                    if (attempts % channelCount == 0 && retryAfter > delay)
                    {
                        delay = retryAfter > MaxRetryDelay ? MaxRetryDelay : retryAfter.Value;
                    }

                    IReadOnlyList<long> next = [.. delivery.FallbackChannels, delivery.Channel];
                    connection.Run(
                        "UPDATE notification_deliveries SET state = $1, said = $2, due_at = $3, channel = $4, others "
                            + "= $5, ended_at = $6 WHERE id = $0",
                        delivery.Id,
                        hasExpired ? "Failed" : "Waiting",
                        reason,
                        Now + (long)delay.TotalMilliseconds,
                        hasExpired ? delivery.Channel : next[0],
                        string.Join(',', hasExpired ? delivery.FallbackChannels : next.Skip(1)),
                        hasExpired ? Now : null
                    );
                    // Drop a superseded message: an alert that arrives after its resolution would be misleading.
                    connection.Run(
                        """
                        UPDATE notification_deliveries AS old SET state = 'Dropped', ended_at = $1, said = 'Replaced by a newer message.' WHERE id = $0 AND state = 'Waiting'
                            AND EXISTS (SELECT 1 FROM notification_deliveries AS newer WHERE newer.thread = old.thread AND newer.way = old.way AND newer.id > old.id AND newer.state IN ('Waiting', 'Sending', 'Sent'))
                        """,
                        delivery.Id,
                        Now
                    );
                }
            },
            cancellationToken
        );
        Wake();
    }

    /// <summary>
    /// Retries the channel's failed deliveries now, after a successful test or a change of its settings.
    /// </summary>
    public async Task RetryNowAsync(long channel, CancellationToken cancellationToken)
    {
        await db.WriteAsync(
            connection =>
                connection.Run(
                    "UPDATE notification_deliveries SET due_at = $1 WHERE state = 'Waiting' AND channel = $0 AND attempts > 0",
                    channel,
                    Now
                ),
            cancellationToken
        );
        Wake();
    }

    /// <summary>
    /// Moves a removed channel's pending deliveries to their fallback channels, or drops them if there are none.
    /// </summary>
    public Task RemoveChannelAsync(long channel, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                connection.Run(
                    "UPDATE notification_deliveries SET state = 'Dropped', ended_at = $1, said = 'Its channel was "
                        + "removed.' WHERE state = 'Waiting' AND channel = $0 AND others = ''",
                    channel,
                    Now
                );
                connection.Run(
                    "UPDATE notification_deliveries SET channel = CAST(others AS INTEGER), others = "
                        + "ltrim(substr(others, length(CAST(CAST(others AS INTEGER) AS TEXT)) + 1), ',') WHERE state = "
                        + "'Waiting' AND channel = $0",
                    channel
                );
            },
            cancellationToken
        );

    /// <summary>Deletes old finished deliveries and closed threads.</summary>
    public Task ApplyRetentionAsync(TimeSpan retention, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                var cutoff = Now - (long)retention.TotalMilliseconds;
                connection.Run(
                    "DELETE FROM notification_deliveries WHERE ended_at < $0 OR ended_at IS NOT NULL AND id <= "
                        + "(SELECT max(id) FROM notification_deliveries) - $1",
                    cutoff,
                    MaxHistory
                );
                connection.Run("DELETE FROM notification_threads WHERE told_at < $0 AND open = 0", cutoff);
            },
            cancellationToken
        );

    /// <summary>Returns deliveries, newest first.</summary>
    public Task<IReadOnlyList<DeliveryView>> ListAsync(
        long? before,
        int limit,
        string? thread,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            connection =>
            {
                using var command = connection.Command(
                    """
                    SELECT d.id, notice, c.name, state, attempts, created_at, due_at, ended_at, said FROM notification_deliveries d LEFT JOIN notification_channels c ON c.id = d.channel
                    WHERE ($0 IS NULL OR d.id < $0) AND ($2 IS NULL OR thread = $2) ORDER BY d.id DESC LIMIT $1
                    """,
                    before,
                    limit,
                    thread
                );
                using var row = command.ExecuteReader();
                List<DeliveryView> page = [];
                while (row.Read())
                {
                    var notification = JsonSerializer.Deserialize(
                        row.GetString(1),
                        NotificationsJson.Default.Notification
                    )!;
                    var state = Enum.Parse<DeliveryState>(row.GetString(3));
                    page.Add(
                        new(
                            row.GetInt64(0),
                            notification.Headline,
                            notification.Path,
                            row.IsDBNull(2) ? null : row.GetString(2),
                            state,
                            row.GetInt32(4),
                            DateTimeOffset.FromUnixTimeMilliseconds(
                                row.IsDBNull(7) ? row.GetInt64(5) : row.GetInt64(7)
                            ),
                            state is DeliveryState.Waiting
                                ? DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(6))
                                : null,
                            row.IsDBNull(8) ? null : row.GetString(8)
                        )
                    );
                }

                return (IReadOnlyList<DeliveryView>)page;
            },
            cancellationToken
        );

    public void Dispose() => _changed.Dispose();

    private static List<Delivery> Query(SqliteConnection connection, string where, long value)
    {
        using var command = connection.Command(
            $"""
            SELECT id, key, thread, channel, others, notice, loud, attempts, again, created_at, due_at,
                (SELECT handle FROM notification_deliveries b WHERE b.thread = d.thread AND b.channel = d.channel AND b.state = 'Sent' AND b.handle IS NOT NULL ORDER BY id DESC LIMIT 1)
            FROM notification_deliveries d WHERE {where}
            """,
            value
        );
        using var row = command.ExecuteReader();
        List<Delivery> results = [];
        while (row.Read())
        {
            results.Add(
                new(
                    row.GetInt64(0),
                    row.GetString(1),
                    row.GetString(2),
                    row.GetInt64(3),
                    [.. row.GetString(4).Split(',', StringSplitOptions.RemoveEmptyEntries).Select(long.Parse)],
                    JsonSerializer.Deserialize(row.GetString(5), NotificationsJson.Default.Notification)!,
                    row.GetBoolean(6),
                    row.GetInt32(7),
                    row.GetBoolean(8),
                    DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(9)),
                    DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(10)),
                    row.IsDBNull(11) ? null : row.GetString(11)
                )
            );
        }

        return results;
    }

    private static void ExecuteForEach(
        SqliteConnection connection,
        IReadOnlyList<Delivery> deliveries,
        string sql,
        params ReadOnlySpan<object?> values
    )
    {
        foreach (var delivery in deliveries)
        {
            connection.Run(sql, [delivery.Id, .. values]);
        }
    }
}
