using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>The databases in the data folder, their keys, and the checks that tell a lost file from a new one.</summary>
internal static class DataFiles
{
    public const string Safety = "safety.db";
    public const string SafetyKey = "safety.key";
    public const string Events = "events.db";
    public const string EventsKey = "events.key";
    public const string History = "history.db";

    /// <summary>The subfolder for files that <c>jarvis accept-loss</c> replaced.</summary>
    public const string Quarantine = "quarantine";

    /// <summary>Exists, readable only by root, when the data folder is the mount point of an ext4 file system.</summary>
    public const string LostAndFound = "lost+found";

    private const int KeyLength = 32;

    public static IReadOnlyList<string> Databases { get; } = [AppDb.Name, Safety, Events, History];

    public static IReadOnlyList<string> All { get; } = [.. Databases, SafetyKey, EventsKey];

    public static string? GetKeyFile(string database) =>
        database switch
        {
            Safety => SafetyKey,
            Events => EventsKey,
            _ => null,
        };

    /// <summary>Reads the schema versions of a database without creating it.</summary>
    /// <param name="folder">The data folder.</param>
    /// <param name="database">The file name.</param>
    /// <param name="recover">Lets SQLite roll back an interrupted transaction. Only the server may do that.</param>
    public static DatabaseState Inspect(DataFolder folder, string database, bool recover = false)
    {
        var file = new FileInfo(folder.File(database));
        if (!file.Exists)
        {
            return new() { Absence = "is missing" };
        }

        // Not opened: SQLite deletes the write-ahead log of an empty file. A link's own length is never 0.
        if (file.Length == 0)
        {
            return new() { Absence = "is empty" };
        }

        try
        {
            var versions = DatabaseInspector.ReadVersions(file.FullName, recover);
            return new() { Versions = versions, Absence = versions.Count == 0 ? "has no tables" : null };
        }
        catch (SqliteException e)
        {
            return new() { Error = e };
        }
    }

    /// <summary>Returns every lost database and key. Changes nothing.</summary>
    /// <exception cref="IOException">The inventory cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The inventory cannot be read.</exception>
    public static List<LostFile> FindLosses(DataFolder folder)
    {
        var expected = DataInventory.Read(folder) ?? DataInventory.Infer(folder);
        return
        [
            .. Databases.Select(name => FindLoss(folder, name, Inspect(folder, name), expected)).OfType<LostFile>(),
        ];
    }

    /// <summary>Returns the database if it is lost, else its key if that is lost, else null.</summary>
    public static LostFile? FindLoss(DataFolder folder, string database, DatabaseState state, HashSet<string> expected)
    {
        if (state.Absence is { } absence && expected.Contains(database))
        {
            return new(database, database, absence);
        }

        if (GetKeyFile(database) is not { } key)
        {
            return null;
        }

        if (!File.Exists(folder.File(key)))
        {
            return expected.Contains(key) ? new(key, database, "is missing") : null;
        }

        return GetKeyLength(folder.File(key)) is { } length && length != KeyLength
            ? new(key, database, $"has {length} bytes instead of {KeyLength}")
            : null;
    }

    /// <summary>The length of a key file, following links. Null if the file cannot be opened.</summary>
    public static long? GetKeyLength(string path)
    {
        try
        {
            using var stream = File.OpenRead(path);
            return stream.Length;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}

/// <summary>The result of inspecting a database file.</summary>
internal sealed record DatabaseState
{
    /// <summary>The version of each schema. Empty if the file has none or cannot be read.</summary>
    public IReadOnlyDictionary<string, long> Versions { get; init; } = new Dictionary<string, long>();

    /// <summary>Why the file holds no data, such as "is empty". Null if it holds data or cannot be read.</summary>
    public string? Absence { get; init; }

    public DbException? Error { get; init; }
}

/// <summary>A database or key that this data folder once had.</summary>
/// <param name="Name">The file name.</param>
/// <param name="Database">The database that cannot be used without the file.</param>
/// <param name="Condition">For example "is empty".</param>
internal sealed record LostFile(string Name, string Database, string Condition)
{
    public string Problem => $"{Name} {Condition}, but this data folder has been used before";

    public string Remedy =>
        $"restore a backup (jarvis restore FILE --replace), or run 'jarvis accept-loss {Name}' to "
        + $"continue without it; see docs/guide/data.md";

    public string Message => $"{Problem}. Stop the server and {Remedy}";
}
