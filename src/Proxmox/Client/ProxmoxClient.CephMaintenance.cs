using System.Text.Json;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>Returns Ceph's status through one node, uncached, or null if that node has no Ceph.</summary>
    public async Task<CephStatus?> GetNodeCephStatusNowAsync(string node, CancellationToken cancellationToken)
    {
        try
        {
            return await ReadUncachedAsync<CephStatus>(
                ApiPath.Create("/nodes/{node}/ceph/status", node),
                cancellationToken
            );
        }
        catch (ProxmoxException failure) when (IsNodeWithoutCeph(failure))
        {
            return null;
        }
    }

    /// <summary>Returns the OSD tree and the OSD flags, uncached.</summary>
    public Task<CephOsdTree> GetCephOsdsNowAsync(string node, CancellationToken cancellationToken) =>
        ReadUncachedAsync<CephOsdTree>(ApiPath.Create("/nodes/{node}/ceph/osd", node), cancellationToken);

    /// <summary>Asks Ceph whether an <c>osd</c>, <c>mon</c> or <c>mds</c> can stop without making data unavailable. From Proxmox VE 7.3.</summary>
    /// <remarks>
    /// <c>safe</c> is 0 or 1 before Proxmox VE 9. From 9 it is a boolean, and an empty <c>status</c> is omitted.
    /// </remarks>
    public Task<CephStopCheck> CheckCephStopAsync(
        string node,
        string service,
        string id,
        CancellationToken cancellationToken
    ) =>
        ReadUncachedAsync<CephStopCheck>(
            ApiPath
                .Create("/nodes/{node}/ceph/cmd-safety", node)
                .WithQuery(new Form().Add("service", service).Add("id", id).Add("action", "stop")),
            cancellationToken
        );

    /// <summary>Sets or clears a cluster-wide OSD flag, such as <c>noout</c>. Needs Sys.Modify on <c>/</c>.</summary>
    public async Task SetCephFlagAsync(string flag, bool value, CancellationToken cancellationToken)
    {
        var path = ApiPath.Create("/cluster/ceph/flags/{flag}", flag);
        var form = new Form().Add("value", value);
        try
        {
            await WriteAsync(HttpMethod.Put, path, form, cancellationToken);
        }
        catch (ProxmoxException failure) when (IsNodeWithoutCeph(failure))
        {
            // Proxmox does not forward this call, so it has to be sent to a node that has Ceph.
            if (!await SwitchToCephEndpointAsync(path, cancellationToken))
            {
                throw;
            }

            await WriteAsync(HttpMethod.Put, path, form, cancellationToken);
        }
    }

    private async Task<bool> SwitchToCephEndpointAsync(ApiPath flag, CancellationToken cancellationToken)
    {
        foreach (var endpoint in endpoints.InFailoverOrder().Skip(1))
        {
            try
            {
                await FetchFromAsync<JsonElement>(endpoint, flag, EndpointProbeTimeout, cancellationToken);
                endpoints.MarkSucceeded(endpoint);
                return true;
            }
            catch (ProxmoxException)
            {
                // This node is down or has no Ceph either; try the next.
            }
        }

        return false;
    }

    private static bool IsNodeWithoutCeph(ProxmoxException failure) =>
        failure is { Kind: ProxmoxFailure.ServerError, Reason: { } reason }
        && (
            reason.Contains("not installed", StringComparison.Ordinal)
            || reason.Contains("not initialized", StringComparison.Ordinal)
        );
}
