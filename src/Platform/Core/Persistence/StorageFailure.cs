using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>Recognizes failures of the disk or of a database file, as opposed to programming errors.</summary>
internal static class StorageFailure
{
    private const string ReadOnly = "The data folder is read-only. Make it writable and try again.";
    private const string Full = "The database or disk is full. Free up space and try again.";

    /// <summary>Returns the cause and the next step, without paths. Null for any other kind of exception.</summary>
    public static string? Describe(Exception? exception) =>
        exception switch
        {
            null => null,
            SqliteException { SqliteErrorCode: 5 or 6 } => "The database is locked by another program. Try again.",
            SqliteException { SqliteErrorCode: 8 } => ReadOnly,
            SqliteException { SqliteErrorCode: 10 } =>
                "The disk reported an I/O error. Check its free space and its health.",
            SqliteException full when IsDatabaseFull(full) => Full,
            SqliteException { SqliteErrorCode: 14 } => "The database cannot be opened. Run 'jarvis doctor'.",
            SqliteException damaged when IsDamage(damaged) => "The database is damaged. Run 'jarvis doctor'.",
            IOException io when IsDiskFull(io) => Full,
            IOException io when IsReadOnlyMount(io) => ReadOnly,
            _ => Describe(exception.InnerException),
        };

    /// <summary>SQLITE_CORRUPT or SQLITE_NOTADB.</summary>
    public static bool IsDamage(Exception exception) => exception is SqliteException { SqliteErrorCode: 11 or 26 };

    /// <summary>ENOSPC or EDQUOT. On Linux, .NET reports errno as the HResult.</summary>
    public static bool IsDiskFull(Exception exception) => exception is IOException { HResult: 28 or 122 };

    /// <summary>SQLITE_FULL.</summary>
    public static bool IsDatabaseFull(Exception exception) => exception is SqliteException { SqliteErrorCode: 13 };

    /// <summary>EROFS.</summary>
    public static bool IsReadOnlyMount(Exception exception) => exception is IOException { HResult: 30 };
}
