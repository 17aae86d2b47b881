using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>
    /// Returns a node's physical disks. Slow while disks spin up. Without SMART data, sleeping disks are not woken.
    /// </summary>
    /// <remarks>Needs Sys.Audit on <c>/</c> or on the node.</remarks>
    public Task<IReadOnlyList<DiskRow>> GetDisksAsync(
        string node,
        bool withSmart,
        CancellationToken cancellationToken
    ) =>
        ReadAsync<IReadOnlyList<DiskRow>>(
            ApiPath
                .Create("/nodes/{node}/disks/list", node)
                .WithQuery(new Form().Add("skipsmart", withSmart ? null : true)),
            options.StorageAge,
            cancellationToken
        );

    /// <summary>
    /// Returns a disk's SMART data. A failed read is an error before Proxmox VE 9, and then the health <c>UNKNOWN</c>.
    /// Needs Sys.Audit on <c>/</c>.
    /// </summary>
    public Task<SmartHealth> GetSmartAsync(string node, string disk, CancellationToken cancellationToken) =>
        ReadUncachedAsync<SmartHealth>(
            ApiPath.Create("/nodes/{node}/disks/smart", node).WithQuery(new Form().Add("disk", disk)),
            cancellationToken
        );

    public Task<IReadOnlyList<ZfsPool>> GetZfsPoolsAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<IReadOnlyList<ZfsPool>>("/nodes/{node}/disks/zfs", node, options.StorageAge, cancellationToken);

    /// <summary>
    /// Returns a pool's devices. An abbreviated error count loses its suffix: <c>1.2K</c> becomes 1.2. Needs Sys.Audit
    /// on <c>/</c>, and fails without zfsutils-linux.
    /// </summary>
    public Task<ZfsPoolDetail> GetZfsPoolAsync(string node, string pool, CancellationToken cancellationToken) =>
        ReadAsync<ZfsPoolDetail>(
            ApiPath.Create("/nodes/{node}/disks/zfs/{name}", node, pool),
            options.StorageAge,
            cancellationToken
        );

    public Task<IReadOnlyList<ThinPool>> GetThinPoolsAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<IReadOnlyList<ThinPool>>(
            "/nodes/{node}/disks/lvmthin",
            node,
            options.StorageAge,
            cancellationToken
        );

    public Task<IReadOnlyList<CephPool>> GetCephPoolsAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<IReadOnlyList<CephPool>>("/nodes/{node}/ceph/pool", node, options.StorageAge, cancellationToken);

    public Task<CephOsdTree> GetCephOsdsAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<CephOsdTree>("/nodes/{node}/ceph/osd", node, options.StorageAge, cancellationToken);
}
