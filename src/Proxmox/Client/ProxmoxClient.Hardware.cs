using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>Copies a disk to another storage and switches the guest to the copy. A container must be stopped.</summary>
    /// <remarks>Proxmox refuses to delete the source of a disk that a snapshot uses.</remarks>
    public Task<Upid> MoveDiskAsync(
        string node,
        ApiGuestType type,
        int vmid,
        MoveDiskRequest request,
        CancellationToken cancellationToken
    )
    {
        var isVm = type == ApiGuestType.Qemu;
        var form = new Form()
            .Add(isVm ? "disk" : "volume", request.Disk)
            .Add("storage", request.Storage)
            .Add("format", isVm ? request.Format : null)
            .Add("delete", request.DeleteSource ? true : null)
            .Add("digest", request.Digest);
        return StartGuestTaskAsync(isVm ? "/move_disk" : "/move_volume", node, type, vmid, form, cancellationToken);
    }

    /// <summary>Returns the guest's settings with their pending values, bypassing the cache.</summary>
    public Task<IReadOnlyList<PendingValue>> GetPendingNowAsync(
        string node,
        ApiGuestType type,
        int vmid,
        CancellationToken cancellationToken
    ) => ReadUncachedAsync<IReadOnlyList<PendingValue>>(GuestPath("/pending", node, type, vmid), cancellationToken);

    /// <summary>Returns the CPU types that a VM on the node can have, in no particular order.</summary>
    /// <remarks>Custom types need Sys.Audit on <c>/nodes</c>.</remarks>
    public Task<IReadOnlyList<CpuModel>> GetCpuModelsAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<IReadOnlyList<CpuModel>>(
            "/nodes/{node}/capabilities/qemu/cpu",
            node,
            options.StorageAge,
            cancellationToken
        );

    /// <summary>Returns the USB resource mappings that the caller may see. Needs Proxmox VE 8.</summary>
    public Task<IReadOnlyList<DeviceMapping>> GetUsbMappingsAsync(CancellationToken cancellationToken) =>
        ReadUncachedAsync<IReadOnlyList<DeviceMapping>>(ApiPath.Create("/cluster/mapping/usb"), cancellationToken);

    /// <summary>Returns the PCI resource mappings that the caller may see. Needs Proxmox VE 8.</summary>
    public Task<IReadOnlyList<DeviceMapping>> GetPciMappingsAsync(CancellationToken cancellationToken) =>
        ReadUncachedAsync<IReadOnlyList<DeviceMapping>>(ApiPath.Create("/cluster/mapping/pci"), cancellationToken);
}
