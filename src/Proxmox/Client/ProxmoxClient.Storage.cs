using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>Returns the configuration of all storages.</summary>
    public Task<IReadOnlyList<StorageConfig>> GetStorageConfigAsync(CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<StorageConfig>>(ApiPath.Create("/storage"), options.StorageAge, cancellationToken);

    /// <summary>Returns the configuration of the storages, bypassing the cache and requests in flight.</summary>
    public Task<IReadOnlyList<StorageConfig>> GetStorageConfigNowAsync(CancellationToken cancellationToken) =>
        ReadUncachedAsync<IReadOnlyList<StorageConfig>>(ApiPath.Create("/storage"), cancellationToken);

    /// <summary>Returns the status and usage of a node's storages. Slow if a network storage is unreachable.</summary>
    public Task<IReadOnlyList<LiveStorageStatus>> GetStoragesAsync(string node, CancellationToken cancellationToken) =>
        GetStoragesAsync(node, options.StorageAge, cancellationToken);

    public Task<IReadOnlyList<LiveStorageStatus>> GetStoragesAsync(
        string node,
        TimeSpan maxAge,
        CancellationToken cancellationToken
    ) => ReadNodeAsync<IReadOnlyList<LiveStorageStatus>>("/nodes/{node}/storage", node, maxAge, cancellationToken);

    /// <summary>Returns a storage's current usage on one node, without the delay of the cluster resources.</summary>
    public Task<LiveStorageStatus> GetStorageAsync(string node, string storage, CancellationToken cancellationToken) =>
        ReadAsync<LiveStorageStatus>(
            ApiPath.Create("/nodes/{node}/storage/{storage}/status", node, storage),
            options.StorageAge,
            cancellationToken
        );

    /// <summary>Returns the status and usage of one storage, bypassing the cache and requests in flight.</summary>
    public Task<LiveStorageStatus> GetStorageNowAsync(
        string node,
        string storage,
        CancellationToken cancellationToken
    ) =>
        ReadUncachedAsync<LiveStorageStatus>(
            ApiPath.Create("/nodes/{node}/storage/{storage}/status", node, storage),
            cancellationToken
        );

    /// <summary>Returns the volumes on a storage.</summary>
    /// <remarks>
    /// Proxmox omits the volumes that the caller may not access, without an error. Backups need Datastore.AllocateSpace
    /// and VM.Backup, and guest disks Datastore.Audit and VM.Config.Disk. Datastore.Allocate shows everything.
    /// </remarks>
    /// <param name="node">A node that has the storage.</param>
    /// <param name="storage">The storage ID.</param>
    /// <param name="content">images, rootdir, iso, vztmpl, backup, snippets or import; null means all.</param>
    /// <param name="vmid">Returns only the volumes of this guest.</param>
    /// <param name="cancellationToken">Cancels the wait for the response.</param>
    public Task<IReadOnlyList<StorageVolume>> GetStorageContentAsync(
        string node,
        string storage,
        string? content,
        int? vmid,
        CancellationToken cancellationToken
    ) =>
        ReadAsync<IReadOnlyList<StorageVolume>>(
            ApiPath
                .Create("/nodes/{node}/storage/{storage}/content", node, storage)
                .WithQuery(new Form().Add("content", content).Add("vmid", vmid)),
            options.StorageAge,
            cancellationToken
        );

    /// <summary>Returns the volumes on a storage, bypassing the cache and requests in flight.</summary>
    public Task<IReadOnlyList<StorageVolume>> GetStorageContentNowAsync(
        string node,
        string storage,
        string? content,
        CancellationToken cancellationToken
    ) =>
        ReadUncachedAsync<IReadOnlyList<StorageVolume>>(
            ApiPath
                .Create("/nodes/{node}/storage/{storage}/content", node, storage)
                .WithQuery(new Form().Add("content", content)),
            cancellationToken
        );

    /// <summary>Deletes a volume, such as a backup. Returns null if the deletion has already completed.</summary>
    /// <remarks>
    /// A backup needs Datastore.AllocateSpace and VM.Backup, and any other volume Datastore.Allocate.
    /// </remarks>
    public Task<Upid?> DeleteVolumeAsync(
        string node,
        string storage,
        string volume,
        CancellationToken cancellationToken
    ) =>
        StartOptionalTaskAsync(
            HttpMethod.Delete,
            ApiPath.Create("/nodes/{node}/storage/{storage}/content/{volume}", node, storage, volume),
            new Form(),
            cancellationToken
        );

    /// <summary>Returns a storage's history, which is stored per node, also for a shared storage.</summary>
    public Task<IReadOnlyList<RrdPoint>> GetStorageRrdAsync(
        string node,
        string storage,
        RrdSpan span,
        RrdFold fold,
        CancellationToken cancellationToken
    ) =>
        ReadRrdAsync(
            ApiPath.Create("/nodes/{node}/storage/{storage}/rrddata", node, storage),
            span,
            fold,
            cancellationToken
        );

    /// <summary>Downloads an ISO image or template from a URL to a storage.</summary>
    public Task<Upid> DownloadToStorageAsync(
        string node,
        string storage,
        string content,
        string fileName,
        Uri source,
        CancellationToken cancellationToken
    ) =>
        StartTaskAsync(
            HttpMethod.Post,
            ApiPath.Create("/nodes/{node}/storage/{storage}/download-url", node, storage),
            new Form().Add("content", content).Add("filename", fileName).Add("url", source.AbsoluteUri),
            cancellationToken
        );

    /// <summary>Backs up a guest. Returns null if there was nothing to back up on this node.</summary>
    /// <remarks>
    /// Needs VM.Backup and Datastore.AllocateSpace. One backup runs per node at a time. The log has the command line
    /// without the job ID, and only if the storage could be activated. A listed guest that no longer exists fails the
    /// task.
    /// </remarks>
    public Task<Upid?> BackUpAsync(string node, int vmid, BackupRequest request, CancellationToken cancellationToken) =>
        StartOptionalTaskAsync(
            HttpMethod.Post,
            ApiPath.Create("/nodes/{node}/vzdump", node),
            new Form()
                .Add("vmid", vmid)
                .Add("storage", request.Storage)
                .Add("mode", request.Mode)
                .Add("compress", request.Compress)
                .Add("notes-template", request.Notes)
                .Add("protected", request.Protected)
                .Add("remove", request.Prune),
            cancellationToken
        );
}
