using System.Data.Common;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>
/// Gives commands access to <c>jarvis.db</c> without a server. Never migrates: only the server does, after a backup.
/// </summary>
internal static partial class OfflineAppDb
{
    /// <exception cref="DbException">The file cannot be read.</exception>
    public static T Read<T>(DataFolder folder, Func<AppDbContext, T> read) =>
        DatabaseInspector.Read(folder.File(AppDb.Name), connection =>
        {
            using var context = new AppDbContext(connection);
            return read(context);
        });

    /// <summary>Runs a write in a transaction.</summary>
    /// <exception cref="DbException">The file cannot be written.</exception>
    public static T Write<T>(DataFolder folder, Func<AppDbContext, T> write)
    {
        using var connection = new SqliteFile(folder.File(AppDb.Name), TimeProvider.System).OpenWriter();
        using var context = new AppDbContext(connection);
        return context.RunInTransaction(write);
    }

    /// <summary>Whether the file is missing, or a pending migration may change the tables of a schema.</summary>
    /// <exception cref="DbException">The file cannot be read.</exception>
    /// <exception cref="SchemaTooNewException">A newer release has migrated the database.</exception>
    public static bool NeedsMigration(DataFolder folder, string schema) =>
        !File.Exists(folder.File(AppDb.Name)) || DatabaseInspector.Read(folder.File(AppDb.Name), connection =>
        {
            // The baseline changes nothing in a schema that already has all of its steps.
            var pending = AppDbMigrator.GetPending(connection, AppDbMigrator.Migrations);
            var steps = AppDbMigrator.Baseline.Single(s => s.Owner == schema).Steps;
            return pending.Exists(migration =>
                    migration != AppDbMigrator.Migrations[0] && ChangesTables(migration, steps)
                )
                || !connection.HasTable("schema_versions")
                || SchemaMigrator.ReadVersions(connection).GetValueOrDefault(schema) < steps.Count;
        });

    // EF Core puts every table name in its scripts in double quotes.
    private static bool ChangesTables(AppDbMigration migration, IEnumerable<string> steps) =>
        steps
            .SelectMany(step => CreatedTable().Matches(step))
            .Any(table => migration.Script.Contains($"\"{table.Groups[1].Value}\"", StringComparison.Ordinal));

    [GeneratedRegex(@"CREATE TABLE (?:IF NOT EXISTS )?(\w+)")]
    private static partial Regex CreatedTable();
}
