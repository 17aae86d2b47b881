using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Backups.Deletion;

/// <summary>Completes the record of a guest that is gone.</summary>
internal sealed class DeletionRecorder(
    DeletedGuestStore store,
    FormerGuestLoader formerGuests,
    Lazy<IEnumerable<IGuestData>> guestData
)
{
    /// <summary>Whether the guest with this VMID is the recorded one, on any node, or has been restored from it.</summary>
    /// <exception cref="ProxmoxException">The guest cannot be read.</exception>
    public static async Task<bool> ExistsAsync(
        DeletedGuestEntity guest,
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

        var type = row.Type == "lxc" ? GuestType.Lxc : GuestType.Qemu;
        var config = await client.GetGuestConfigNowAsync(node, type, vmid, cancellationToken);
        return GuestIdentity.FromSettings(config.Settings) == guest.Identity;
    }

    /// <summary>Deletes Jarvis's own data first, so that an interruption repeats that step.</summary>
    public async Task CompleteAsync(DeletedGuestEntity guest)
    {
        using var scope = AmbientScope.Enter(null);
        foreach (var data in guestData.Value)
        {
            await data.DeleteAsync(new(guest.Cluster, guest.Vmid, guest.Name), CancellationToken.None);
        }

        guest.IsPending = false;
        await store.SaveAsync(guest);
        await formerGuests.ReloadAsync(CancellationToken.None);
    }
}
