using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

// Replication jobs.
public sealed partial class ProxmoxClient
{
    /// <summary>Returns the replication jobs of all nodes, without their status, bypassing the cache.</summary>
    public Task<IReadOnlyList<ReplicationJob>> GetReplicationJobsNowAsync(CancellationToken cancellationToken) =>
        ReadUncachedAsync<IReadOnlyList<ReplicationJob>>(ApiPath.Create("/cluster/replication"), cancellationToken);

    /// <summary>
    /// Makes a job due by resetting its last attempt. The node's scheduler starts it within a minute, without a task.
    /// </summary>
    public Task ScheduleReplicationNowAsync(string node, string id, CancellationToken cancellationToken) =>
        WriteAsync(
            HttpMethod.Post,
            ApiPath.Create("/nodes/{node}/replication/{id}/schedule_now", node, id),
            new Form(),
            cancellationToken
        );
}
