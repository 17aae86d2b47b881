using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

/// <summary>What a node has answered over a connection that was opened for this purpose.</summary>
/// <param name="Endpoint">The address that has answered.</param>
/// <param name="Status">The cluster's status as the node behind that address sees it.</param>
/// <param name="Storages">The node's storages.</param>
public sealed record NodeContact(
    Uri Endpoint,
    IReadOnlyList<ClusterStatusRow> Status,
    IReadOnlyList<LiveStorageStatus> Storages
);

public sealed partial class ProxmoxClient
{
    /// <summary>Applies a node's staged network changes. Proxmox reverts nothing if that cuts off the node.</summary>
    public Task<Upid> ApplyNetworkAsync(string node, CancellationToken cancellationToken) =>
        StartTaskAsync(HttpMethod.Put, ApiPath.Create("/nodes/{node}/network", node), new Form(), cancellationToken);

    /// <summary>Returns the endpoint of a node. If none answers, returns the active one, which forwards to the node.</summary>
    public async Task<Uri> FindNodeEndpointAsync(string node, CancellationToken cancellationToken)
    {
        var candidates = endpoints.InFailoverOrder();
        await foreach (var probe in Task.WhenEach(candidates.Select(ProbeAsync)))
        {
            if (await probe is { } address)
            {
                return address;
            }
        }

        return candidates[0].Address;

        async Task<Uri?> ProbeAsync(Endpoint endpoint)
        {
            try
            {
                var rows = await ReadFromAsync<ClusterStatusRow>(
                    endpoint,
                    ApiPath.Create("/cluster/status"),
                    cancellationToken
                );
                return rows.Any(row => row.Name == node && row.Local is true) ? endpoint.Address : null;
            }
            catch (Exception e) when (e is ProxmoxException or OperationCanceledException or ObjectDisposedException)
            {
                return null;
            }
        }
    }

    /// <summary>Reads over a new connection to one endpoint. An open one can outlast a change that prevents new ones.</summary>
    public async Task<NodeContact> ContactNodeAsync(string node, Uri address, CancellationToken cancellationToken)
    {
        using var endpoint = new Endpoint(address, trust, options);
        var storages = ApiPath.Create("/nodes/{node}/storage", node);
        return new(
            address,
            await ReadFromAsync<ClusterStatusRow>(endpoint, ApiPath.Create("/cluster/status"), cancellationToken),
            await ReadFromAsync<LiveStorageStatus>(endpoint, storages, cancellationToken)
        );
    }

    private async Task<IReadOnlyList<T>> ReadFromAsync<T>(
        Endpoint endpoint,
        ApiPath path,
        CancellationToken cancellationToken
    ) => (await FetchFromAsync<IReadOnlyList<T>>(endpoint, path, ReadTimeout(path), cancellationToken)).Data!;
}
