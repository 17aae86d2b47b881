using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

// HA resources and replication jobs.
public sealed partial class ProxmoxClient
{
    /// <summary>
    /// Adds a guest to HA, which then starts or stops it to match <paramref name="state"/>. Needs Sys.Console on
    /// <c>/</c>. Proxmox VE 9 refuses a group once groups have been migrated to rules.
    /// </summary>
    public Task AddHaResourceAsync(string sid, string state, string? group, CancellationToken cancellationToken) =>
        WriteAsync(
            HttpMethod.Post,
            ApiPath.Create("/cluster/ha/resources"),
            new Form().Add("sid", sid).Add("state", state).Add("group", group),
            cancellationToken
        );

    /// <summary>Removes a guest from HA and leaves its power state unchanged. Needs Sys.Console on <c>/</c>.</summary>
    /// <remarks>Proxmox VE 9 also removes it from its rules, and deletes a rule that has no other resource.</remarks>
    public Task RemoveHaResourceAsync(string sid, CancellationToken cancellationToken) =>
        WriteAsync(
            HttpMethod.Delete,
            ApiPath.Create("/cluster/ha/resources/{sid}", sid),
            new Form(),
            cancellationToken
        );

    /// <summary>Returns the replication jobs of all nodes, without their status, bypassing the cache.</summary>
    public Task<IReadOnlyList<ReplicationJob>> GetReplicationJobsNowAsync(CancellationToken cancellationToken) =>
        ReadUncachedAsync<IReadOnlyList<ReplicationJob>>(ApiPath.Create("/cluster/replication"), cancellationToken);

    /// <summary>
    /// Creates a job with an ID such as <c>100-0</c>. Needs VM.Replicate on the guest, or before Proxmox VE 9
    /// Datastore.Allocate on <c>/storage</c>.
    /// </summary>
    /// <remarks>Proxmox checks the guest's volumes, but not the target's storages. The job is due at once.</remarks>
    public Task CreateReplicationJobAsync(
        string id,
        string targetNode,
        string schedule,
        int? rateMegabytesPerSecond,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            HttpMethod.Post,
            ApiPath.Create("/cluster/replication"),
            new Form()
                .Add("id", id)
                .Add("type", "local")
                .Add("target", targetNode)
                .Add("schedule", schedule)
                .Add("rate", rateMegabytesPerSecond),
            cancellationToken
        );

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
