using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Backups;

/// <summary>Completes the record of a guest that is gone.</summary>
internal sealed class DeletionRecorder(
    DeletedGuestStore store,
    LiveClusters clusters,
    GuestDataCleaner cleaner,
    GuestTracker tracker
)
{
    /// <summary>Whether the guest with this VMID is the recorded one, on any node, or has been restored from it.</summary>
    /// <exception cref="ProxmoxException">The guest cannot be read.</exception>
    public static async Task<bool> ExistsAsync(
        LiveCluster cluster,
        DeletionRecord guest,
        int vmid,
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        client.Forget();
        var resources = await client.GetResourcesAsync(TimeSpan.Zero, cancellationToken);
        if (resources.FirstOrDefault(r => r.Type is "qemu" or "lxc" && r.VmId == vmid) is not { Node: { } node } row)
        {
            // The token may not see the guest.
            return !await client.IsVmidFreeAsync(vmid, cancellationToken);
        }

        var type = row.Type == "lxc" ? ApiGuestType.Lxc : ApiGuestType.Qemu;
        var config = await client.GetGuestConfigNowAsync(node, type, vmid, cancellationToken);
        var marks = GuestMarks.From(config.Settings);
        var known = cluster
            .Ledger.Find(guest.Vmid)
            ?.Tenures.FindLast(tenure => tenure.Identity == guest.Identity)
            ?.Marks;
        return marks.Hash == guest.Identity || known?.Compare(marks) is MarkMatch.Same;
    }

    /// <summary>Deletes Jarvis's own data first, so that an interruption repeats that step.</summary>
    public async Task CompleteAsync(DeletionRecord guest)
    {
        var cluster = clusters.Find(guest.Cluster);
        await cleaner.CleanDeletedAsync(cluster, new(guest.Cluster, guest.Vmid, guest.Name), guest.Identity);
        if (cluster is not null)
        {
            await tracker.SaveAsync(cluster, CancellationToken.None);
        }

        await store.SaveAsync(guest with { IsPending = false });
    }
}
