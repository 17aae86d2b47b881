using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>Helpers for SQL statements with positional parameters ($0, $1 and so on).</summary>
internal static class SqliteExtensions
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

    /// <summary>
    /// Returns a column's bytes without copying them; empty for null. Valid only until the next row is read.
    /// </summary>
    public static ReadOnlySpan<byte> GetSpan(this SqliteDataReader reader, int column) =>
        SQLitePCL.raw.sqlite3_column_blob(reader.Handle, column);

    public static bool HasTable(this SqliteConnection connection, string name)
    {
        using var command = connection.Command("SELECT 1 FROM sqlite_master WHERE name = $0", name);
        return command.ExecuteScalar() is not null;
    }

    /// <summary>
    /// Runs a write in an immediate transaction, which an exception rolls back. Unlike with a
    /// <see cref="SqliteTransaction"/>, a Dapper call needs no argument to take part in it.
    /// </summary>
    public static T RunInTransaction<T>(this SqliteConnection connection, Func<SqliteConnection, T> write)
    {
        connection.Run("BEGIN IMMEDIATE");
        try
        {
            var result = write(connection);
            connection.Run("COMMIT");
            return result;
        }
        catch
        {
            // After some errors, such as a full disk, SQLite has already rolled back.
            if (SQLitePCL.raw.sqlite3_get_autocommit(connection.Handle) == 0)
            {
                connection.Run("ROLLBACK");
            }

            throw;
        }
    }

    public static void Run(this SqliteConnection connection, string sql, params ReadOnlySpan<object?> values)
    {
        using var command = connection.Command(sql, values);
        command.ExecuteNonQuery();
    }
}
