using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Protects the last backup of a guest whose VMID another guest has now, before that one's pruning deletes it.</summary>
internal static class LastBackups
{
    private const string Protected = "protected";

    public static Change DescribeProtection(StorageVolume backup) =>
        new(backup.VolId, "not protected", Protected) { Vmid = backup.VmId };

    /// <summary>Protects the backups that the plan lists. Call it before the change that prunes.</summary>
    /// <exception cref="TaskFailedException">A backup could not be protected.</exception>
    public static async Task ProtectAsync(
        Plan? plan,
        LiveCluster cluster,
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        foreach (var row in plan?.Changes.Where(row => row is { After: Protected, Vmid: not null }) ?? [])
        {
            var name = row.What.Split(':')[0];
            var home = cluster.Current.Guest(row.Vmid!.Value)?.Node;
            var storage = cluster.Current.View.Storages.FirstOrDefault(s =>
                s.Name == name && s.Status is StorageStatus.Available && (s.Node ?? home) == home
            );
            try
            {
                var node = storage?.QueryNode ?? throw CreateFailure(row, $"{name} is not available");
                await client.SetBackupProtectionAsync(node, name, row.What, true, cancellationToken);
            }
            catch (ProxmoxException e) when (e.Kind is not ProxmoxFailure.Forbidden)
            {
                throw CreateFailure(row, e.Reason ?? e.Message);
            }
        }
    }

    private static TaskFailedException CreateFailure(Change row, string reason) =>
        new(
            $"Cannot protect {row.What}, the last backup of an earlier guest with this ID: {reason.TrimEnd('.')}. "
                + "Nothing was pruned. Protect it in Proxmox, or delete that guest's backups."
        );
}
