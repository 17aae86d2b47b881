using System.Text.Json;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>Whether no guest has the VMID. Unlike the guest lists, this includes guests that the token cannot see.</summary>
    public async Task<bool> IsVmidFreeAsync(int vmid, CancellationToken cancellationToken) =>
        await FindVmidObstacleAsync(vmid, cancellationToken) is not { } obstacle || IsIdPolicyError(obstacle);

    /// <summary>Whether an obstacle comes from the datacenter's <c>next-id</c> option, and not from an existing guest.</summary>
    public static bool IsIdPolicyError(string obstacle) =>
        obstacle.Contains("next-id range", StringComparison.Ordinal)
        || obstacle.Contains("was used before", StringComparison.Ordinal);

    /// <summary>Returns Proxmox's reason why a new guest cannot get the VMID, or null if it can.</summary>
    public async Task<string?> FindVmidObstacleAsync(int vmid, CancellationToken cancellationToken)
    {
        try
        {
            await ReadUncachedAsync<JsonElement>(
                ApiPath.Create("/cluster/nextid").WithQuery(new Form().Add("vmid", vmid)),
                cancellationToken
            );
            return null;
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.BadRequest && e.Errors.ContainsKey("vmid"))
        {
            return e.Errors["vmid"].Trim();
        }
    }

    /// <summary>
    /// Destroys a guest and the disks that it owns. Proxmox refuses if the guest is running, locked, protected,
    /// replicated or an HA resource.
    /// </summary>
    public Task<Upid> DestroyGuestAsync(
        string node,
        ApiGuestType type,
        int vmid,
        CancellationToken cancellationToken
    ) => StartTaskAsync(HttpMethod.Delete, GuestPath("", node, type, vmid), new Form(), cancellationToken);

    /// <summary>
    /// Like <see cref="DestroyGuestAsync"/>, but also removes the guest from HA, replication and backup jobs. A backup job
    /// that lists no other guest is deleted. Replicated disks stay on their nodes.
    /// </summary>
    public Task<Upid> PurgeGuestAsync(string node, ApiGuestType type, int vmid, CancellationToken cancellationToken) =>
        StartTaskAsync(
            HttpMethod.Delete,
            GuestPath("", node, type, vmid),
            new Form().Add("purge", true),
            cancellationToken
        );

    /// <summary>Sets whether a backup is protected from pruning and deletion.</summary>
    public Task SetBackupProtectionAsync(
        string node,
        string storage,
        string volume,
        bool isProtected,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            HttpMethod.Put,
            ApiPath.Create("/nodes/{node}/storage/{storage}/content/{volume}", node, storage, volume),
            new Form().Add("protected", isProtected),
            cancellationToken
        );
}
