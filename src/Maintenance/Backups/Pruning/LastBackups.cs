using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>The plan of a change that prunes, and the backups that it protects first.</summary>
internal sealed record PruningPlan(Plan Plan, IReadOnlyList<StorageVolume> BackupsToProtect);

/// <summary>Protects the last backup of a guest whose VMID another guest has now, before that one's pruning deletes it.</summary>
internal static class LastBackups
{
    public static Change DescribeProtection(StorageVolume backup) =>
        new(backup.VolId, "not protected", "protected") { Vmid = backup.VmId };

    /// <summary>Call it before the change that prunes.</summary>
    /// <exception cref="TaskFailedException">A backup could not be protected.</exception>
    public static async Task ProtectAsync(
        IEnumerable<StorageVolume> backups,
        LiveCluster cluster,
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        foreach (var backup in backups.DistinctBy(backup => backup.VolId))
        {
            var name = backup.VolId.Split(':')[0];
            var home = backup.VmId is { } vmid ? cluster.Current.Guest(vmid)?.Node : null;
            var storage = cluster.Current.View.Storages.FirstOrDefault(s =>
                s.Name == name && s.Status is StorageStatus.Available && (s.Node ?? home) == home
            );
            try
            {
                var node = storage?.QueryNode ?? throw CreateFailure(backup, $"{name} is not available");
                await client.SetBackupProtectionAsync(node, name, backup.VolId, true, cancellationToken);
            }
            catch (ProxmoxException e) when (e.Kind is not ProxmoxFailure.Forbidden)
            {
                throw CreateFailure(backup, e.Reason ?? e.Message);
            }
        }
    }

    private static TaskFailedException CreateFailure(StorageVolume backup, string reason) =>
        new(
            $"Cannot protect {backup.VolId}, the last backup of an earlier guest with this ID: {reason.TrimEnd('.')}. "
                + "Nothing was pruned. Protect it in Proxmox, or delete that guest's backups."
        );
}
