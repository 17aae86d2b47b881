using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>
/// A hand-written database schema, as migration steps that each run once. Never edit a released step; add a new one.
/// </summary>
/// <param name="Owner">The schema's name in lower case.</param>
/// <param name="Steps">SQL scripts. Step n migrates from version n to n + 1.</param>
public sealed record Schema(string Owner, params IReadOnlyList<string> Steps);

/// <summary>The schema version that this release writes to a database.</summary>
public sealed record SchemaTarget(string Database, string Owner, int Version);

/// <summary>The database was created by a newer release.</summary>
public sealed class SchemaTooNewException : Exception
{
    private const string Advice = "Reinstall the newer release, or restore a backup.";

    public SchemaTooNewException(string owner, long found, int supported)
        : base($"Schema '{owner}' is at version {found}, but this release supports only up to {supported}. {Advice}")
    { }

    public SchemaTooNewException(string migration)
        : base($"The database has the migration '{migration}', which this release does not know. {Advice}") { }
}

internal static class SchemaMigrator
{
    /// <summary>Migrates all schemas to their latest version in one transaction.</summary>
    public static void Apply(SqliteConnection connection, IEnumerable<Schema> schemas, TimeProvider time)
    {
        var all = schemas.ToList();
        if (all.GroupBy(s => s.Owner).FirstOrDefault(g => g.Count() > 1) is { } duplicate)
        {
            throw new InvalidOperationException(
                $"Two schemas are registered for '{duplicate.Key}'. Register one schema per feature, with several steps."
            );
        }

        ThrowIfTooNew(connection, all);
        var versions = ReadVersions(connection);
        if (all.All(schema => versions.GetValueOrDefault(schema.Owner) == schema.Steps.Count))
        {
            return;
        }

        using var transaction = connection.BeginTransaction(deferred: false);
        RunMissingSteps(connection, all, time);
        transaction.Commit();
    }

    public static void ThrowIfTooNew(SqliteConnection connection, IReadOnlyList<Schema> schemas)
    {
        var versions = ReadVersions(connection);
        if (schemas.FirstOrDefault(s => versions.GetValueOrDefault(s.Owner) > s.Steps.Count) is { } newer)
        {
            throw new SchemaTooNewException(newer.Owner, versions[newer.Owner], newer.Steps.Count);
        }
    }

    /// <summary>Runs and records the steps that the database lacks, in the caller's transaction.</summary>
    public static void RunMissingSteps(SqliteConnection connection, IReadOnlyList<Schema> schemas, TimeProvider time)
    {
        connection.Run(
            "CREATE TABLE IF NOT EXISTS schema_versions (owner TEXT PRIMARY KEY, version INTEGER NOT NULL, "
                + "at INTEGER NOT NULL) WITHOUT ROWID"
        );
        var versions = ReadVersions(connection);
        foreach (var schema in schemas)
        {
            foreach (var step in schema.Steps.Skip((int)versions.GetValueOrDefault(schema.Owner)))
            {
                connection.Run(step);
            }

            connection.Run(
                "INSERT INTO schema_versions VALUES ($0, $1, $2) ON CONFLICT (owner) DO UPDATE SET version = $1, at = $2",
                schema.Owner,
                schema.Steps.Count,
                time.GetUtcNow().ToUnixTimeMilliseconds()
            );
        }
    }

    public static SortedDictionary<string, long> ReadVersions(SqliteConnection connection)
    {
        var versions = new SortedDictionary<string, long>(StringComparer.Ordinal);
        if (connection.HasTable("schema_versions"))
        {
            using var command = connection.Command("SELECT owner, version FROM schema_versions");
            using var reader = command.ExecuteReader();
            while (reader.Read())
            {
                versions[reader.GetString(0)] = reader.GetInt64(1);
            }
        }

        return versions;
    }
}
