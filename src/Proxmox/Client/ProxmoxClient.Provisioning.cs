using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>
    /// Changes settings, which may allocate disks and hot-plug devices. Settings use Proxmox's parameter names,
    /// including <c>delete</c> and <c>digest</c>. Returns null for a container, which is changed without a task.
    /// </summary>
    /// <remarks>
    /// Cloud-init settings need VM.Config.Cloudinit or VM.Config.Network. This call hashes <c>cipassword</c>, which
    /// creating a VM does not. <c>sshkeys</c> is URL-encoded twice.
    /// </remarks>
    public Task<Upid?> ConfigureGuestAsync(
        string node,
        ApiGuestType type,
        int vmid,
        IReadOnlyDictionary<string, string> settings,
        CancellationToken cancellationToken
    )
    {
        var form = new Form();
        foreach (var (name, value) in settings)
        {
            form.Add(name, value);
        }

        return StartOptionalTaskAsync(
            type == ApiGuestType.Qemu ? HttpMethod.Post : HttpMethod.Put,
            GuestPath("/config", node, type, vmid),
            form,
            cancellationToken
        );
    }

    /// <summary>Grows a disk to a total size. Returns null on older Proxmox versions, which resize without a task.</summary>
    /// <remarks>
    /// A failure to grow a container's file system is only logged. Proxmox VE 7 refuses qcow2 with snapshots.
    /// </remarks>
    public Task<Upid?> GrowDiskToAsync(
        string node,
        ApiGuestType type,
        int vmid,
        string disk,
        int sizeGib,
        CancellationToken cancellationToken
    )
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(sizeGib);
        return StartOptionalTaskAsync(
            HttpMethod.Put,
            GuestPath("/resize", node, type, vmid),
            new Form().Add("disk", disk).Add("size", $"{sizeGib}G"),
            cancellationToken
        );
    }

    /// <summary>Returns the container templates that the node can download, in no particular order.</summary>
    public Task<IReadOnlyList<ApplianceTemplate>> GetApplianceTemplatesAsync(
        string node,
        CancellationToken cancellationToken
    ) =>
        ReadAsync<IReadOnlyList<ApplianceTemplate>>(
            ApiPath.Create("/nodes/{node}/aplinfo", node),
            options.StorageAge,
            cancellationToken
        );

    /// <summary>Downloads a listed container template. The node verifies it against the checksum in its index.</summary>
    public Task<Upid> DownloadApplianceTemplateAsync(
        string node,
        string storage,
        string template,
        CancellationToken cancellationToken
    ) =>
        StartTaskAsync(
            HttpMethod.Post,
            ApiPath.Create("/nodes/{node}/aplinfo", node),
            new Form().Add("storage", storage).Add("template", template),
            cancellationToken
        );

    /// <summary>Makes the node download a file from a URL to a storage.</summary>
    /// <remarks>
    /// Needs Datastore.AllocateTemplate, and either Sys.AccessNetwork on the node or Sys.Audit and Sys.Modify on
    /// <c>/</c>. The content type <c>import</c> does not accept <c>.img</c>.
    /// </remarks>
    public Task<Upid> DownloadUrlAsync(
        string node,
        string storage,
        DownloadRequest request,
        CancellationToken cancellationToken
    ) =>
        StartTaskAsync(
            HttpMethod.Post,
            ApiPath.Create("/nodes/{node}/storage/{storage}/download-url", node, storage),
            new Form()
                .Add("content", request.Content)
                .Add("filename", request.FileName)
                .Add("url", request.Source.AbsoluteUri)
                .Add("checksum", request.Checksum)
                .Add("checksum-algorithm", request.ChecksumAlgorithm),
            cancellationToken
        );
}
