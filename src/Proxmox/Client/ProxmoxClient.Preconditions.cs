using System.Text.Json;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

// Reads that tell whether Proxmox will accept a write.
public sealed partial class ProxmoxClient
{
    /// <summary>Returns the HA rules that block a container's migration. <see cref="ProxmoxFailure.NotSupported"/> before Proxmox VE 9.</summary>
    public Task<MigrationCheck> CheckContainerMigrationAsync(
        string node,
        int vmid,
        string? target,
        CancellationToken cancellationToken
    ) =>
        ReadUncachedAsync<MigrationCheck>(
            GuestPath("/migrate", node, ApiGuestType.Lxc, vmid).WithQuery(new Form().Add("target", target)),
            cancellationToken
        );

    /// <summary>Returns the HA resources, from a response no older than <paramref name="maxAge"/>.</summary>
    public Task<IReadOnlyList<HaResource>> GetHaResourcesAsync(TimeSpan maxAge, CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<HaResource>>(ApiPath.Create("/cluster/ha/resources"), maxAge, cancellationToken);

    /// <summary>Returns the HA rules. <see cref="ProxmoxFailure.NotSupported"/> before Proxmox VE 9.</summary>
    public Task<IReadOnlyList<HaRule>> GetHaRulesAsync(TimeSpan maxAge, CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<HaRule>>(ApiPath.Create("/cluster/ha/rules"), maxAge, cancellationToken);

    /// <summary>Returns the HA groups. Fails once Proxmox VE 9 has migrated them to rules.</summary>
    /// <remarks>A member's default priority is 0. Other nodes have -1, unless the group is <c>restricted</c>.</remarks>
    public Task<IReadOnlyList<HaGroup>> GetHaGroupsAsync(TimeSpan maxAge, CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<HaGroup>>(ApiPath.Create("/cluster/ha/groups"), maxAge, cancellationToken);

    /// <summary>Returns the guest's configuration at the time of a snapshot.</summary>
    public async Task<GuestConfig> GetSnapshotConfigAsync(
        string node,
        ApiGuestType type,
        int vmid,
        string snapshot,
        CancellationToken cancellationToken
    ) =>
        new(
            await ReadAsync<IReadOnlyDictionary<string, JsonElement>>(
                GuestPath("/snapshot/{snapname}/config", node, type, vmid, snapshot),
                options.StatusAge,
                cancellationToken
            )
        );

    /// <summary>Returns the guest configuration stored in a backup. Needs VM.Backup and Datastore.AllocateSpace.</summary>
    public async Task<GuestConfig> GetBackupConfigAsync(string node, string volume, CancellationToken cancellationToken)
    {
        var file = await ReadAsync<JsonElement>(
            ApiPath.Create("/nodes/{node}/vzdump/extractconfig", node).WithQuery(new Form().Add("volume", volume)),
            options.StorageAge,
            cancellationToken
        );
        return new(file.ToString());
    }

    /// <summary>Returns the retention that applies to a manual backup, such as <c>keep-last=3</c>: the storage's, or else that of vzdump.conf.</summary>
    public async Task<string?> GetBackupRetentionAsync(string node, string storage, CancellationToken cancellationToken)
    {
        var defaults = await ReadUncachedAsync<IReadOnlyDictionary<string, JsonElement>>(
            ApiPath.Create("/nodes/{node}/vzdump/defaults", node).WithQuery(new Form().Add("storage", storage)),
            cancellationToken
        );
        return defaults.TryGetValue("prune-backups", out var retention) ? retention.ToString() : null;
    }

    /// <summary>Returns one guest's backups on a storage, uncached.</summary>
    public Task<IReadOnlyList<StorageVolume>> GetGuestBackupsNowAsync(
        string node,
        string storage,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        ReadUncachedAsync<IReadOnlyList<StorageVolume>>(
            ApiPath
                .Create("/nodes/{node}/storage/{storage}/content", node, storage)
                .WithQuery(new Form().Add("content", "backup").Add("vmid", vmid)),
            cancellationToken
        );

    /// <summary>Returns the networks that a guest can attach to: Linux bridges, OVS bridges and SDN VNets.</summary>
    /// <remarks>From Proxmox VE 8, a bridge is listed only with SDN.Audit or SDN.Use on it.</remarks>
    public Task<IReadOnlyList<NetworkInterface>> GetBridgesAsync(string node, CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<NetworkInterface>>(
            ApiPath.Create("/nodes/{node}/network", node).WithQuery(new Form().Add("type", "any_bridge")),
            options.StatusAge,
            cancellationToken
        );
}
