using System.Data.Common;
using System.Text;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>Encrypts the secrets that use a retired key again with the current key.</summary>
internal static class SecretRotation
{
    /// <summary>Returns each intact file that uses a retired key, with its new content.</summary>
    public static List<(string File, string Value)> FindOutdated(SecretProtector protector)
    {
        var outdated = new List<(string, string)>();
        if (protector.LoadKeyring() is { Keys.Count: > 1 })
        {
            foreach (var file in SecretFileScanner.Scan(protector.Folder).Where(file => !file.IsLink))
            {
                if (protector.Reencrypt(file.Text) is { } value)
                {
                    outdated.Add((file.Path, value));
                }
            }
        }

        return outdated;
    }

    /// <summary>Call this only while holding the folder lock and the change lock.</summary>
    /// <returns>The number of secrets that were encrypted again.</returns>
    /// <exception cref="IOException">A file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">A file cannot be written.</exception>
    /// <exception cref="DbException">The database cannot be written.</exception>
    public static int Reencrypt(SecretProtector protector, Action? afterWrite = null)
    {
        if (protector.LoadKeyring() is not { Keys.Count: > 1 })
        {
            return 0;
        }

        var files = FindOutdated(protector);

        // The files are last, because an outdated file is how the next start detects an unfinished rotation.
        var count = ReencryptDatabase(protector);
        afterWrite?.Invoke();
        foreach (var (file, value) in files)
        {
            DurableFile.Write(file, Encoding.ASCII.GetBytes(value + "\n"), overwrite: true);
            afterWrite?.Invoke();
        }

        return count + files.Count;
    }

    private static int ReencryptDatabase(SecretProtector protector)
    {
        var folder = new DataFolder(protector.Folder);
        var state = DataFiles.Inspect(folder, AppDb.Name, recover: true);
        if (state.Error is { } error)
        {
            throw new IOException($"{AppDb.Name}: {error.Message}", error);
        }

        if (state.Absence is not null)
        {
            return 0;
        }

        using var connection = new SqliteFile(folder.File(AppDb.Name), TimeProvider.System).OpenWriter();
        _ = Run(connection, "PRAGMA secure_delete = ON");
        var columns = Run(
            connection,
            """
            SELECT format('"%w"', t.name), format('"%w"', c.name)
            FROM pragma_table_list AS t, pragma_table_info(t.name) AS c
            WHERE t.schema = 'main' AND t.type = 'table' AND c.type = 'TEXT' COLLATE NOCASE
            """
        );
        var count = 0;
        foreach (var names in columns)
        {
            var table = names[0];
            var column = names[1];
            var select = $"SELECT DISTINCT {column} FROM {table} WHERE {column} GLOB $1";
            foreach (var old in Run(connection, select, $"{SecretKey.Prefix}*").Select(row => row[0]))
            {
                if (protector.Reencrypt(old) is { } value)
                {
                    _ = Run(connection, $"UPDATE {table} SET {column} = $1 WHERE {column} = $2", value, old);
                    count++;
                }
            }
        }

        return count;
    }

    private static List<string[]> Run(SqliteConnection connection, string sql, params string[] arguments)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        foreach (var (index, argument) in arguments.Index())
        {
            command.Parameters.AddWithValue($"${index + 1}", argument);
        }

        using var reader = command.ExecuteReader();
        var rows = new List<string[]>();
        while (reader.Read())
        {
            rows.Add([.. Enumerable.Range(0, reader.FieldCount).Select(reader.GetString)]);
        }

        return rows;
    }
}
