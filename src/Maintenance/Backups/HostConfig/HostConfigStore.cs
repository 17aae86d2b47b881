using Dapper;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Maintenance.Backups;

/// <summary>A version with its decrypted archive.</summary>
internal sealed record StoredHostConfig(HostConfigVersion Version, byte[] Archive, IReadOnlyList<string> ExcludedPaths);

/// <summary>A stored version. <c>ExcludedPaths</c> has one path per line, and <c>Payload</c> is the encrypted archive.</summary>
internal sealed record HostConfigRow(
    long Id,
    string Cluster,
    string Node,
    DateTimeOffset CreatedAt,
    DateTimeOffset CheckedAt,
    string? CreatedBy,
    int FileCount,
    long SizeBytes,
    string ExcludedPaths,
    string Payload
);

/// <summary>Stores the versions of the nodes' configuration, encrypted, and applies their retention.</summary>
internal sealed class HostConfigStore(AppDb db, SecretProtector protector, TimeProvider time)
{
    [Limit("Versions of the host configuration per node")]
    public const int MaxVersionsPerNode = 30;
    private const int MaxExcludedPaths = 100;

    [Limit("Retention of a version of the host configuration after it last matched the node")]
    private static readonly TimeSpan Retention = TimeSpan.FromDays(365);

    /// <summary>Lists the versions of all nodes, newest first.</summary>
    public Task<List<HostConfigVersion>> ListAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection
                    .Query<HostConfigVersion>(
                        """
                        SELECT id, cluster, node, created_at, checked_at, created_by, file_count, size_bytes
                        FROM host_config_versions ORDER BY id DESC
                        """
                    )
                    .ToList(),
            cancellationToken
        );

    /// <exception cref="SecretUnavailableException">The version cannot be decrypted.</exception>
    public async Task<StoredHostConfig?> FindAsync(long id, CancellationToken cancellationToken) =>
        await db.ReadAsync(connection => Find(connection, id), cancellationToken) is { } row
            ? new(ToVersion(row), Decrypt(row), row.ExcludedPaths.Split('\n', StringSplitOptions.RemoveEmptyEntries))
            : null;

    /// <summary>Adds a version, unless the node's latest version has the same files.</summary>
    /// <exception cref="IOException">The encryption key is unavailable.</exception>
    public async Task<HostConfigBackupResult> SaveAsync(
        string cluster,
        string node,
        HostConfigSnapshot snapshot,
        string? user,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var excludedPaths = string.Join('\n', snapshot.ExcludedPaths.Take(MaxExcludedPaths));
        var latest = await db.ReadAsync(connection => FindLatest(connection, cluster, node), cancellationToken);
        if (latest is not null && HasSameFiles(latest, snapshot))
        {
            await db.WriteAsync(
                connection =>
                    connection.Execute(
                        "UPDATE host_config_versions SET checked_at = @now, excluded_paths = @excludedPaths WHERE id = @Id",
                        new
                        {
                            now,
                            excludedPaths,
                            latest.Id,
                        }
                    ),
                cancellationToken
            );
            return new(ToVersion(latest with { CheckedAt = now }), Changed: false);
        }

        var archive = HostConfigArchive.Write(snapshot.Files);
        var payload = protector.Protect(GetPurpose(cluster, node), Convert.ToBase64String(archive));
        var row = new HostConfigRow(
            Id: 0,
            cluster,
            node,
            CreatedAt: now,
            CheckedAt: now,
            user,
            snapshot.Files.Count,
            archive.Length,
            excludedPaths,
            payload
        );
        var id = await db.WriteAsync(connection => Add(connection, row), cancellationToken);
        return new(ToVersion(row with { Id = id }), Changed: true);
    }

    /// <inheritdoc cref="Delete"/>
    public Task DeleteAsync(string cluster, string? node, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => Delete(connection, cluster, node), cancellationToken);

    /// <summary>Deletes the versions of a node, or of a whole cluster if <paramref name="node"/> is null.</summary>
    public static void Delete(SqliteConnection connection, string cluster, string? node) =>
        connection.Execute(
            "DELETE FROM host_config_versions WHERE cluster = @cluster AND (@node IS NULL OR node = @node)",
            new { cluster, node }
        );

    private static HostConfigRow? Find(SqliteConnection connection, long id) =>
        connection.QueryFirstOrDefault<HostConfigRow>("SELECT * FROM host_config_versions WHERE id = @id", new { id });

    private static HostConfigRow? FindLatest(SqliteConnection connection, string cluster, string node) =>
        connection.QueryFirstOrDefault<HostConfigRow>(
            "SELECT * FROM host_config_versions WHERE cluster = @cluster AND node = @node ORDER BY id DESC LIMIT 1",
            new { cluster, node }
        );

    /// <summary>Inserts a version, applies retention, and returns the new ID.</summary>
    private static long Add(SqliteConnection connection, HostConfigRow row)
    {
        var id = connection.QuerySingle<long>(
            """
            INSERT INTO host_config_versions
                (cluster, node, created_at, checked_at, created_by, file_count, size_bytes, excluded_paths, payload)
            VALUES (@Cluster, @Node, @CreatedAt, @CheckedAt, @CreatedBy, @FileCount, @SizeBytes, @ExcludedPaths, @Payload)
            RETURNING id
            """,
            row
        );
        connection.Execute(
            """
            DELETE FROM host_config_versions WHERE cluster = @Cluster AND (checked_at < @cutoff OR id IN (
                SELECT id FROM host_config_versions WHERE cluster = @Cluster AND node = @Node
                ORDER BY id DESC LIMIT -1 OFFSET @max))
            """,
            new
            {
                row.Cluster,
                row.Node,
                cutoff = row.CreatedAt - Retention,
                max = MaxVersionsPerNode,
            }
        );
        return id;
    }

    private static string GetPurpose(string cluster, string node) => $"host-config/{cluster}/{node}";

    private static HostConfigVersion ToVersion(HostConfigRow row) =>
        new(row.Id, row.Cluster, row.Node, row.CreatedAt, row.CheckedAt, row.CreatedBy, row.FileCount, row.SizeBytes);

    private byte[] Decrypt(HostConfigRow row) =>
        Convert.FromBase64String(protector.Unprotect(GetPurpose(row.Cluster, row.Node), row.Payload));

    private bool HasSameFiles(HostConfigRow row, HostConfigSnapshot snapshot)
    {
        try
        {
            return !HostConfigComparer.HasChanges(HostConfigArchive.Read(Decrypt(row)), snapshot.Files);
        }
        catch (Exception e) when (e is SecretUnavailableException or InvalidDataException)
        {
            // An unreadable version is no backup, so a new one is needed.
            return false;
        }
    }
}
