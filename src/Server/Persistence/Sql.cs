using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Persistence;

/// <summary>Statements with values in the places of $0, $1 and so on.</summary>
internal static class Sql
{
    public static SqliteCommand Command(
        this SqliteConnection connection,
        string sql,
        params ReadOnlySpan<object?> values
    )
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        for (var i = 0; i < values.Length; i++)
        {
            if (sql.Contains($"${i}", StringComparison.Ordinal))
            {
                command.Parameters.AddWithValue($"${i}", values[i] ?? DBNull.Value);
            }
        }

        return command;
    }

    /// <summary>A column as SQLite holds it, without a copy, and empty for null; it is gone with the next row.</summary>
    public static ReadOnlySpan<byte> Bytes(this SqliteDataReader reader, int column) =>
        SQLitePCL.raw.sqlite3_column_blob(reader.Handle, column);

    public static void Run(this SqliteConnection connection, string sql, params ReadOnlySpan<object?> values)
    {
        using var command = connection.Command(sql, values);
        command.ExecuteNonQuery();
    }
}
