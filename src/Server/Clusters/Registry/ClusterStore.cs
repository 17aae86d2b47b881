using Jarvis.Server.Platform.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Clusters.Registry;

/// <summary>
/// The stored settings of a cluster that was added in the dashboard. Its token is in a separate file.
/// </summary>
internal sealed record StoredCluster
{
    public required string Key { get; init; }
    public required string Name { get; init; }

    /// <summary>The simulator scenario; null for a real cluster.</summary>
    public string? Scenario { get; init; }

    /// <summary>Null for a demo cluster, whose address changes at each start.</summary>
    public Uri? Address { get; init; }

    /// <summary>
    /// The fingerprint that the user trusted; null if the certificate is validated against public CAs.
    /// </summary>
    public string? Fingerprint { get; init; }
    public IReadOnlyList<Uri> LearnedEndpoints { get; init; } = [];
    public IReadOnlyList<string> LearnedFingerprints { get; init; } = [];
    public bool Paused { get; init; }

    /// <summary>Why the stored row is unusable; null if it is valid.</summary>
    public string? LoadError { get; init; }

    public ClusterOptions ToOptions(TokenFiles tokens) =>
        new()
        {
            Key = Key,
            Name = Name,
            Endpoints = [Address!],
            Fingerprints = Fingerprint is { } fingerprint ? [fingerprint] : [],
            TokenFile = tokens.GetPath(Key),
            LearnedEndpoints = LearnedEndpoints,
            LearnedFingerprints = LearnedFingerprints,
        };
}

/// <summary>
/// Stores added clusters and the paused state of all clusters. Every method throws <see cref="SqliteException"/> while
/// the database is unavailable.
/// </summary>
internal sealed class ClusterStore(AppDb db, TimeProvider clock)
{
    internal const string Owner = "cluster";
    internal const string Tables = """
        CREATE TABLE clusters (
            key TEXT PRIMARY KEY, name TEXT NOT NULL, scenario TEXT, address TEXT, fingerprint TEXT,
            learned_endpoints TEXT NOT NULL, learned_fingerprints TEXT NOT NULL, added_at INTEGER NOT NULL) WITHOUT ROWID;
        CREATE TABLE paused_clusters (key TEXT PRIMARY KEY) WITHOUT ROWID;
        """;

    /// <summary>Why the database is unavailable; null if it is available.</summary>
    public string? UnavailableReason => db.UnavailableReason;

    /// <summary>The added clusters, oldest first, and the keys of all that are paused.</summary>
    public Task<(IReadOnlyList<StoredCluster> Added, IReadOnlySet<string> Paused)> ReadAsync(
        CancellationToken cancellationToken
    ) => db.ReadAsync(ReadAll, cancellationToken);

    /// <summary>
    /// Like <see cref="ReadAsync"/>, for use outside the server, which may be running. Empty if no cluster was ever
    /// added.
    /// </summary>
    /// <exception cref="SqliteException">The file cannot be read.</exception>
    public static (IReadOnlyList<StoredCluster> Added, IReadOnlySet<string> Paused) ReadFrom(DataFolder folder)
    {
        var file = folder.File(AppDb.Name);
        return File.Exists(file) && DatabaseInspector.ReadVersions(file).ContainsKey(Owner)
            ? DatabaseInspector.Read(file, ReadAll)
            : ([], new HashSet<string>());
    }

    /// <summary>Inserts or updates the cluster.</summary>
    public Task SaveAsync(StoredCluster cluster, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => Save(connection, cluster), cancellationToken);

