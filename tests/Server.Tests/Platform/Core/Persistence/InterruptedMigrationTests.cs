using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Compatibility.Data;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using static Jarvis.Server.Tests.Platform.Core.SqliteStructure;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>An interrupted migration leaves a released database as it was, and the next start completes it.</summary>
public sealed class InterruptedMigrationTests : IDisposable
{
    private const string Log = $"{AppDb.Name}-wal";
    private const int KillPoints = 6;

    private readonly TestFolder _folder = new();

    public static TheoryData<string> OlderReleases { get; } = ["bfa64d9", "73268ed3", "1e896eb7", "42d17ce2"];

    public void Dispose() => _folder.Dispose();

    // A migration only appends to the write-ahead log, so a killed process leaves the old file and a part of that log.
    [Theory]
    [InlineData("0.4.0")]
    public void A_kill_at_any_point_loses_nothing(string release)
    {
        var (complete, original) = Extract(release, "complete");
        var database = File.ReadAllBytes(complete.File(AppDb.Name));
        byte[] log;
        List<string> migrated;
        using (var db = Start(complete))
        {
            migrated = db.Read(Summarize);
            log = File.ReadAllBytes(complete.File(Log));
            Assert.Equal(database, File.ReadAllBytes(complete.File(AppDb.Name)));
        }

        var lengths = Enumerable.Range(1, KillPoints).Select(point => log.Length * point / KillPoints);
        var rollbacks = 0;
        foreach (var length in lengths.Append(log.Length - 1))
        {
            var (killed, _) = Extract(release, $"killed-{length}");
            File.WriteAllBytes(killed.File(AppDb.Name), database);
            File.WriteAllBytes(killed.File(Log), log[..length]);

            if (OfflineAppDb.NeedsMigration(killed))
            {
                Assert.Equal(original, Dump(killed));
                rollbacks++;
            }

            using var restarted = Start(killed);
            Assert.Equal(migrated, restarted.Read(Summarize));
        }

        Assert.InRange(rollbacks, 1, KillPoints);
    }

    [Theory]
    [InlineData("0.4.0")]
    public void A_full_disk_loses_nothing(string release)
    {
        using var reference = Start(Extract(release, "complete").Folder);
        var (folder, original) = Extract(release, "full");
        var files = ListFiles();
        var freePages = 0;
        using var db = Start(folder, connection =>
        {
            var used = long.Parse(Query(connection, "PRAGMA page_count")[0], provider: null);
            connection.Run($"PRAGMA max_page_count = {used + freePages}");
        });

        Assert.NotNull(db.UnavailableReason);
        while (db.UnavailableReason is { } reason)
        {
            Assert.Contains("full", reason, StringComparison.Ordinal);
            Assert.Equal(original, Dump(folder));
            Assert.Subset(ListFiles(), files);
            freePages = (freePages * 2) + 1;
            db.Maintain();
        }

        Assert.Equal(reference.Read(Summarize), db.Read(Summarize));

        HashSet<string> ListFiles() => [.. Directory.EnumerateFiles(folder.Path, "*", SearchOption.AllDirectories)];
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [MemberData(nameof(OlderReleases))]
    public void A_kill_loses_nothing_of_older_releases(string release) => A_kill_at_any_point_loses_nothing(release);

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [MemberData(nameof(OlderReleases))]
    public void A_full_disk_loses_nothing_of_older_releases(string release) => A_full_disk_loses_nothing(release);

    private static AppDb Start(DataFolder folder, Action<SqliteConnection>? beforeMigration = null)
    {
        var secrets = new SecretConversion(new(folder.Path), NullLogger<SecretConversion>.Instance);
        var db = new AppDb(folder, new FakeTimeProvider(), NullLogger<AppDb>.Instance, null, beforeMigration, secrets);
        db.Maintain();
        return db;
    }

    private static List<string> ListTables(SqliteConnection connection) =>
        Query(connection, "SELECT name FROM sqlite_master WHERE type = 'table'");

    /// <summary>Leaves out the values, because a migration can write the time or encrypt a secret.</summary>
    private static List<string> Summarize(SqliteConnection connection) =>
        [
            .. Query(connection, "PRAGMA integrity_check"),
            .. Query(connection, Structure),
            .. Query(connection, "SELECT kind || ' ' || id FROM documents"),
            .. Query(connection, "SELECT concat_ws(' ', kind, id, name, value <> '') FROM secrets"),
            .. ListTables(connection)
                .SelectMany(table => Query(connection, $"SELECT '{table} ' || count(*) FROM \"{table}\"")),
        ];

    private static List<string> Dump(DataFolder folder) => DatabaseInspector.Read(folder.File(AppDb.Name), connection =>
        {
            var rows = Query(connection, "SELECT sql FROM sqlite_master WHERE sql IS NOT NULL");
            foreach (var table in ListTables(connection))
            {
                var columns = Query(
                    connection,
                    $"""SELECT format('quote("%w")', name) FROM pragma_table_info('{table}')"""
                );
                rows.AddRange(
                    Query(connection, $"SELECT concat_ws(' ', {string.Join(", ", columns)}) FROM \"{table}\"")
                );
            }

            return rows;
        });

    /// <summary>Returns a folder whose database is one file without free pages, and the content of that database.</summary>
    private (DataFolder Folder, List<string> Content) Extract(string release, string name)
    {
        var folder = new DataFolder(_folder.File(name));
        new ReleasedData(release).ExtractDataFolder(folder.Path);
        var content = Dump(folder);
        using (var connection = DatabaseInspector.Open(folder.File(AppDb.Name), SqliteOpenMode.ReadWrite))
        {
            connection.Run("VACUUM");
        }

        return (folder, content);
    }
}
