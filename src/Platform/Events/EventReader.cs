using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Events;

/// <summary>Reads stored events on separate connections, so that it never blocks the writer.</summary>
[StrictTypes]
internal sealed class EventReader(SqliteFile file)
{
    private const int MaxBranches = 32;
    private const string Columns =
        "e.id, e.at, e.type, e.severity, e.source, e.actor, e.cluster, e.node, e.target, e.correlation, t.summary, t.data";

    /// <summary>Verifies the whole hash chain with the key in the given file.</summary>
    public VerifyResult Verify(string keyPath, CancellationToken cancellationToken)
    {
        using var connection = file.OpenReader();
        return new EventVerifier(connection).Verify(ChainKey.Load(keyPath), cancellationToken);
    }

    public List<EventRow> ReadAfter(long id, int limit)
    {
        using var connection = file.OpenReader();
        var rows = connection.Query<StoredEventRow>(
            $"""
            SELECT {Columns} FROM events e LEFT JOIN event_texts t ON t.id = e.id
            WHERE e.id > @id ORDER BY e.id LIMIT @limit
            """,
            new { id, limit = Math.Clamp(limit, 1, EventQuery.MaxLimit) }
        );
        return [.. rows.Select(ToEvent)];
    }

    public List<EventRow> ReadAfter(long id, string type, int limit)
    {
        using var connection = file.OpenReader();
        var types = FindMatchingTypes(connection, type);
        if (types.Count == 0)
        {
            return [];
        }

        var rows = connection.Query<StoredEventRow>(
            BuildPageSql(BuildTypeBranches(types), ["id > @id"], "ASC"),
            new
            {
                id,
                limit = Math.Clamp(limit, 1, EventQuery.MaxLimit),
                types = SqlList.From(types),
            }
        );
        return [.. rows.Select(ToEvent)];
    }

    public EventPage Read(EventQuery query)
    {
        using var connection = file.OpenReader();
        var limit = Math.Clamp(query.Limit, 1, EventQuery.MaxLimit);
        var newest = connection.ExecuteScalar<long>("SELECT coalesce(max(id), 0) FROM events");
        var types = query.Type is null ? [] : FindMatchingTypes(connection, query.Type);
        if (query.Type is not null && types.Count == 0)
        {
            return new EventPage([], null, newest);
        }

        var from = query.From?.ToUnixTimeMilliseconds();
        var to = query.To?.ToUnixTimeMilliseconds();
        var firstId = from is null ? null : FindFirstId(connection, from.Value);
        var lastId = to is null ? null : FindLastId(connection, to.Value);
        var clusterTerm = query.IncludeServerEvents
            ? "(cluster = @Cluster OR cluster IS NULL OR cluster GLOB '_*')"
            : "cluster = @Cluster";
        (object? Value, string Term)[] filters =
        [
            (query.Before, "id < @Before"),
            (query.After, "id > @After"),
            (query.Source, "source = @source"),
            (query.Cluster, clusterTerm),
            (query.Node, "node = @Node"),
            (query.Target, "target = @Target"),
            (query.Correlation, "correlation = @Correlation"),
            (from, "+at >= @from"),
            (firstId, "id >= @firstId"),
            (to, "+at <= @to"),
            (lastId, "id <= @lastId"),
        ];
        var where = filters.Where(filter => filter.Value is not null).Select(filter => filter.Term).ToList();

        // Filtered in SQL, so that hidden events do not shorten the page.
        if (query.Audience is { HiddenFamilies.Count: > 0 } audience)
        {
            const string families = "SELECT value FROM json_each(@hiddenFamilies)";
            var isOwn = audience.User is null ? "" : " OR (+actor = @user AND +at >= @userSince)";
            where.Add($"(substr(type, 1, instr(type || '.', '.') - 1) NOT IN ({families}){isOwn})");
        }

        // A conversion of stored data says nothing new, and would bury the recent events after an upgrade.
        if (query.Audience is not null && query.Type is null)
        {
            where.Add($"+type NOT LIKE '%{EventQuery.ConvertedSuffix}'");
        }

        var branches = new List<string> { "" };
        var hasIndexedFilter = query.Target is not null || query.Correlation is not null;
        if (query.Type is not null)
        {
            if (hasIndexedFilter || types.Count > MaxBranches)
            {
                where.Add("+type IN (SELECT value FROM json_each(@types))");
            }
            else
            {
                branches = BuildTypeBranches(types);
            }

            hasIndexedFilter = true;
        }

        if (query.MinSeverity is { } minSeverity && minSeverity > Severity.Info)
        {
            if (hasIndexedFilter)
            {
                where.Add($"+severity >= {(int)minSeverity}");
            }
            else
            {
                branches =
                [
                    .. Enum.GetValues<Severity>().Where(s => s >= minSeverity).Select(s => $"severity = {(int)s}"),
                ];
            }
        }

        var stored = connection.Query<StoredEventRow>(
            BuildPageSql(branches, where, "DESC"),
            new
            {
                query.Before,
                query.After,
                source = (long?)query.Source,
                query.Cluster,
                query.Node,
                query.Target,
                query.Correlation,
                from,
                firstId,
                to,
                lastId,
                hiddenFamilies = SqlList.From(query.Audience?.HiddenFamilies ?? []),
                user = query.Audience?.User,
                userSince = query.Audience?.UserSince.ToUnixTimeMilliseconds(),
                types = SqlList.From(types),
                limit = limit + 1,
            }
        );
        var rows = stored.Select(ToEvent).ToList();
        if (query.Audience is not null)
        {
            rows = [.. rows.Select(query.Audience.Filter).OfType<EventRow>()];
        }

        return rows.Count <= limit
            ? new EventPage(rows, null, newest)
            : new EventPage(rows[..limit], rows[limit - 1].Id, newest);
    }

