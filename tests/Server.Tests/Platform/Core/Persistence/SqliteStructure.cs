using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>Compares the tables of databases in memory.</summary>
internal static class SqliteStructure
{
    private const string Tables = """
        (SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT GLOB 'sqlite_*' AND name NOT GLOB '__EF*'
            AND name NOT GLOB 'memory_words*' AND name <> 'schema_versions') AS t
        """;

    /// <summary>Lists the columns, collations, indexes and foreign keys of the tables.</summary>
    public const string Structure = $"""
        SELECT concat_ws(' ', t.name, c.name, c.type, c."notnull" OR c.pk > 0, c.dflt_value, 'key', c.pk)
        FROM {Tables}, pragma_table_info(t.name) AS c
        UNION ALL
        SELECT concat_ws(' ', t.name, iif(i.origin = 'c', i.name, i.origin), i."unique", i.partial, c.seqno, c.name, c.coll)
        FROM {Tables}, pragma_index_list(t.name) AS i, pragma_index_xinfo(i.name) AS c WHERE c.key
        UNION ALL
        SELECT concat_ws(' ', t.name, k."from", k."table", k."to", k.on_delete)
        FROM {Tables}, pragma_foreign_key_list(t.name) AS k
        """;

    public static SqliteConnection OpenInMemory()
    {
        var connection = new SqliteConnection("Data Source=:memory:");
        connection.Open();
        return connection;
    }

    public static List<string> Query(SqliteConnection connection, string sql)
    {
        using var command = connection.Command(sql);
        using var reader = command.ExecuteReader();
        List<string> rows = [];
        while (reader.Read())
        {
            rows.Add(reader.GetString(0));
        }

        return [.. rows.Order(StringComparer.Ordinal)];
    }
}
