using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Compatibility.Data;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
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
    public void The_migrated_tables_match_the_model()
    {
        Migrate(_connection);
        using var fromModel = OpenInMemory();
        using var context = new AppDbContext(fromModel);
        context.Database.EnsureCreated();

        Assert.Equal(Query(fromModel, Structure), Query(_connection, Structure));
        Assert.Equal(
            context
                .GetService<IDesignTimeModel>()
                .Model.GetEntityTypes()
                .SelectMany(type => type.GetDeclaredTriggers(), (_, trigger) => trigger.ModelName)
                .Order(StringComparer.Ordinal),
            Query(_connection, "SELECT name FROM sqlite_master WHERE type = 'trigger'")
        );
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