    /// <summary>
    /// Uses one UNION branch per value of an indexed column, each ordered by ID, so that SQLite sorts at most one page
    /// per branch.
    /// </summary>
    private static string BuildPageSql(List<string> branches, List<string> where, string direction)
    {
        var page = $"ORDER BY id {direction} LIMIT @limit";
        var ids = string.Join(
            " UNION ALL ",
            branches.Select(branch =>
                $"SELECT id FROM (SELECT id FROM events {BuildWhereClause([branch, .. where])} {page})"
            )
        );
        return $"""
            SELECT {Columns} FROM ({ids} {page}) p
            JOIN events e ON e.id = p.id LEFT JOIN event_texts t ON t.id = e.id ORDER BY e.id {direction}
            """;
    }

    private static List<string> BuildTypeBranches(List<string> types) =>
        [.. Enumerable.Range(0, types.Count).Select(index => $"type = @types ->> {index}")];

    private static string BuildWhereClause(IEnumerable<string> terms)
    {
        var condition = string.Join(" AND ", terms.Where(term => term.Length > 0));
        return condition.Length == 0 ? "" : "WHERE " + condition;
    }

    // If the clock has never gone back, IDs are in time order, so a time bound can be converted to an ID bound.
    private static long? FindFirstId(SqliteConnection connection, long from) =>
        connection.ExecuteScalar<long?>(
            """
            SELECT min(id) FROM (SELECT id FROM events WHERE at = (SELECT min(at) FROM events WHERE at >= @from))
            WHERE (SELECT in_order FROM head) = 1
            """,
            new { from }
        );

    private static long? FindLastId(SqliteConnection connection, long to) =>
        connection.ExecuteScalar<long?>(
            """
            SELECT max(id) FROM (SELECT id FROM events WHERE at = (SELECT max(at) FROM events WHERE at <= @to))
            WHERE (SELECT in_order FROM head) = 1
            """,
            new { to }
        );

    private static List<string> FindMatchingTypes(SqliteConnection connection, string type) =>
        connection
            .Query<string>(
                """
                WITH RECURSIVE seen(type) AS (
                    SELECT min(type) FROM events WHERE type >= @prefix AND type < @prefix || '/'
                    UNION ALL SELECT (SELECT min(type) FROM events WHERE type > seen.type AND type < @prefix || '/')
                    FROM seen WHERE seen.type IS NOT NULL)
                SELECT type FROM seen WHERE type = @prefix OR type LIKE @prefix || '.%' LIMIT 1000
                """,
                new { prefix = type.TrimEnd('.') }
            )
            .ToList();

    private static EventRow ToEvent(StoredEventRow row) =>
        new(
            row.Id,
            DateTimeOffset.FromUnixTimeMilliseconds(row.At),
            new NewEvent
            {
                Type = row.Type,
                Severity = (Severity)row.Severity,
                Source = (Source)row.Source,
                Actor = row.Actor,
                Cluster = row.Cluster,
                Node = row.Node,
                Target = row.Target,
                Correlation = row.Correlation,
                Summary = row.Summary ?? "(text deleted)",
                Data = EventDataUpgrade.Read(row.Type, row.Summary, row.Data),
            }
        );

    internal sealed record StoredEventRow(
        long Id,
        long At,
        string Type,
        int Severity,
        int Source,
        string? Actor,
        string? Cluster,
        string? Node,
        string? Target,
        string? Correlation,
        string? Summary,
        string? Data
    );
}
