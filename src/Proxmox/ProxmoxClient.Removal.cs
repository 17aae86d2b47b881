using System.Text.Json;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>Whether no guest has the VMID. Unlike the guest lists, this includes guests that the token cannot see.</summary>
    public async Task<bool> IsVmidFreeAsync(int vmid, CancellationToken cancellationToken)
    {
        try
        {
            await ReadUncachedAsync<JsonElement>(
                ApiPath.Create("/cluster/nextid").WithQuery(new Form().Add("vmid", vmid)),
                cancellationToken
            );
            return true;
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.BadRequest && e.Errors.ContainsKey("vmid"))
        {
            return false;
        }
    }

    /// <summary>
    /// Destroys a guest and the disks that it owns. Proxmox refuses if the guest is running, locked, protected,
    /// replicated or an HA resource.
    /// </summary>
    public Task<Upid> DestroyGuestAsync(string node, GuestType type, int vmid, CancellationToken cancellationToken) =>
        StartTaskAsync(HttpMethod.Delete, GuestPath("", node, type, vmid), new Form(), cancellationToken);
}
