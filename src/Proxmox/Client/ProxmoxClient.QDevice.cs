using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>Returns the QDevice status, uncached, or null if the answering node runs no QDevice daemon.</summary>
    public async Task<QDeviceStatus?> GetQDeviceAsync(CancellationToken cancellationToken)
    {
        var status = await ReadUncachedAsync<QDeviceStatus>(
            ApiPath.Create("/cluster/config/qdevice"),
            cancellationToken
        );
        return status is { State: null, Model: null } ? null : status;
    }

    /// <summary>The configured and learned addresses, the one in use first.</summary>
    public IReadOnlyList<Uri> GetAddresses() => [.. endpoints.InFailoverOrder().Select(endpoint => endpoint.Address)];

    /// <summary>
    /// Returns the QDevice status of the node at one of <see cref="GetAddresses"/>; Proxmox does not forward this read.
    /// Makes two calls of at most three seconds each, without failover.
    /// </summary>
    public async Task<NodeQDeviceStatus> GetQDeviceAtAsync(Uri address, CancellationToken cancellationToken)
    {
        ObjectDisposedException.ThrowIf(disposed.IsCancellationRequested, this);
        var endpoint = endpoints.InFailoverOrder().FirstOrDefault(known => known.Address == address)
            ?? throw new ArgumentException($"{address} is not an address of this cluster.", nameof(address));
        var members = await FetchFromAsync<IReadOnlyList<ClusterStatusRow>>(
            endpoint,
            ApiPath.Create("/cluster/status"),
            EndpointProbeTimeout,
            cancellationToken
        );
        var status = await FetchFromAsync<QDeviceStatus>(
            endpoint,
            ApiPath.Create("/cluster/config/qdevice"),
            EndpointProbeTimeout,
            cancellationToken
        );
        return new(
            members.Data!.FirstOrDefault(row => row is { Type: "node", Local: true })?.Name,
            status.Data is { State: null, Model: null } ? null : status.Data
        );
    }
}
