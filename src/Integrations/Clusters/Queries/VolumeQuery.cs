using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>Lists the content of a storage for the route and the tool.</summary>
internal static class VolumeQuery
{
    /// <summary>Returns the volumes in the caller's scope, newest first. A null content type selects all.</summary>
    public static async Task<IReadOnlyList<StorageVolume>> ReadAsync(
        ProxmoxClient client,
        LiveCluster cluster,
        StorageView storage,
        string? content,
        CancellationToken cancellationToken
    )
    {
        // A shared storage may be restricted to some nodes, so the node that a caller names may not have it.
        var rows = await client.GetStorageContentAsync(
            storage.QueryNode!,
            storage.Name,
            content,
            null,
            cancellationToken
        );
        return
        [
            .. rows.Where(row => BackupOwner.IsVisible(row, cluster))
                .OrderByDescending(row => row.CTime ?? 0)
                .ThenBy(row => row.VolId, StringComparer.Ordinal),
        ];
    }
}
