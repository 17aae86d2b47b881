using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class SchemaMigratorTests : IDisposable
{
    private const string Pets = "CREATE TABLE pets (name TEXT NOT NULL); INSERT INTO pets VALUES ('Rex')";
    private const string Toys = "CREATE TABLE toys (id INTEGER PRIMARY KEY)";
    private readonly SqliteConnection _connection = new("Data Source=:memory:");

    public SchemaMigratorTests() => _connection.Open();

    public void Dispose() => _connection.Dispose();

    [Fact]
    public void A_later_step_alters_the_existing_table()
    {
        Apply(Pets);
        Apply(Pets, "ALTER TABLE pets ADD COLUMN age INTEGER NOT NULL DEFAULT 7");

        using var command = _connection.Command("SELECT age FROM pets WHERE name = 'Rex'");
        Assert.Equal(7L, command.ExecuteScalar());
    }

    [Fact]
    public void A_failed_step_changes_nothing()
    {
        Assert.Throws<SqliteException>(() => Apply(Pets, Toys, "NONSENSE"));

        Apply(Pets);
        Assert.False(_connection.HasTable("toys"));
    }

    [Fact]
    public void A_database_from_a_newer_release_is_refused()
    {
        Apply(Pets, Toys);

        var error = Assert.Throws<SchemaTooNewException>(() => Apply(Pets));
        Assert.Contains("newer release", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Two_schemas_with_the_same_owner_are_rejected()
    {
        var error = Assert.Throws<InvalidOperationException>(() =>
            SchemaMigrator.Apply(_connection, [new("pets", Pets), new("pets", Toys)], TimeProvider.System)
        );
        Assert.Contains("pets", error.Message, StringComparison.Ordinal);
    }

    private void Apply(params string[] steps) =>
        SchemaMigrator.Apply(_connection, [new("pets", steps)], TimeProvider.System);
}
