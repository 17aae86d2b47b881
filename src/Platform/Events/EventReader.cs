using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Events;

/// <summary>Reads stored events on separate connections, so that it never blocks the writer.</summary>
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
        using var command = CreateCommand(
            connection,
            $"""
            SELECT {Columns} FROM events e LEFT JOIN event_texts t ON t.id = e.id WHERE e.id > $0 ORDER BY e.id LIMIT $1
            """,
            [id, Math.Clamp(limit, 1, EventQuery.MaxLimit)]
        );
        return ReadRows(command);
    }

    public List<EventRow> ReadAfter(long id, string type, int limit)
    {
        using var connection = file.OpenReader();
        var types = FindMatchingTypes(connection, type);
        if (types.Count == 0)
        {
            return [];
        }

        var ids = string.Join(
            " UNION ALL ",
            types.Select(
                (_, i) =>
                    $"SELECT id FROM (SELECT id FROM events WHERE type = ${i + 2} AND id > $0 ORDER BY id LIMIT $1)"
            )
        );
        using var command = CreateCommand(
            connection,
            $"""
            SELECT {Columns} FROM ({ids} ORDER BY id LIMIT $1) p JOIN events e ON e.id = p.id LEFT JOIN event_texts t ON t.id = e.id ORDER BY e.id
            """,
            [id, Math.Clamp(limit, 1, EventQuery.MaxLimit), .. types]
        );
        return ReadRows(command);
    }

    public EventPage Read(EventQuery query)
    {
        using var connection = file.OpenReader();
        var limit = Math.Clamp(query.Limit, 1, EventQuery.MaxLimit);
        var newest = ReadLastId(connection);
        var values = new List<object>();
        string AddParameter(object value)
        {
            values.Add(value);
            return $"${values.Count - 1}";
        }

        var where = new List<string>();
        if (query.Before is { } before)
        {
            where.Add($"id < {AddParameter(before)}");
        }

        if (query.After is { } after)
        {
            where.Add($"id > {AddParameter(after)}");
        }

        if (query.Source is { } source)
        {
            where.Add($"source = {AddParameter((long)source)}");
        }

        if (query.Cluster is { } cluster)
        {
            where.Add(
                query.IncludeServerEvents
                    ? $"(cluster = {AddParameter(cluster)} OR cluster IS NULL OR cluster GLOB '_*')"
                    : $"cluster = {AddParameter(cluster)}"
            );
        }

        if (query.Node is { } node)
        {
            where.Add($"node = {AddParameter(node)}");
        }

        if (query.Target is { } target)
        {
            where.Add($"target = {AddParameter(target)}");
        }

        if (query.Correlation is { } correlation)
        {
            where.Add($"correlation = {AddParameter(correlation)}");
        }

        if (query.From is { } from)
        {
            where.AddRange(BuildTimeTerms(connection, AddParameter, ">=", from));
        }

        if (query.To is { } to)
        {
            where.AddRange(BuildTimeTerms(connection, AddParameter, "<=", to));
        }

        // Filtered in SQL, so that hidden events do not shorten the page.
        if (query.Audience is { HiddenFamilies.Count: > 0 } audience)
        {
            var families = string.Join(',', audience.HiddenFamilies.Select(AddParameter));
            var isOwn = audience.User is { } user
                ? $" OR (+actor = {AddParameter(user)} AND +at >= {AddParameter(audience.UserSince.ToUnixTimeMilliseconds())})"
                : "";
            where.Add($"(substr(type, 1, instr(type || '.', '.') - 1) NOT IN ({families}){isOwn})");
        }

        // A conversion of stored data says nothing new, and would bury the recent events after an upgrade.
        if (query.Audience is not null && query.Type is null)
        {
            where.Add($"+type NOT LIKE '%{EventQuery.ConvertedSuffix}'");
        }

        // One UNION branch per value of an indexed column, each ordered by ID, so that SQLite sorts at most one page
        // per branch.
        var branches = new List<string> { "" };
        var hasIndexedFilter = query.Target is not null || query.Correlation is not null;
        if (query.Type is { } type)
        {
            var types = FindMatchingTypes(connection, type);
            if (types.Count == 0)
            {
                return new EventPage([], null, newest);
            }

            if (hasIndexedFilter || types.Count > MaxBranches)
            {
                where.Add($"+type IN ({string.Join(',', types.Select(AddParameter))})");
            }
            else
            {
                branches = [.. types.Select(t => $"type = {AddParameter(t)}")];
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

        var ids = string.Join(
            " UNION ALL ",
            branches.Select(branch =>
                $"SELECT id FROM (SELECT id FROM events {BuildWhereClause([branch, .. where])} ORDER BY id DESC LIMIT {limit + 1})"
            )
        );
        using var command = CreateCommand(
            connection,
            $"""
            SELECT {Columns} FROM ({ids} ORDER BY id DESC LIMIT {limit + 1}) p
            JOIN events e ON e.id = p.id LEFT JOIN event_texts t ON t.id = e.id ORDER BY e.id DESC
            """,
            values
        );
        var rows = ReadRows(command);
        if (query.Audience is not null)
        {
            rows = [.. rows.Select(query.Audience.Filter).OfType<EventRow>()];
        }

        return rows.Count <= limit
            ? new EventPage(rows, null, newest)
            : new EventPage(rows[..limit], rows[limit - 1].Id, newest);
    }

    private static long ReadLastId(SqliteConnection connection)
    {
        using var command = CreateCommand(connection, "SELECT coalesce(max(id), 0) FROM events", []);
        return (long)command.ExecuteScalar()!;
    }

    private static string BuildWhereClause(IEnumerable<string> terms)
    {
        var condition = string.Join(" AND ", terms.Where(term => term.Length > 0));
        return condition.Length == 0 ? "" : "WHERE " + condition;
    }

    private static List<string> BuildTimeTerms(
        SqliteConnection connection,
        Func<object, string> addParameter,
        string comparison,
        DateTimeOffset time
    )
    {
        var at = time.ToUnixTimeMilliseconds();
        List<string> terms = [$"+at {comparison} {addParameter(at)}"];

        // If the clock has never gone back, IDs are in time order, so the time bound can be converted to an ID bound.
        using var command = CreateCommand(
            connection,
            comparison == ">="
                ? "SELECT min(id) FROM (SELECT id FROM events WHERE at = (SELECT min(at) FROM events WHERE at "
                    + ">= $0)) WHERE (SELECT in_order FROM head) = 1"
                : "SELECT max(id) FROM (SELECT id FROM events WHERE at = (SELECT max(at) FROM events WHERE at "
                    + "<= $0)) WHERE (SELECT in_order FROM head) = 1",
            [at]
        );
        if (command.ExecuteScalar() is long id)
        {
            terms.Add($"id {comparison} {addParameter(id)}");
        }

        return terms;
    }

    private static List<string> FindMatchingTypes(SqliteConnection connection, string type)
    {
        using var command = CreateCommand(
            connection,
            """
            WITH RECURSIVE seen(type) AS (
                SELECT min(type) FROM events WHERE type >= $0 AND type < $0 || '/'
                UNION ALL SELECT (SELECT min(type) FROM events WHERE type > seen.type AND type < $0 || '/') FROM seen WHERE seen.type IS NOT NULL)
            SELECT type FROM seen WHERE type = $0 OR type LIKE $1 LIMIT 1000
            """,
            [type.TrimEnd('.'), type.TrimEnd('.') + ".%"]
        );
        using var reader = command.ExecuteReader();
        var types = new List<string>();
        while (reader.Read())
        {
            types.Add(reader.GetString(0));
        }

        return types;
    }

    private static List<EventRow> ReadRows(SqliteCommand command)
    {
        using var reader = command.ExecuteReader();
        var rows = new List<EventRow>();
        while (reader.Read())
        {
            var type = reader.GetString(2);
            var summary = GetNullableString(reader, 10);
            rows.Add(
                new EventRow(
                    reader.GetInt64(0),
                    DateTimeOffset.FromUnixTimeMilliseconds(reader.GetInt64(1)),
                    new NewEvent
                    {
                        Type = type,
                        Severity = (Severity)reader.GetInt32(3),
                        Source = (Source)reader.GetInt32(4),
                        Actor = GetNullableString(reader, 5),
                        Cluster = GetNullableString(reader, 6),
                        Node = GetNullableString(reader, 7),
                        Target = GetNullableString(reader, 8),
                        Correlation = GetNullableString(reader, 9),
                        Summary = summary ?? "(text deleted)",
                        Data = EventDataUpgrade.Read(type, summary, GetNullableString(reader, 11)),
                    }
                )
            );
        }

        return rows;
    }

    private static string? GetNullableString(SqliteDataReader reader, int column) =>
        reader.IsDBNull(column) ? null : reader.GetString(column);

    private static SqliteCommand CreateCommand(SqliteConnection connection, string sql, List<object> values)
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        for (var i = 0; i < values.Count; i++)
        {
            command.Parameters.AddWithValue($"${i}", values[i]);
        }

        return command;
    }
}
