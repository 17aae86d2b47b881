using Jarvis.Safety;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Http;
using GuestConfig = Jarvis.Proxmox.GuestConfig;

namespace Jarvis.Server.Backups.Inventory;

/// <summary>Reads the guest's configuration that a backup contains.</summary>
internal static class BackupConfigQuery
{
    /// <summary>A backup does not change, and the dashboard plans a restore again with each change of the selection.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(10);

    public static Task<Result<GuestConfig, ApiError>> ReadAsync(
        LookupService lookups,
        LiveCluster cluster,
        StorageView storage,
        BackupFile backup,
        CancellationToken cancellationToken
    ) =>
        lookups.ListStorageAsync(
            cluster,
            $"configuration in {storage.Id} {backup.VolumeId}",
            MaxAge,
            1,
            client =>
                client.GetBackupConfigAsync(
                    storage.Node ?? storage.QueryNode!,
                    backup.VolumeId,
                    CancellationToken.None
                ),
            cancellationToken
        );
}
