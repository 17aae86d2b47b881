using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Cluster;

/// <summary>How clusters were. The whole state is kept once an hour, and the events after it tell the rest.</summary>
internal sealed partial class Past(AppDb db, EventLog events, TimeProvider clock, ILogger<Past> log)
{
    internal const string Tables = """
        CREATE TABLE cluster_snapshots (cluster TEXT NOT NULL, event INTEGER NOT NULL, at INTEGER NOT NULL, state BLOB NOT NULL, PRIMARY KEY (cluster, event)) WITHOUT ROWID;
        CREATE INDEX cluster_snapshots_at ON cluster_snapshots (cluster, at);
        """;

    private const int MostPages = 20;
    private static readonly TimeSpan Every = TimeSpan.FromHours(1);
    private readonly Dictionary<string, (string Instance, long Taken)> _taken = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();

    /// <summary>Keeps the state if it is time to, or this is the first look. To be called after the events of all changes before it were posted.</summary>
    public void Record(ClusterView view)
    {
        if (view.Header is { ObservedAt: null } or { BlindSince: not null })
        {
            return;
        }

        lock (_gate)
        {
            if (
                _taken.TryGetValue(view.Key, out var last)
                && last.Instance == view.Header.Instance
                && clock.GetElapsedTime(last.Taken) < Every
            )
            {
                return;
            }

            _taken[view.Key] = (view.Header.Instance, clock.GetTimestamp());
        }

        // Its place among the events is taken at once, on the thread that posts them.
        _ = KeepAsync(
            view,
            events.AppendAsync(
                new()
                {
                    Type = "cluster.snapshot",
                    Severity = Severity.Info,
                    Source = Source.System,
                    Cluster = view.Key,
                    Summary = $"The state of {view.Header.Name} was kept, so that it can be looked at later.",
                },
                CancellationToken.None
            )
        );
    }

    /// <summary>Null when nothing is known from before.</summary>
    /// <exception cref="EventLogUnavailableException">The events cannot be read.</exception>
    public async Task<ClusterThen?> AtAsync(LiveCluster of, DateTimeOffset at, CancellationToken cancellationToken)
    {
        var kept = await NearestAsync(of.Key, at, cancellationToken);
        var first = (
            await events.ReadAsync(
                new()
                {
                    Type = "cluster.observed",
                    Cluster = of.Key,
                    To = at,
                    Limit = 1,
                },
                cancellationToken
            )
        ).Items
            is [var look]
            ? look
            : null;
        if (first is null && kept is null)
        {
            return null;
        }

        var (from, seen, then) =
            kept is { } snapshot && snapshot.Event > (first?.Id ?? 0)
                ? (snapshot.Event, snapshot.At, snapshot.State)
                : (first!.Id, first.At, StateThen.Read(first.What.Data));
        var (guests, allGuests) = await LastAsync(of, "guest", from, at, cancellationToken);
        var (nodes, allNodes) = await LastAsync(of, "node", from, at, cancellationToken);
        var (storages, allStorages) = await LastAsync(of, "storage", from, at, cancellationToken);
        var quorum = await NewestAsync(of, "quorum", from, at, cancellationToken);
        var blind = await NewestAsync(of, "cluster.blind", from, at, cancellationToken);
        var sighted = await NewestAsync(of, "cluster.sighted", from, at, cancellationToken);

        var rows = (then?.Guests ?? new Dictionary<string, IReadOnlyList<int>>())
            .SelectMany(g =>
                g.Value.Select(vmid =>
                {
                    var words = g.Key.Split(' ', 2);
                    return new GuestThen(vmid, of.Current.Guest(vmid)?.Name, words[0], words[^1], null);
                })
            )
            .ToDictionary(g => g.Vmid);
        foreach (var (target, (row, became)) in guests)
        {
            if (!int.TryParse(target, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid))
            {
                continue;
            }

            if (became is { Status: "gone" })
            {
                rows.Remove(vmid);
            }
            else
            {
                rows[vmid] = new(
                    vmid,
                    became?.Name ?? rows.GetValueOrDefault(vmid)?.Name,
                    became?.Node ?? row.What.Node,
                    became?.Status ?? "unknown",
                    row.At
                );
            }
        }

        string[] gaps =
        [
            .. then is null
                ? (string[])["What the first look saw was not kept: only what changed since is listed."]
                : [],
            .. allGuests && allNodes && allStorages
                ? (string[])[]
                :
                [
                    "More happened since than could be read: what changed long before may be missing, or as it was at the first look.",
                ],
        ];
        return new(
            of.Key,
            at,
            seen,
            blind is not null && blind.Id > (sighted?.Id ?? 0) ? blind.At : null,
            quorum is null ? then?.Quorate : quorum.What.Type == "quorum.regained",
            Part(then?.Nodes, nodes),
            Part(then?.Storages, storages),
            rows.Values.CountBy(g => g.Status).ToDictionary(c => c.Key, c => c.Value),
            [.. rows.Values.OrderBy(g => g.Vmid)],
            0,
            gaps
        );
    }

