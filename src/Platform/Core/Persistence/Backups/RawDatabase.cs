using System.Data.Common;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>
/// Reads and changes a database of any release without migrating it. Every method can throw <see cref="DbException"/>.
/// </summary>
internal sealed class RawDatabase : IDisposable
{
    private readonly SqliteConnection _connection;

    private RawDatabase(SqliteConnection connection) => _connection = connection;

    public static RawDatabase OpenReadOnly(string file) => new(DatabaseInspector.Open(file, SqliteOpenMode.ReadOnly));

    public static RawDatabase OpenWritable(string file)
    {
        var connection = DatabaseInspector.Open(file, SqliteOpenMode.ReadWrite);
        connection.Run("PRAGMA foreign_keys = ON");
        return new(connection);
    }

    public bool HasTable(string table) => _connection.HasTable(table);

    public bool HasColumn(string table, string column) =>
        Query("SELECT 1 FROM pragma_table_info($0) WHERE name = $1", table, column).Any();

    /// <summary>Returns no rows if the table does not exist.</summary>
    public List<RawRow> ReadTable(string table) => HasTable(table) ? [.. Query($"SELECT * FROM \"{table}\"")] : [];

    /// <summary>Returns the columns <c>kind</c>, <c>id</c> and <c>json</c>. A database before format 6 has no documents.</summary>
    public List<RawRow> ReadDocuments(string kind) =>
        HasTable("documents") ? [.. Query("SELECT kind, id, json FROM documents WHERE kind = $0", kind)] : [];

    /// <summary>Sets a field of a row of <see cref="ReadDocuments"/>. The path looks like <c>$.plan.owner</c>.</summary>
    public void SetDocumentField(RawRow document, string path, JsonNode? value) =>
        Run(
            "UPDATE documents SET json = json_set(json, $2, json($3)) WHERE kind = $0 AND id = $1",
            document["kind"],
            document["id"],
            path,
            value?.ToJsonString() ?? "null"
        );

    public IEnumerable<RawRow> Query(string sql, params object?[] values)
    {
        using var command = _connection.Command(sql, values);
        using var reader = command.ExecuteReader();
        while (reader.Read())
        {
            yield return new(
                Enumerable
                    .Range(0, reader.FieldCount)
                    .ToDictionary(reader.GetName, i => reader.IsDBNull(i) ? null : reader.GetValue(i))
            );
        }
    }

    /// <summary>Returns the number of changed rows.</summary>
    public int Run(string sql, params object?[] values)
    {
        using var command = _connection.Command(sql, values);
        return command.ExecuteNonQuery();
    }

    /// <summary>Writes a row of another database, without the columns that this one lacks. Replaces a row with its key.</summary>
    public void Copy(string table, RawRow row)
    {
        var columns = row.Columns.Where(column => HasColumn(table, column)).ToList();
        if (columns.Count > 0)
        {
            var names = string.Join(", ", columns.Select(column => $"\"{column}\""));
            var parameters = string.Join(", ", columns.Select((_, index) => $"${index}"));
            Run(
                $"INSERT OR REPLACE INTO \"{table}\" ({names}) VALUES ({parameters})",
                columns.Select(column => row[column]).ToArray()
            );
        }
    }

    public void Dispose() => _connection.Dispose();
}

/// <summary>A row by column name. A column that its release did not have is null.</summary>
internal sealed class RawRow(IReadOnlyDictionary<string, object?> values)
{
    public IEnumerable<string> Columns => values.Keys;

    public object? this[string column] => values.GetValueOrDefault(column);

    public string GetText(string column) => this[column] as string ?? "";

    public long GetNumber(string column) => this[column] as long? ?? 0;

    /// <summary>Whether both rows have the same values in these columns.</summary>
    public bool Matches(RawRow other, params string[] columns) =>
        Array.TrueForAll(columns, column =>
            this[column] is byte[] bytes
                ? bytes.AsSpan().SequenceEqual(other[column] as byte[])
                : Equals(this[column], other[column])
        );
}
