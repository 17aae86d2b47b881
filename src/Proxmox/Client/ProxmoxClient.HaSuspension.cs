using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

// Keeps HA from acting while nodes are shut down on purpose. Every change needs Sys.Console on /.
public sealed partial class ProxmoxClient
{
    /// <summary>Like <see cref="GetHaStatusAsync"/>, without the cache.</summary>
    public Task<IReadOnlyList<HaStatusRow>> GetHaStatusNowAsync(CancellationToken cancellationToken) =>
        ReadUncachedAsync<IReadOnlyList<HaStatusRow>>(ApiPath.Create("/cluster/ha/status/current"), cancellationToken);

    /// <summary>Sets the requested state of a resource: started, stopped, disabled or ignored.</summary>
    /// <remarks>
    /// Needs Sys.Console on <c>/</c>. The manager drops an ignored resource in its next round, and power calls then
    /// bypass HA.
    /// </remarks>
    public Task SetHaResourceStateAsync(string sid, string state, CancellationToken cancellationToken) =>
        WriteAsync(
            HttpMethod.Put,
            ApiPath.Create("/cluster/ha/resources/{sid}", sid),
            new Form().Add("state", state),
            cancellationToken
        );

    /// <summary>
    /// Queues a request to release all watchdogs and to ignore all resources. The status row <c>fencing</c> shows the
    /// result, and exists only in the versions that have this call.
    /// </summary>
    public Task DisarmHaAsync(CancellationToken cancellationToken) =>
        WriteAsync(
            HttpMethod.Post,
            ApiPath.Create("/cluster/ha/status/disarm-ha"),
            new Form().Add("resource-mode", "ignore"),
            cancellationToken
        );

    /// <summary>Queues a request to undo <see cref="DisarmHaAsync"/>. HA then fences any node that is still off.</summary>
    public Task ArmHaAsync(CancellationToken cancellationToken) =>
        WriteAsync(HttpMethod.Post, ApiPath.Create("/cluster/ha/status/arm-ha"), new Form(), cancellationToken);
}
