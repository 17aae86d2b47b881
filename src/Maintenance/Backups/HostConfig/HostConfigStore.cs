using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Maintenance.Backups;

/// <summary>A version with its decrypted archive.</summary>
internal sealed record StoredHostConfig(HostConfigVersion Version, byte[] Archive, IReadOnlyList<string> ExcludedPaths);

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
            context =>
                context
                    .Set<HostConfigEntity>()
                    .OrderByDescending(e => e.Id)
                    .Select(e => new HostConfigVersion(
                        e.Id,
                        e.Cluster,
                        e.Node,
                        e.CreatedAt,
                        e.CheckedAt,
                        e.CreatedBy,
                        e.FileCount,
                        e.SizeBytes
                    ))
                    .ToList(),
            cancellationToken
        );

    /// <exception cref="SecretUnavailableException">The version cannot be decrypted.</exception>
    public async Task<StoredHostConfig?> FindAsync(long id, CancellationToken cancellationToken) =>
        await db.ReadAsync(context => context.Find<HostConfigEntity>(id), cancellationToken) is { } row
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
        var latest = await db.ReadAsync(
            context => NewestFirst(context, cluster, node).FirstOrDefault(),
            cancellationToken
        );
        if (latest is not null && HasSameFiles(latest, snapshot))
        {
            latest.CheckedAt = now;
            await db.WriteAsync(
                context =>
                    context
                        .Set<HostConfigEntity>()
                        .Where(e => e.Id == latest.Id)
                        .ExecuteUpdate(update =>
                            update.SetProperty(e => e.CheckedAt, now).SetProperty(e => e.ExcludedPaths, excludedPaths)
                        ),
                cancellationToken
            );
            return new(ToVersion(latest), Changed: false);
        }

        var archive = HostConfigArchive.Write(snapshot.Files);
        var row = new HostConfigEntity
        {
            Cluster = cluster,
            Node = node,
            CreatedAt = now,
            CheckedAt = now,
            CreatedBy = user,
            FileCount = snapshot.Files.Count,
            SizeBytes = archive.Length,
            ExcludedPaths = excludedPaths,
            Payload = protector.Protect(GetPurpose(cluster, node), Convert.ToBase64String(archive)),
        };
        await db.WriteAsync(
            context =>
            {
                context.Insert(row);
                var surplus = NewestFirst(context, cluster, node).Skip(MaxVersionsPerNode).Select(e => e.Id).ToList();
                var cutoff = now - Retention;
                context
                    .Set<HostConfigEntity>()
                    .Where(e => surplus.Contains(e.Id) || (e.Cluster == cluster && e.CheckedAt < cutoff))
                    .ExecuteDelete();
            },
            cancellationToken
        );
        return new(ToVersion(row), Changed: true);
    }

    /// <inheritdoc cref="Delete"/>
    public Task DeleteAsync(string cluster, string? node, CancellationToken cancellationToken) =>
        db.WriteAsync(context => Delete(context, cluster, node), cancellationToken);

    /// <summary>Deletes the versions of a node, or of a whole cluster if <paramref name="node"/> is null.</summary>
    public static void Delete(AppDbContext context, string cluster, string? node) =>
        context
            .Set<HostConfigEntity>()
            .Where(e => e.Cluster == cluster && (node == null || e.Node == node))
            .ExecuteDelete();

    private static IQueryable<HostConfigEntity> NewestFirst(AppDbContext context, string cluster, string node) =>
        context.Set<HostConfigEntity>().Where(e => e.Cluster == cluster && e.Node == node).OrderByDescending(e => e.Id);

    private static string GetPurpose(string cluster, string node) => $"host-config/{cluster}/{node}";

    private static HostConfigVersion ToVersion(HostConfigEntity row) =>
        new(row.Id, row.Cluster, row.Node, row.CreatedAt, row.CheckedAt, row.CreatedBy, row.FileCount, row.SizeBytes);

    private byte[] Decrypt(HostConfigEntity row) =>
        Convert.FromBase64String(protector.Unprotect(GetPurpose(row.Cluster, row.Node), row.Payload));

    private bool HasSameFiles(HostConfigEntity row, HostConfigSnapshot snapshot)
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
