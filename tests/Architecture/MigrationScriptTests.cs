using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using static Jarvis.Architecture.SqliteStructure;

namespace Jarvis.Architecture;

/// <summary>Compares the C# migrations, which this project compiles, with the model and with the SQL in the server.</summary>
public sealed class MigrationScriptTests
{
    [Fact]
    public void The_model_has_no_pending_changes()
    {
        using var context = CreateContext();

        Assert.False(context.Database.HasPendingModelChanges(), "Run: dotnet ef migrations add NAME -p eng/Migrations");
    }

    [Fact]
    public void The_embedded_scripts_are_those_that_EF_Core_generates()
    {
        using var context = CreateContext();
        var ids = context.Database.GetMigrations().ToList();

        foreach (var (previous, id) in ids.Zip(ids.Skip(1)))
        {
            Golden.Matches($"../../src/Server/Migrations/{id}.sql", GenerateScript(previous, id));
        }

        Assert.Equal(ids, AppDbMigrator.Migrations.Select(m => m.Id));
    }

    [Fact]
    public void The_scripts_of_EF_Core_create_the_same_tables_and_history()
    {
        using var migrated = OpenInMemory();
        AppDbMigrator.Migrate(migrated, AppDbMigrator.Migrations, TimeProvider.System);
        using var fromScripts = OpenInMemory();
        fromScripts.Run(GenerateScript(null, null));

        Assert.Equal(Query(migrated, Structure), Query(fromScripts, Structure));
        Assert.Equal(AppDbMigrator.ReadApplied(migrated), AppDbMigrator.ReadApplied(fromScripts));
    }

    private static string GenerateScript(string? from, string? to)
    {
        using var context = CreateContext();
        return context.GetService<IMigrator>().GenerateScript(from, to, MigrationsSqlGenerationOptions.NoTransactions);
    }

    private static AppDbContext CreateContext() => AppDbContext.CreateInMemory(typeof(MigrationScriptTests).Assembly);
}
