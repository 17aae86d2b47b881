using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>Creates <c>jarvis.db</c>, and applies and records the SQL files in the folder <c>Migrations</c>.</summary>
internal static class AppDbMigrator
{
    /// <summary>The name is part of the stored format: earlier releases read this table to refuse a newer database.</summary>
    public const string HistoryTable = "__EFMigrationsHistory";

    /// <summary>The schema name under which the number of applied migrations is reported.</summary>
    public const string VersionName = "migrations";

    private const string StepMarker = "\n-- step: ";
    private const string BaselineId = "20261226171514_Baseline";
    private const string BaselineResource = "Baseline.sql";
    private const string ScriptPrefix = "migration/";

    /// <summary>The first migration, as the steps of the schemas that the first release versioned separately.</summary>
    public static IReadOnlyList<Schema> Baseline { get; } = ReadBaseline();

    /// <summary>All migrations, oldest first.</summary>
    public static IReadOnlyList<AppDbMigration> Migrations { get; } = ReadMigrations();

    /// <summary>The schemas whose versions an up-to-date database reports. Only the number of steps matters.</summary>
    public static IReadOnlyList<Schema> Versions => [.. Baseline, new(VersionName, [.. Migrations.Select(m => m.Id)])];

    /// <summary>Applies all pending migrations in one transaction.</summary>
    /// <exception cref="SchemaTooNewException">A newer release has migrated the database.</exception>
    public static void Migrate(
        SqliteConnection connection,
        IReadOnlyList<AppDbMigration> migrations,
        TimeProvider time,
        SecretConversion? secretConversion = null
    )
    {
        var pending = GetPending(connection, migrations);
        if (pending.Count == 0)
        {
            return;
        }

        SecretConversion.AddFunctions(connection, secretConversion);

        // A table rebuild drops the old table, which must not cascade. The pragma has no effect inside a transaction.
        connection.Run("PRAGMA foreign_keys = OFF");
        connection.RunInTransaction(_ =>
        {
            foreach (var migration in pending)
            {
                if (migration == migrations[0])
                {
                    ApplyBaseline(connection, time);
                }
                else
                {
                    connection.Run(migration.Script);
                }

                // The scripts up to format 5 record themselves.
                connection.Execute(
                    $"INSERT OR IGNORE INTO {HistoryTable} VALUES (@id, @version)",
                    new { id = migration.Id, version = ProductVersion.Text }
                );
            }

            return true;
        });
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
    public static List<string> ReadApplied(SqliteConnection connection) =>
        connection.HasTable(HistoryTable)
            ? connection.Query<string>($"SELECT MigrationId FROM {HistoryTable}").ToList()
            : [];

    private static void ApplyBaseline(SqliteConnection connection, TimeProvider time)
    {
        SchemaMigrator.RunMissingSteps(connection, Baseline, time);
        connection.Execute(
            $"CREATE TABLE IF NOT EXISTS {HistoryTable} (MigrationId TEXT NOT NULL PRIMARY KEY, ProductVersion TEXT NOT NULL)"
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
/// <param name="Script">The SQL that applies the migration.</param>
internal sealed record AppDbMigration(string Id, string Script);
