using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>Returns the QDevice status, uncached, or null if the answering node runs no QDevice daemon.</summary>
    public async Task<QDeviceStatus?> GetQDeviceAsync(CancellationToken cancellationToken)
    {
        var status = await ReadOnceAsync<QDeviceStatus>(ApiPath.Of("/cluster/config/qdevice"), cancellationToken);
        return status is { State: null, Model: null } ? null : status;
    }
}
