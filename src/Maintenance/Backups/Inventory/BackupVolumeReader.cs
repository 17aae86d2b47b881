using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>A backup volume as currently listed by its storage. <c>Node</c> is a node that can access it.</summary>
internal sealed record BackupVolume(
    string VolId,
    StorageView Storage,
    string Node,
    GuestType? Type,
    int? Vmid,
    DateTimeOffset? At,
    long? Bytes,
    bool Protected,
    bool IsUnfinished
)
{
    /// <summary>If set, a guest that has the VMID now is a different guest.</summary>
    public bool IsOfEarlierGuest { get; init; }
}

/// <summary>Reads backup volumes directly from the storages, without caching.</summary>
internal sealed class BackupVolumeReader(LiveStateReader guestReader, ClusterReaders readers)
{
    /// <summary>
    /// Finds the backups with a volume ID. There can be one per node if several nodes have a local storage of that
    /// name.
    /// </summary>
    /// <exception cref="ProxmoxException">A storage that may contain the backup cannot be read.</exception>
    public async Task<IReadOnlyList<BackupVolume>> FindAsync(
        LiveCluster cluster,
        string volume,
        string? node,
        CancellationToken cancellationToken
    )
    {
        var storage = volume.Split(':')[0];
        var storages = GetBackupStorages(cluster)
            .Where(s => s.Name == storage && (node is null || s.Node is null || s.Node == node));
        var listings = await Task.WhenAll(
            storages.Select(backupStorage => ReadAsync(cluster, backupStorage, cancellationToken))
        );
        return [.. listings.SelectMany(b => b).Where(b => b.VolId == volume)];
    }

    /// <summary>Returns the backup that the safety gate resolved.</summary>
    public async Task<BackupVolume> GetAsync(
        LiveCluster cluster,
        VolumeId volume,
        string? node,
        CancellationToken cancellationToken
    ) =>
        await FindAsync(cluster, volume.Value, node, cancellationToken) is [var backup, ..]
            ? backup
            : throw new InvalidOperationException($"Backup {volume} no longer exists in cluster {cluster.Key}.");

    /// <summary>Distinguishes a backup that Proxmox hides from the token from a backup that does not exist.</summary>
    /// <exception cref="InvalidOperationException">
    /// The token cannot list the backups on the volume's storage.
    /// </exception>
    public async Task RequireListableAsync(LiveCluster cluster, string volume, CancellationToken cancellationToken)
    {
        var storage = volume.Split(':')[0];
        if (
            GetBackupStorages(cluster).Any(s => s.Name == storage)
            && !PermissionEvaluator.CanListBackups(
                await guestReader.GetClient(cluster).GetPermissionsAsync(cancellationToken),
                storage
            )
        )
        {
            var denial = PermissionDenial.ForHiddenBackups(readers.GetTokenId(cluster), $"/storage/{storage}");
            throw new InvalidOperationException(denial.Message).WithFixCommands(denial.Commands);
        }
    }

    /// <summary>Returns a guest's finished backups on all readable storages, newest first.</summary>
    public async Task<IReadOnlyList<BackupVolume>> GetForGuestAsync(
        LiveCluster cluster,
        int vmid,
        CancellationToken cancellationToken
    )
    {
        var listings = await Task.WhenAll(
            GetBackupStorages(cluster)
                .Select(async backupStorage =>
                {
                    try
                    {
                        return await ReadAsync(cluster, backupStorage, cancellationToken);
                    }
                    catch (ProxmoxException)
                    {
                        // Backups on an unreadable storage cannot be restored, so they do not count.
                        return [];
                    }
                })
        );
        var finished = listings.SelectMany(b => b).Where(b => b.Vmid == vmid && !b.IsUnfinished);
        return [.. finished.OrderByDescending(b => b.At)];
    }

    /// <summary>Returns the backup storages that are available on a node.</summary>
    public static IReadOnlyList<StorageView> GetStoragesOnNode(LiveCluster cluster, string node) =>
        [.. GetBackupStorages(cluster).Where(s => s.StatusOn(node) is StorageStatus.Available)];

    private static IEnumerable<StorageView> GetBackupStorages(LiveCluster cluster) =>
        cluster.Current.View.Storages.Where(s =>
            s is { Missing: false, Status: StorageStatus.Available }
            && s.Content.Contains("backup", StringComparer.Ordinal)
        );

    private async Task<IReadOnlyList<BackupVolume>> ReadAsync(
        LiveCluster cluster,
        StorageView backupStorage,
        CancellationToken cancellationToken
    )
    {
        if ((backupStorage.Node ?? backupStorage.QueryNode) is not { } node)
        {
            return [];
        }

        var rows = await guestReader
            .GetClient(cluster)
            .GetStorageContentNowAsync(node, backupStorage.Name, "backup", cancellationToken);
        return
        [
            .. rows.Select(r => new BackupVolume(
                r.VolId,
                backupStorage,
                node,
                BackupOwner.GetGuestType(r),
                r.VmId,
                r.CTime is > 0 and <= TimestampLimits.MaxUnixSeconds
                    ? DateTimeOffset.FromUnixTimeSeconds(r.CTime.Value)
                    : null,
                r.Size,
                r.Protected is true,
                UnfinishedBackup.Matches(r)
            )
            {
                IsOfEarlierGuest = !BackupOwner.Find(r, cluster.Ledger).IsCurrent,
            }),
        ];
    }
}
