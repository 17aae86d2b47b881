using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Server.Events;
using Jarvis.Server.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Notifications;

/// <summary>Where a message is: only <c>Sent</c> has the other side's word for it.</summary>
[JsonConverter(typeof(CamelCase<DeliveryState>))]
public enum DeliveryState
{
    Waiting,
    Sending,
    Sent,
    Failed,
    Dropped,
}

/// <summary>A notice on its way to one of several channels, the present one first.</summary>
internal sealed record Delivery(
    long Id,
    string Key,
    string Thread,
    long Channel,
    IReadOnlyList<long> Others,
    Notice Notice,
    bool Loud,
    int Attempts,
    bool Again,
    DateTimeOffset CreatedAt,
    DateTimeOffset DueAt,
    string? Before
);

/// <summary>A delivery as people see it.</summary>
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

/// <summary>What is to be sent and what became of it. A message leaves it only when the other side has said so, or after a day.</summary>
internal sealed class Outbox(AppDb db, TimeProvider time) : IDisposable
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

    private const int MostWaiting = 1_000;
    private const int MostKept = 5_000;
    private static readonly TimeSpan GiveUp = TimeSpan.FromDays(1);
    private static readonly TimeSpan LongestPause = TimeSpan.FromHours(1);
    private static readonly TimeSpan[] Pauses =
    [
        .. new[] { 10, 30, 60, 120, 300 }.Select(s => TimeSpan.FromSeconds(s)),
    ];
    private readonly SemaphoreSlim _changed = new(0, 1);

    private long Now => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>The last event that was looked at; null before the first start.</summary>
    public Task<long?> CursorAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
            {
                using var command = connection.Command("SELECT event FROM notification_cursor");
                return command.ExecuteScalar() as long?;
            },
            cancellationToken
        );

    /// <summary>Puts down what is to be told and up to where the log was read, both or neither.</summary>
    public async Task WriteAsync(Action<SqliteConnection>? tell, long? cursor, CancellationToken cancellationToken)
    {
        await db.WriteAsync(
            connection =>
            {
                tell?.Invoke(connection);
                if (cursor is { } read)
                {
                    connection.Run(
                        "INSERT INTO notification_cursor VALUES (1, $0) ON CONFLICT (id) DO UPDATE SET event = $0",
                        read
                    );
                }

                if (tell is null)
                {
                    return;
                }

                connection.Run(
                    """
                    UPDATE notification_deliveries SET state = 'Dropped', ended_at = $0, said = 'Too many messages waited; the oldest of the least severe were given up.' WHERE id IN (
                        SELECT id FROM (SELECT id, row_number() OVER (PARTITION BY channel ORDER BY severity DESC, id DESC) AS place FROM notification_deliveries WHERE state = 'Waiting') WHERE place > $1)
                    """,
                    Now,
                    MostWaiting
                );
            },
            cancellationToken
        );
        if (tell is not null)
        {
            Wake();
        }
    }

    /// <summary>What is due, and what will be within <paramref name="ahead"/>.</summary>
    public Task<IReadOnlyList<Delivery>> DueAsync(TimeSpan ahead, CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<Delivery>>(
            connection =>
                Read(
                    connection,
                    "state = 'Waiting' AND due_at <= $0 ORDER BY attempts, id",
                    Now + (long)ahead.TotalMilliseconds
                ),
            cancellationToken
        );

    /// <summary>How long until something is due; null when nothing waits.</summary>
    public Task<TimeSpan?> NextAsync(CancellationToken cancellationToken) =>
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

    /// <summary>Until something new is to be sent, or <paramref name="most"/> has passed.</summary>
    public async Task ChangeAsync(TimeSpan most, CancellationToken cancellationToken)
    {
        using var limit = new CancellationTokenSource(most, time);
        using var due = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, limit.Token);
        await _changed.WaitAsync(due.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Wake()
    {
        try
        {
            _changed.Release();
        }
        catch (SemaphoreFullException)
        {
            // Whoever waits has not looked yet, and will see this too.
        }
    }

    /// <summary>What was being sent when the server ended may have arrived: it is sent once more, and says so.</summary>
    /// <param name="busy">Channels on which something is under way just now.</param>
    /// <param name="cancellationToken">Ends the waiting for the database.</param>
    public Task RecoverAsync(IReadOnlyList<long> busy, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Run(
                    "UPDATE notification_deliveries SET state = 'Waiting', again = 1 WHERE state = 'Sending' AND channel NOT IN (SELECT value FROM json_each($0))",
                    $"[{string.Join(',', busy)}]"
                ),
            cancellationToken
        );

    /// <summary>Written before anything leaves. Gives those that still wait, as they are now: others may have changed or dropped some.</summary>
    public async Task<IReadOnlyList<Delivery>> BeginAsync(
        IReadOnlyList<Delivery> those,
        CancellationToken cancellationToken
    )
    {
        List<Delivery> now = [];
        await db.WriteAsync(
            connection =>
            {
                now.AddRange(those.SelectMany(one => Read(connection, "state = 'Waiting' AND id = $0", one.Id)));
                Each(
                    connection,
                    now,
                    "UPDATE notification_deliveries SET state = 'Sending', attempts = attempts + 1 WHERE id = $0"
                );
            },
            cancellationToken
        );
        return now;
    }

    public Task TakenAsync(
        IReadOnlyList<Delivery> those,
        string said,
        string? handle,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
                Each(
                    connection,
                    those,
                    "UPDATE notification_deliveries SET state = 'Sent', ended_at = $1, said = $2, handle = $3 WHERE id = $0",
                    Now,
                    said,
                    handle
                ),
            cancellationToken
        );

    /// <summary>The next channel is asked at once; when all were, it is tried again later, and later still, for a day.</summary>
    public async Task RefusedAsync(
        IReadOnlyList<Delivery> those,
        string why,
        TimeSpan? retryAfter,
        CancellationToken cancellationToken
    )
    {
        await db.WriteAsync(
            connection =>
            {
                foreach (var one in those)
                {
                    var ways = one.Others.Count + 1;
                    var attempts = one.Attempts + 1;
                    var over = time.GetUtcNow() - one.CreatedAt >= GiveUp;
                    var pause =
                        attempts % ways != 0 ? TimeSpan.Zero : Pauses[Math.Min(attempts / ways - 1, Pauses.Length - 1)];
                    if (attempts % ways == 0 && retryAfter > pause)
                    {
                        pause = retryAfter > LongestPause ? LongestPause : retryAfter.Value;
                    }

                    IReadOnlyList<long> next = [.. one.Others, one.Channel];
                    connection.Run(
                        "UPDATE notification_deliveries SET state = $1, said = $2, due_at = $3, channel = $4, others = $5, ended_at = $6 WHERE id = $0",
                        one.Id,
                        over ? "Failed" : "Waiting",
                        why,
                        Now + (long)pause.TotalMilliseconds,
                        over ? one.Channel : next[0],
                        string.Join(',', over ? one.Others : next.Skip(1)),
                        over ? Now : null
                    );
                    // An alarm that arrived after its all-clear would be believed.
                    connection.Run(
                        """
                        UPDATE notification_deliveries AS old SET state = 'Dropped', ended_at = $1, said = 'Something newer was told in its place.' WHERE id = $0 AND state = 'Waiting'
                            AND EXISTS (SELECT 1 FROM notification_deliveries AS newer WHERE newer.thread = old.thread AND newer.way = old.way AND newer.id > old.id AND newer.state IN ('Waiting', 'Sending', 'Sent'))
                        """,
                        one.Id,
                        Now
                    );
                }
            },
            cancellationToken
        );
        Wake();
    }

    /// <summary>What waits for the channel is tried at once, for it works again or was set up anew.</summary>
    public async Task HurryAsync(long channel, CancellationToken cancellationToken)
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

    /// <summary>What waited for a channel that is no more goes to those that stand in for it, if there are any.</summary>
    public Task ForgetAsync(long channel, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                connection.Run(
                    "UPDATE notification_deliveries SET state = 'Dropped', ended_at = $1, said = 'Its channel was removed.' WHERE state = 'Waiting' AND channel = $0 AND others = ''",
                    channel,
                    Now
                );
                connection.Run(
                    "UPDATE notification_deliveries SET channel = CAST(others AS INTEGER), others = ltrim(substr(others, length(CAST(CAST(others AS INTEGER) AS TEXT)) + 1), ',') WHERE state = 'Waiting' AND channel = $0",
                    channel
                );
            },
            cancellationToken
        );

    /// <summary>Removes what ended long ago.</summary>
    public Task TidyAsync(TimeSpan kept, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                var before = Now - (long)kept.TotalMilliseconds;
                connection.Run(
                    "DELETE FROM notification_deliveries WHERE ended_at < $0 OR ended_at IS NOT NULL AND id <= (SELECT max(id) FROM notification_deliveries) - $1",
                    before,
                    MostKept
                );
                connection.Run("DELETE FROM notification_threads WHERE told_at < $0 AND open = 0", before);
            },
            cancellationToken
        );

    /// <summary>The newest first.</summary>
    public Task<IReadOnlyList<DeliveryView>> ReadAsync(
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
                    var notice = JsonSerializer.Deserialize(row.GetString(1), NotificationsJson.Default.Notice)!;
                    var state = Enum.Parse<DeliveryState>(row.GetString(3));
                    page.Add(
                        new(
                            row.GetInt64(0),
                            notice.Headline,
                            notice.Path,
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

    private static List<Delivery> Read(SqliteConnection connection, string where, long value)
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
        List<Delivery> found = [];
        while (row.Read())
        {
            found.Add(
                new(
                    row.GetInt64(0),
                    row.GetString(1),
                    row.GetString(2),
                    row.GetInt64(3),
                    [.. row.GetString(4).Split(',', StringSplitOptions.RemoveEmptyEntries).Select(long.Parse)],
                    JsonSerializer.Deserialize(row.GetString(5), NotificationsJson.Default.Notice)!,
                    row.GetBoolean(6),
                    row.GetInt32(7),
                    row.GetBoolean(8),
                    DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(9)),
                    DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(10)),
                    row.IsDBNull(11) ? null : row.GetString(11)
                )
            );
        }

        return found;
    }

    private static void Each(
        SqliteConnection connection,
        IReadOnlyList<Delivery> those,
        string sql,
        params ReadOnlySpan<object?> values
    )
    {
        foreach (var one in those)
        {
            connection.Run(sql, [one.Id, .. values]);
        }
    }
}
