using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Jarvis.Platform.Core;

/// <summary>Inspects and copies SQLite files that another process or connection may be writing.</summary>
public static class DatabaseInspector
{
    private static ReadOnlySpan<byte> Magic => "SQLite format 3\0"u8;

    public static bool IsDatabase(string file)
    {
        // Closing any other handle of a database releases the POSIX locks that SQLite holds on it in this process.
        if (DataFiles.Databases.Contains(Path.GetFileName(file)))
        {
            return new FileInfo(file).Length > 0 && HasDatabaseHeader(file);
        }

        Span<byte> header = stackalloc byte[16];
        using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        return stream.ReadAtLeast(header, header.Length, throwOnEndOfStream: false) == header.Length
            && header.SequenceEqual(Magic);
    }

    /// <summary>Creates a consistent copy while other connections keep writing.</summary>
    /// <exception cref="SqliteException">The file cannot be read, or the copy cannot be written.</exception>
    public static void Copy(string from, string to)
    {
        using var source = Open(from, SqliteOpenMode.ReadOnly);
        using var target = Open(to, SqliteOpenMode.ReadWriteCreate);
        source.BackupDatabase(target);
        // Makes the copy a single file that needs no write-ahead log.
        using var command = target.CreateCommand();
        command.CommandText = "PRAGMA journal_mode = DELETE";
        command.ExecuteNonQuery();
    }

    /// <summary>Runs an integrity check. Returns the problem, or null if the file is intact.</summary>
    public static string? FindDamage(string file)
    {
        try
        {
            using var connection = Open(file, SqliteOpenMode.ReadOnly);
            using var command = connection.CreateCommand();
            command.CommandText = "PRAGMA quick_check(1)";
            return command.ExecuteScalar() as string is var result && result == "ok" ? null : result;
        }
        catch (SqliteException e)
        {
            return e.Message;
        }
    }

    /// <summary>Reads from a file that the server may be writing.</summary>
    /// <exception cref="SqliteException">The file cannot be read.</exception>
    public static T Read<T>(string file, Func<SqliteConnection, T> read)
    {
        using var connection = Open(file, SqliteOpenMode.ReadOnly);
        return read(connection);
    }

    /// <summary>Returns the schema version of each feature; empty if Jarvis has never opened the file.</summary>
    /// <exception cref="SqliteException">The file cannot be read.</exception>
    public static IReadOnlyDictionary<string, long> ReadVersions(string file, bool recover = false)
    {
        using var connection = Open(file, recover ? SqliteOpenMode.ReadWrite : SqliteOpenMode.ReadOnly);
        var versions = SchemaMigrator.ReadVersions(connection);
        // A database with a single feature stores its version in user_version and is named after the feature.
        if (ReadUserVersion(connection) is > 0 and var version)
        {
            versions.TryAdd(Path.GetFileNameWithoutExtension(file), version);
        }

        if (AppDbMigrator.ReadApplied(connection) is { Count: > 0 } migrations)
        {
            versions[AppDbMigrator.VersionName] = migrations.Count;
        }

        return versions;
    }

    private static long ReadUserVersion(SqliteConnection connection)
    {
        using var command = connection.CreateCommand();
        command.CommandText = "PRAGMA user_version";
        return (long)command.ExecuteScalar()!;
    }

    private static bool HasDatabaseHeader(string file)
    {
        try
        {
            Open(file, SqliteOpenMode.ReadOnly).Dispose();
            return true;
        }
        catch (SqliteException e)
        {
            return e.SqliteErrorCode != raw.SQLITE_NOTADB;
        }
    }

    internal static SqliteConnection Open(string file, SqliteOpenMode mode)
    {
        // A normal connection would delete the write-ahead log of a truncated file.
        if (mode != SqliteOpenMode.ReadWriteCreate && new FileInfo(file) is { Exists: true, Length: 0 })
        {
            return ConnectImmutable(file);
        }

        try
        {
            return Connect(file, mode);
        }
        catch (SqliteException e)
            when (e.SqliteErrorCode is raw.SQLITE_CANTOPEN or raw.SQLITE_READONLY
                && mode != SqliteOpenMode.ReadWriteCreate
                && new FileInfo($"{file}-wal") is not { Exists: true, Length: > 0 }
                && !File.Exists($"{file}-journal")
            )
        {
            // In a read-only folder SQLite cannot create its WAL index. Without a log, the file alone is complete.
            return ConnectImmutable(file);
        }
    }

    private static SqliteConnection ConnectImmutable(string file)
    {
        var path = string.Join('/', Path.GetFullPath(file).Split('/').Select(part => Uri.EscapeDataString(part)));
        return Connect($"file:{path}?immutable=1", SqliteOpenMode.ReadOnly);
    }

    private static SqliteConnection Connect(string file, SqliteOpenMode mode)
    {
        var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder
            {
                DataSource = file,
                Mode = mode,
                Pooling = false,
                DefaultTimeout = 30,
            }.ToString()
        );
        try
        {
            connection.Open();
            // SQLite does not read the file until the first statement.
            ReadUserVersion(connection);
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }
}
