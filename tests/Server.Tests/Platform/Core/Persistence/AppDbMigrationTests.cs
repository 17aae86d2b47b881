using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Compatibility.Data;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using static Jarvis.Server.Tests.Platform.Core.SqliteStructure;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class AppDbMigrationTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly SqliteConnection _connection = OpenInMemory();

    public void Dispose()
    {
        _connection.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public void Every_migration_is_recorded_and_leaves_no_reference_to_a_dropped_table()
    {
        Migrate(_connection, "CREATE TABLE toys (id INTEGER)");

        Assert.Equal(
            AppDbMigrator.Migrations.Select(migration => migration.Id).Append("Later"),
            AppDbMigrator.ReadApplied(_connection).Order(StringComparer.Ordinal)
        );
        Assert.Empty(
            Query(
                _connection,
                """
                SELECT t.name FROM sqlite_master AS t, pragma_foreign_key_list(t.name) AS k
                WHERE k."table" NOT IN (SELECT name FROM sqlite_master)
                """
            )
        );
    }

    [Fact]
    public void A_command_reads_a_released_database_in_the_current_format_without_changing_it()
    {
        var folder = new DataFolder(_folder.File("data"));
        ReleasedData.Baseline.ExtractDataFolder(folder.Path);

        var kinds = OfflineAppDb.Read(folder, connection => Query(connection, "SELECT kind FROM documents"));

        Assert.Contains("monitor-settings", kinds);
        Assert.True(OfflineAppDb.NeedsMigration(folder));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void A_database_with_older_and_missing_schemas_is_adopted(int version)
    {
        var older = AppDbMigrator.Baseline.SkipLast(1).Select(s => s with { Steps = [.. s.Steps.Take(version)] });
        SchemaMigrator.Apply(_connection, older, TimeProvider.System);
        using var created = OpenInMemory();

        Migrate(_connection);
        Migrate(created);

        Assert.Equal(Query(created, Structure), Query(_connection, Structure));
    }

    [Fact]
    public void A_released_database_gets_the_same_tables_as_a_new_one()
    {
        ReleasedData.Baseline.ExtractDataFolder(_folder.File("data"));
        using var released = new SqliteFile(_folder.File("data/jarvis.db"), TimeProvider.System).OpenWriter();

        Migrate(released);
        Migrate(_connection);

        Assert.Equal(Query(_connection, Structure), Query(released, Structure));
    }

    [Fact]
    public void A_failed_migration_changes_nothing()
    {
        Assert.Throws<SqliteException>(() => Migrate(_connection, "CREATE TABLE toys (id INTEGER); NONSENSE"));

        Assert.Empty(Query(_connection, "SELECT name FROM sqlite_master"));
    }

    [Fact]
    public void Rebuilding_a_table_keeps_the_rows_that_refer_to_it()
    {
        Migrate(_connection);
        _connection.Run(
            """
            INSERT INTO chats (id, person, title, started_at, used_at) VALUES ('a', 'mira', '', 0, 0);
            INSERT INTO chat_lines (chat, number, role, text, at, messages) VALUES ('a', 1, 'user', 'Hello', 0, '[]')
            """
        );

        Migrate(
            _connection,
            "CREATE TABLE copy AS SELECT * FROM chats; DROP TABLE chats; ALTER TABLE copy RENAME TO chats"
        );

        Assert.Equal(["Hello"], Query(_connection, "SELECT text FROM chat_lines"));
        Assert.Equal(["1"], Query(_connection, "PRAGMA foreign_keys"));
    }

    [Theory]
    [InlineData("INSERT INTO __EFMigrationsHistory VALUES ('29990101000000_Future', '99.0.0')")]
    [InlineData("UPDATE schema_versions SET version = 99")]
    public async Task A_database_from_a_newer_release_is_not_opened(string change)
    {
        using (var newer = new SqliteFile(_folder.File(AppDb.Name), TimeProvider.System).OpenWriter())
        {
            Migrate(newer);
            newer.Run(change);
        }

        using var db = new AppDb(new(_folder.Path), new FakeTimeProvider(), NullLogger<AppDb>.Instance);
        await db.StartingAsync(TestContext.Current.CancellationToken);

        Assert.Contains("newer release", db.UnavailableReason, StringComparison.Ordinal);
        // Doctor and restore compare these versions.
        var versions = DatabaseInspector.ReadVersions(_folder.File(AppDb.Name));
        Assert.Contains(AppDbMigrator.Versions, schema => versions[schema.Owner] > schema.Steps.Count);
    }

    private static void Migrate(SqliteConnection connection, params string[] laterScripts) =>
        AppDbMigrator.Migrate(
            connection,
            [.. AppDbMigrator.Migrations, .. laterScripts.Select(sql => new AppDbMigration("Later", sql))],
            TimeProvider.System
        );
}
