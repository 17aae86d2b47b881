using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Platform.Persistence;

/// <summary>
/// The database schema of one feature, as migration steps that each run once. Never edit a released step; add a new
/// one.
/// </summary>
/// <param name="Owner">The feature's name in lower case, such as <c>auth</c>.</param>
/// <param name="Steps">SQL scripts. Step n migrates from version n to n + 1.</param>
public sealed record Schema(string Owner, params IReadOnlyList<string> Steps);

/// <summary>
/// A table whose rows belong to the account in their <c>person</c> column. They are deleted with the account, so that a
/// later account with the same name does not inherit them.
/// </summary>
public sealed record PersonalTable(string Name);

/// <summary>The database was created by a newer release.</summary>
public sealed class SchemaTooNewException(string owner, long found, int supported)
    : Exception(
        $"Schema '{owner}' is at version {found}, but this release supports only up to {supported}. "
            + $"Reinstall the newer release, or restore a backup."
    );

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

        if (all.All(schema => ReadVersion(connection, schema.Owner) == schema.Steps.Count))
        {
            return;
        }

        using var transaction = connection.BeginTransaction(deferred: false);
        Execute(
            connection,
            "CREATE TABLE IF NOT EXISTS schema_versions (owner TEXT PRIMARY KEY, version INTEGER NOT "
                + "NULL, at INTEGER NOT NULL) WITHOUT ROWID"
        );
        foreach (var schema in all)
        {
            var version = ReadVersion(connection, schema.Owner);
            if (version > schema.Steps.Count)
            {
                throw new SchemaTooNewException(schema.Owner, version, schema.Steps.Count);
            }

            foreach (var step in schema.Steps.Skip((int)version))
            {
                Execute(connection, step);
            }

            Execute(
                connection,
                "INSERT INTO schema_versions VALUES ($owner, $version, $at) ON CONFLICT (owner) DO UPDATE SET "
                    + "version = $version, at = $at",
                ("$owner", schema.Owner),
                ("$version", schema.Steps.Count),
                ("$at", time.GetUtcNow().ToUnixTimeMilliseconds())
            );
        }

        transaction.Commit();
    }

    private static long ReadVersion(SqliteConnection connection, string owner)
    {
        using var exists = connection.CreateCommand();
        exists.CommandText = "SELECT 1 FROM sqlite_master WHERE name = 'schema_versions'";
        if (exists.ExecuteScalar() is null)
        {
            return 0;
        }

        using var command = connection.CreateCommand();
        command.CommandText = "SELECT version FROM schema_versions WHERE owner = $owner";
        command.Parameters.AddWithValue("$owner", owner);
        return command.ExecuteScalar() as long? ?? 0;
    }

    private static void Execute(
        SqliteConnection connection,
        string sql,
        params ReadOnlySpan<(string Name, object Value)> values
    )
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        foreach (var (name, value) in values)
        {
            command.Parameters.AddWithValue(name, value);
        }

        command.ExecuteNonQuery();
    }
}