    /// <summary>Removes what is older.</summary>
    public Task RetainAsync(DateTimeOffset from, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                Run(connection, "DELETE FROM cluster_snapshots WHERE at < $at", ("$at", from.ToUnixTimeMilliseconds())),
            cancellationToken
        );

    private async Task KeepAsync(ClusterView view, ValueTask<long> placed)
    {
        try
        {
            var place = await placed;
            var state = Zip(StateThen.Of(view));
            await db.WriteAsync(
                connection =>
                    Run(
                        connection,
                        "INSERT OR REPLACE INTO cluster_snapshots VALUES ($cluster, $event, $at, $state)",
                        ("$cluster", view.Key),
                        ("$event", place),
                        ("$at", clock.GetUtcNow().ToUnixTimeMilliseconds()),
                        ("$state", state)
                    ),
                CancellationToken.None
            );
        }
        catch (Exception e) when (e is EventLogUnavailableException or SqliteException or ObjectDisposedException)
        {
            LogNotKept(view.Key, e.Message);
            lock (_gate)
            {
                _taken.Remove(view.Key);
            }
        }
    }

    private async Task<(long Event, DateTimeOffset At, StateThen State)?> NearestAsync(
        string cluster,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await db.ReadAsync<(long, DateTimeOffset, StateThen)?>(
                connection =>
                {
                    using var command = Command(
                        connection,
                        "SELECT event, at, state FROM cluster_snapshots WHERE cluster = $cluster AND at <= $at ORDER BY at DESC LIMIT 1",
                        ("$cluster", cluster),
                        ("$at", at.ToUnixTimeMilliseconds())
                    );
                    using var row = command.ExecuteReader();
                    return row.Read()
                        ? (
                            row.GetInt64(0),
                            DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1)),
                            Unzip((byte[])row[2])
                        )
                        : null;
                },
                cancellationToken
            );
        }
        catch (SqliteException)
        {
            // The events alone tell it, too, from the first look on.
            return null;
        }
    }

    /// <summary>The last event of each target within a span; and whether all of them could be read.</summary>
    private async Task<(Dictionary<string, (EventRow Row, BecameThen? Became)> Last, bool All)> LastAsync(
        LiveCluster of,
        string kind,
        long after,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        Dictionary<string, (EventRow, BecameThen?)> last = new(StringComparer.Ordinal);
        long? before = null;
        for (var page = 0; page < MostPages; page++)
        {
            var read = await events.ReadAsync(
                new()
                {
                    Type = kind,
                    Cluster = of.Key,
                    After = after,
                    To = at,
                    Before = before,
                    Limit = EventQuery.MaxLimit,
                },
                cancellationToken
            );
            foreach (var row in read.Items)
            {
                if (row.What.Target?.Split('/', 2) is [_, var name])
                {
                    last.TryAdd(name, (row, BecameThen.Read(row.What.Data)));
                }
            }

            if (read.Next is null)
            {
                return (last, true);
            }

            before = read.Next;
        }

        return (last, false);
    }

    private async Task<EventRow?> NewestAsync(
        LiveCluster of,
        string kind,
        long after,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        (
            await events.ReadAsync(
                new()
                {
                    Type = kind,
                    Cluster = of.Key,
                    After = after,
                    To = at,
                    Limit = 1,
                },
                cancellationToken
            )
        ).Items
            is [var one]
            ? one
            : null;

    private static Dictionary<string, string> Part(
        IReadOnlyDictionary<string, string>? first,
        Dictionary<string, (EventRow Row, BecameThen? Became)> last
    )
    {
        var all = (first ?? new Dictionary<string, string>()).ToDictionary(StringComparer.Ordinal);
        foreach (var (name, (_, became)) in last)
        {
            all[name] = became?.Status ?? "unknown";
        }

        return all.OrderBy(a => a.Key, StringComparer.Ordinal).ToDictionary(a => a.Key, a => a.Value);
    }

    private static byte[] Zip(JsonElement state)
    {
        using var target = new MemoryStream();
        using (var zip = new BrotliStream(target, CompressionLevel.Optimal))
        {
            zip.Write(JsonSerializer.SerializeToUtf8Bytes(state, StateJson.Default.JsonElement));
        }

        return target.ToArray();
    }

    private static StateThen Unzip(byte[] state)
    {
        using var zip = new BrotliStream(new MemoryStream(state), CompressionMode.Decompress);
        return JsonSerializer.Deserialize(zip, StateJson.Default.StateThen)!;
    }

    private static void Run(
        SqliteConnection connection,
        string sql,
        params ReadOnlySpan<(string Name, object Value)> values
    )
    {
        using var command = Command(connection, sql, values);
        command.ExecuteNonQuery();
    }

    private static SqliteCommand Command(
        SqliteConnection connection,
        string sql,
        params ReadOnlySpan<(string Name, object Value)> values
    )
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        foreach (var (name, value) in values)
        {
            command.Parameters.AddWithValue(name, value);
        }

        return command;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The state of {Cluster} is not kept for later: {Why}")]
    private partial void LogNotKept(string cluster, string why);
}
