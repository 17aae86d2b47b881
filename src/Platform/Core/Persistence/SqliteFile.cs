using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>
/// A SQLite database file with its schemas. Uses WAL mode, with one writer and readers that never wait for it.
/// </summary>
public sealed class SqliteFile(string path, TimeProvider time, params IReadOnlyList<Schema> schemas)
{
    public string Path => path;

    /// <summary>Checks for a lost file and takes the pre-upgrade backup before a writer opens.</summary>
    public StorageGuard? Guard { get; init; }

    /// <summary>Migrates a database that is not described by schemas.</summary>
    public Action<SqliteConnection>? Migrate { get; init; }

    /// <summary>Whether a writer also opens on a full disk, so that the data can be read. Its writes then fail.</summary>
    public bool OpensOnFullDisk { get; init; }

    private string Name => System.IO.Path.GetFileName(path);

    /// <summary>Opens the database for writing, and creates or migrates it if necessary.</summary>
    /// <param name="cacheKiB">The size of the page cache.</param>
    /// <param name="autoCheckpoint">
    /// Whether writes checkpoint automatically, which makes some of them wait for the disk. If false, the caller must
    /// checkpoint.
    /// </param>
    /// <exception cref="SqliteException">The file cannot be opened or is damaged, or the disk is full.</exception>
    public SqliteConnection OpenWriter(int cacheKiB = 2000, bool autoCheckpoint = true)
    {
        var folder = System.IO.Path.GetDirectoryName(path)!;
        new DataFolder(folder).EnsureExists();
        // Connections of one process share the WAL index. A reader opened on a read-only mount would keep it read-only.
        ClearReaderPool();
        Guard?.BeforeOpen(Name);
        var connection = Open(SqliteOpenMode.ReadWriteCreate, pooling: false);
        try
        {
            if (!OperatingSystem.IsWindows())
            {
                File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
            }

            EnableAutoVacuum(connection);
            Pragma(
                connection,
                $"""
                PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;
                PRAGMA foreign_keys = ON; PRAGMA cache_size = -{cacheKiB}; PRAGMA journal_size_limit = 8388608;{(
                    autoCheckpoint ? "" : " PRAGMA wal_autocheckpoint = 0;"
                )}
                """
            );
            // The tables are synced to disk: after a power cut, a database without them would count as lost.
            SchemaMigrator.Apply(connection, schemas, time);
            Migrate?.Invoke(connection);
            Pragma(connection, "PRAGMA synchronous = NORMAL");
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Checkpoints the write-ahead log without blocking readers or writers. For a writer that does not checkpoint
    /// automatically.
    /// </summary>
    public void PassiveCheckpoint()
    {
        using var connection = Open(SqliteOpenMode.ReadWrite, pooling: false);
        Pragma(connection, "PRAGMA wal_checkpoint(PASSIVE)");
    }

    /// <summary>Moves the write-ahead log into the database file, so that the file alone is complete after a stop.</summary>
    public void Checkpoint()
    {
        try
        {
            using var connection = Open(SqliteOpenMode.ReadWrite, pooling: false);
            Pragma(connection, "PRAGMA wal_checkpoint(TRUNCATE)");
        }
        catch (SqliteException)
        {
            // For example a full disk. The data stays in the write-ahead log, which the next start reads.
        }
    }

    /// <summary>Opens a pooled connection that cannot write.</summary>
    public SqliteConnection OpenReader()
    {
        if (Guard?.DescribeLoss(Name) is { } loss)
        {
            throw new SqliteException(loss, SQLitePCL.raw.SQLITE_CANTOPEN);
        }

        var connection = Open(SqliteOpenMode.ReadOnly, pooling: true);
        try
        {
            Pragma(connection, "PRAGMA query_only = ON; PRAGMA cache_size = -512");
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Closes the pooled read connections, so that none keeps using a file that was replaced.</summary>
    public void ClearReaderPool()
    {
        using var connection = new SqliteConnection(GetConnectionString(SqliteOpenMode.ReadOnly, pooling: true));
        SqliteConnection.ClearPool(connection);
    }

    private void EnableAutoVacuum(SqliteConnection connection)
    {
        try
        {
            Pragma(connection, "PRAGMA auto_vacuum = INCREMENTAL");
        }
        catch (SqliteException e) when (OpensOnFullDisk && StorageFailure.IsDatabaseFull(e))
        {
            // The pragma writes even if the file already has the setting. A new file fails at its next write.
        }
    }

    private string GetConnectionString(SqliteOpenMode mode, bool pooling) =>
        new SqliteConnectionStringBuilder
        {
            DataSource = path,
            Mode = mode,
            Pooling = pooling,
            DefaultTimeout = 5,
        }.ToString();

    private SqliteConnection Open(SqliteOpenMode mode, bool pooling)
    {
        var connection = new SqliteConnection(GetConnectionString(mode, pooling));
        try
        {
            connection.Open();
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    private static void Pragma(SqliteConnection connection, string sql)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }
}
