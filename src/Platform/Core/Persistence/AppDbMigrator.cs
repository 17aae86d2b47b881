using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Jarvis.Platform.Core;

/// <summary>Creates <c>jarvis.db</c>, adopts a database from before EF Core, and applies the EF Core migrations.</summary>
/// <remarks>
/// <c>Database.Migrate()</c> is not used: it builds two models even if nothing is pending, commits a table rebuild in
/// several transactions, and leaves a lock row after a crash that blocks every later start. The SQL of each migration
/// is generated in advance and embedded, so that a start builds no model for it.
/// </remarks>
internal static class AppDbMigrator
{
    public const string HistoryTable = HistoryRepository.DefaultTableName;

    /// <summary>The schema name under which the number of applied migrations is reported.</summary>
    public const string VersionName = "migrations";

    private const string StepMarker = "\n-- step: ";
    private const string BaselineId = "20261226171514_Baseline";
    private const string BaselineResource = "Baseline.sql";
    private const string ScriptPrefix = "migration/";

    /// <summary>The first migration, as the steps of the schemas that were versioned separately before EF Core.</summary>
    public static IReadOnlyList<Schema> Baseline { get; } = ReadBaseline();

    /// <summary>All migrations, oldest first.</summary>
    public static IReadOnlyList<AppDbMigration> Migrations { get; } = ReadMigrations();

    /// <summary>The schemas whose versions an up-to-date database reports. Only the number of steps matters.</summary>
    public static IReadOnlyList<Schema> Versions => [.. Baseline, new(VersionName, [.. Migrations.Select(m => m.Id)])];

    /// <summary>Applies all pending migrations in one transaction.</summary>
    /// <exception cref="SchemaTooNewException">A newer release has migrated the database.</exception>
    public static void Migrate(SqliteConnection connection, IReadOnlyList<AppDbMigration> migrations, TimeProvider time)
    {
        var pending = GetPending(connection, migrations);
        if (pending.Count == 0)
        {
            return;
        }

        // A table rebuild drops the old table, which must not cascade. The pragma has no effect inside a transaction.
        connection.Run("PRAGMA foreign_keys = OFF");
        using (var transaction = connection.BeginTransaction(deferred: false))
        {
            foreach (var migration in pending)
            {
                if (migration == migrations[0])
                {
                    ApplyBaseline(connection, migration.Id, time);
                }
                else
                {
                    connection.Run(migration.Script);
                }
            }

            transaction.Commit();
        }

        connection.Run("PRAGMA foreign_keys = ON");
    }

    /// <exception cref="SchemaTooNewException">A newer release has migrated the database.</exception>
    public static List<AppDbMigration> GetPending(SqliteConnection connection, IReadOnlyList<AppDbMigration> migrations)
    {
        SchemaMigrator.ThrowIfTooNew(connection, Baseline);
        var applied = ReadApplied(connection);
        if (applied.Except(migrations.Select(m => m.Id)).FirstOrDefault() is { } unknown)
        {
            throw new SchemaTooNewException(unknown);
        }

        return [.. migrations.Where(migration => !applied.Contains(migration.Id))];
    }

    /// <summary>Returns the IDs of the migrations that a database has recorded.</summary>
    public static List<string> ReadApplied(SqliteConnection connection)
    {
        List<string> applied = [];
        if (connection.HasTable(HistoryTable))
        {
            using var command = connection.Command($"SELECT MigrationId FROM {HistoryTable}");
            using var reader = command.ExecuteReader();
            while (reader.Read())
            {
                applied.Add(reader.GetString(0));
            }
        }

        return applied;
    }

    private static void ApplyBaseline(SqliteConnection connection, string id, TimeProvider time)
    {
        SchemaMigrator.RunMissingSteps(connection, Baseline, time);
        connection.Run(
            $"""
            CREATE TABLE IF NOT EXISTS {HistoryTable} (MigrationId TEXT NOT NULL PRIMARY KEY, ProductVersion TEXT NOT NULL);
            INSERT INTO {HistoryTable} VALUES ($0, $1)
            """,
            id,
            ProductInfo.GetVersion()
        );
    }

    private static List<Schema> ReadBaseline() =>
        [
            .. ReadResource(BaselineResource)
                .Split(StepMarker)
                .Skip(1)
                .Select(step => step.Split('\n', 2))
                .GroupBy(step => step[0].Trim(), step => step[1])
                .Select(steps => new Schema(steps.Key, [.. steps])),
        ];

    private static List<AppDbMigration> ReadMigrations() =>
        [
            new(BaselineId, ReadResource(BaselineResource)),
            .. typeof(AppDbMigrator)
                .Assembly.GetManifestResourceNames()
                .Where(name => name.StartsWith(ScriptPrefix, StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
                .Select(name => new AppDbMigration(name[ScriptPrefix.Length..], ReadResource(name))),
        ];

    private static string ReadResource(string name)
    {
        using var reader = new StreamReader(typeof(AppDbMigrator).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd();
    }
}

/// <param name="Id">The ID in the migration history.</param>
/// <param name="Script">The SQL that applies the migration and, except for the baseline, records it.</param>
internal sealed record AppDbMigration(string Id, string Script);
