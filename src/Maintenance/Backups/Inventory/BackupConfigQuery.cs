using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Reads the guest's configuration that a backup contains.</summary>
internal static class BackupConfigQuery
{
    /// <summary>A backup does not change, and the dashboard plans a restore again with each change of the selection.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(10);

    public static Task<Result<GuestConfig, ApiError>> ReadAsync(
        ClusterReaders readers,
        LiveCluster cluster,
        StorageView storage,
        BackupFile backup,
        CancellationToken cancellationToken
    ) =>
        readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(
                MaxAge,
                client =>
                    client.GetBackupConfigAsync(storage.Node ?? storage.QueryNode!, backup.VolumeId, cancellationToken),
                cancellationToken
            );
}