    /// <summary>
    /// Updates a cluster's settings and paused state in one transaction. A null argument leaves that part unchanged.
    /// </summary>
    public Task ChangeAsync(string key, StoredCluster? cluster, bool? paused, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                if (cluster is not null)
                {
                    Save(connection, cluster);
                }

                if (paused is true)
                {
                    Execute(connection, "INSERT OR IGNORE INTO paused_clusters VALUES ($key)", ("$key", key));
                }
                else if (paused is false)
                {
                    Execute(connection, "DELETE FROM paused_clusters WHERE key = $key", ("$key", key));
                }
            },
            cancellationToken
        );

    public Task RemoveAsync(string key, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                Execute(connection, "DELETE FROM clusters WHERE key = $key", ("$key", key));
                Execute(connection, "DELETE FROM paused_clusters WHERE key = $key", ("$key", key));
            },
            cancellationToken
        );

    private void Save(SqliteConnection connection, StoredCluster cluster) =>
        Execute(
            connection,
            """
            INSERT INTO clusters VALUES ($key, $name, $scenario, $address, $fingerprint, $endpoints, $fingerprints, $at)
            ON CONFLICT (key) DO UPDATE SET name = $name, scenario = $scenario, address = $address, fingerprint = $fingerprint,
                learned_endpoints = $endpoints, learned_fingerprints = $fingerprints
            """,
            ("$key", cluster.Key),
            ("$name", cluster.Name),
            ("$scenario", cluster.Scenario),
            ("$address", cluster.Address?.ToString()),
            ("$fingerprint", cluster.Fingerprint),
            ("$endpoints", string.Join('\n', cluster.LearnedEndpoints)),
            ("$fingerprints", string.Join('\n', cluster.LearnedFingerprints)),
            ("$at", clock.GetUtcNow().ToUnixTimeMilliseconds())
        );

    private static (IReadOnlyList<StoredCluster> Added, IReadOnlySet<string> Paused) ReadAll(
        SqliteConnection connection
    )
    {
        var paused = new HashSet<string>(StringComparer.Ordinal);
        using (var command = CreateCommand(connection, "SELECT key FROM paused_clusters"))
        using (var row = command.ExecuteReader())
        {
            while (row.Read())
            {
                paused.Add(row.GetString(0));
            }
        }

        List<StoredCluster> added = [];
        using (
            var command = CreateCommand(
                connection,
                "SELECT key, name, scenario, address, fingerprint, learned_endpoints, learned_fingerprints FROM clusters ORDER BY added_at, key"
            )
        )
        using (var row = command.ExecuteReader())
        {
            while (row.Read())
            {
                added.Add(Read(row) with { Paused = paused.Contains(row.GetString(0)) });
            }
        }

        return (added, paused);
    }

    // An invalid row affects only its own cluster.
    private static StoredCluster Read(SqliteDataReader row)
    {
        var cluster = new StoredCluster
        {
            Key = row.GetString(0),
            Name = row.GetString(1),
            Scenario = GetNullableString(row, 2),
            Fingerprint = GetNullableString(row, 4),
            LearnedFingerprints = GetLines(row, 6),
        };
        try
        {
            return cluster with
            {
                Address =
                    GetNullableString(row, 3) is { } address ? ParseAddress(address)
                    : cluster.Scenario is null ? throw new UriFormatException("the address is missing")
                    : null,
                LearnedEndpoints = [.. GetLines(row, 5).Select(ParseAddress)],
            };
        }
        catch (UriFormatException e)
        {
            return cluster with { LoadError = $"an address stored in {AppDb.Name} is invalid: {e.Message}" };
        }
    }

    private static Uri ParseAddress(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var address) && address.Scheme == Uri.UriSchemeHttps
            ? address
            : throw new UriFormatException($"'{text}' is not https://HOST:PORT");

    private static string? GetNullableString(SqliteDataReader row, int column) =>
        row.IsDBNull(column) ? null : row.GetString(column);

    private static string[] GetLines(SqliteDataReader row, int column) =>
        row.GetString(column).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private static void Execute(
        SqliteConnection connection,
        string sql,
        params ReadOnlySpan<(string Name, object? Value)> values
    )
    {
        using var command = CreateCommand(connection, sql);
        foreach (var (name, value) in values)
        {
            command.Parameters.AddWithValue(name, value ?? DBNull.Value);
        }

        command.ExecuteNonQuery();
    }

    private static SqliteCommand CreateCommand(SqliteConnection connection, string sql)
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        return command;
    }
}
