using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Jarvis.Architecture;

/// <summary>Compares the unreleased C# migrations, which this project compiles, with the model and with the SQL in the server.</summary>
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

        foreach (var (previous, id) in ids.Prepend(Migration.InitialDatabase).Zip(ids))
        {
            Golden.Matches($"../../src/Platform/Core/Persistence/Migrations/{id}.sql", GenerateScript(previous, id));
        }

        Assert.Equal(ids, AppDbMigrator.Migrations.Select(m => m.Id).TakeLast(ids.Count));
    }

    private static string GenerateScript(string from, string to)
    {
        using var context = CreateContext();
        var script = context
            .GetService<IMigrator>()
            .GenerateScript(from, to, MigrationsSqlGenerationOptions.NoTransactions);

        // EF Core takes the first migration that it knows for the one that creates the history table.
        var history = context.GetService<IHistoryRepository>().GetCreateIfNotExistsScript();
        return script.Replace(history, "", StringComparison.Ordinal).TrimStart();
    }

    private static AppDbContext CreateContext() => AppDbContext.CreateInMemory(typeof(MigrationScriptTests).Assembly);
}
