using System.Text.Json;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    private const int MaxQuorumProbes = 3;
    private static readonly TimeSpan EndpointProbeTimeout = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Returns all nodes, guests, storages and pools. Proxmox updates this data about every 10 s. A token without
    /// privileges gets an empty list.
    /// </summary>
    /// <remarks>
    /// Filtered by VM.Audit, Datastore.Audit and Pool.Audit; a node's figures need Sys.Audit on it. A guest or storage
    /// without statistics is <c>unknown</c>, and disabled storages are omitted. Nodes have <c>hastate</c> from Proxmox
    /// VE 8. Version 9 adds <c>memhost</c> and rows of type <c>network</c>.
    /// </remarks>
    public Task<IReadOnlyList<ClusterResource>> GetResourcesAsync(CancellationToken cancellationToken) =>
        GetResourcesAsync(options.StatusAge, cancellationToken);

    /// <summary>
    /// Returns the cluster resources from a response no older than <paramref name="maxAge"/>. Zero forces a request.
    /// </summary>
    public Task<IReadOnlyList<ClusterResource>> GetResourcesAsync(
        TimeSpan maxAge,
        CancellationToken cancellationToken
    ) => ReadAsync<IReadOnlyList<ClusterResource>>(ApiPath.Create("/cluster/resources"), maxAge, cancellationToken);

    /// <summary>
    /// Returns the nodes and the quorum. A standalone node has no <c>cluster</c> row. Needs Sys.Audit on <c>/</c>.
    /// </summary>
    public Task<IReadOnlyList<ClusterStatusRow>> GetClusterStatusAsync(CancellationToken cancellationToken) =>
        GetClusterStatusAsync(options.StatusAge, cancellationToken);

    public Task<IReadOnlyList<ClusterStatusRow>> GetClusterStatusAsync(
        TimeSpan maxAge,
        CancellationToken cancellationToken
    ) => ReadAsync<IReadOnlyList<ClusterStatusRow>>(ApiPath.Create("/cluster/status"), maxAge, cancellationToken);

    /// <summary>
    /// Switches to an endpoint whose node has quorum. Use it when the active node has none, because an isolated node
    /// reports all other nodes as offline.
    /// </summary>
    /// <returns>Whether a node with quorum was found.</returns>
    public async Task<bool> SeekQuorumAsync(CancellationToken cancellationToken)
    {
        // Probe in parallel with a short timeout, so that powered-off nodes do not delay the report of lost quorum.
        await foreach (
            var probe in Task.WhenEach(
                endpoints.PickRandomStandbys(MaxQuorumProbes).Select(e => ProbeQuorumAsync(e, cancellationToken))
            )
        )
        {
            if (await probe is not { } endpoint)
            {
                continue;
            }

            endpoints.MarkSucceeded(endpoint);
            cache.Clear();
            return true;
        }

        return false;
    }

    /// <summary>Returns the running tasks of all nodes and about 25 finished tasks per node.</summary>
    /// <remarks>
    /// Other users' tasks need Sys.Audit on <c>/</c>. A token's ID is split into <c>user</c> and <c>tokenid</c>.
    /// </remarks>
    public Task<IReadOnlyList<ClusterTask>> GetClusterTasksAsync(CancellationToken cancellationToken) =>
        GetClusterTasksAsync(options.TasksAge, cancellationToken);

    public Task<IReadOnlyList<ClusterTask>> GetClusterTasksAsync(
        TimeSpan maxAge,
        CancellationToken cancellationToken
    ) => ReadAsync<IReadOnlyList<ClusterTask>>(ApiPath.Create("/cluster/tasks"), maxAge, cancellationToken);

    public Task<VersionInfo> GetVersionAsync(CancellationToken cancellationToken) =>
        ReadAsync<VersionInfo>(ApiPath.Create("/version"), options.StatusAge, cancellationToken);

    /// <summary>Reads the newest rows of the cluster log, bypassing the cache.</summary>
    public Task<IReadOnlyList<ClusterLogRow>> GetClusterLogNowAsync(int maxRows, CancellationToken cancellationToken) =>
        ReadUncachedAsync<IReadOnlyList<ClusterLogRow>>(
            ApiPath.Create("/cluster/log").WithQuery(new Form().Add("max", maxRows)),
            cancellationToken
        );

    /// <summary>
    /// Returns the cluster log, which has the configuration updates of VMs, but not those of containers, networks or
    /// storages. Other users' rows need Sys.Syslog on <c>/</c>.
    /// </summary>
    public Task<IReadOnlyList<ClusterLogRow>> GetClusterLogAsync(int most, CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<ClusterLogRow>>(
            ApiPath.Create("/cluster/log").WithQuery(new Form().Add("max", most)),
            options.TasksAge,
            cancellationToken
        );

    /// <summary>Returns a VMID that is currently free. Another client may take it before it is used.</summary>
    /// <remarks>It is the lowest one in the <c>next-id</c> range.</remarks>
    public Task<int> GetNextIdAsync(CancellationToken cancellationToken) =>
        ReadUncachedAsync<int>(ApiPath.Create("/cluster/nextid"), cancellationToken);

    /// <summary>Returns the datacenter options as raw JSON values.</summary>
    public Task<IReadOnlyDictionary<string, JsonElement>> GetClusterOptionsAsync(CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyDictionary<string, JsonElement>>(
            ApiPath.Create("/cluster/options"),
            options.StorageAge,
            cancellationToken
        );

    /// <summary>
    /// Returns the HA status. <c>crm_state</c> is the manager's state. <c>state</c> is derived for display, and
    /// includes <c>starting</c>, <c>queued</c>, <c>disabled</c> and, while HA is disarmed in that mode, <c>ignore</c>.
    /// </summary>
    public Task<IReadOnlyList<HaStatusRow>> GetHaStatusAsync(CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<HaStatusRow>>(
            ApiPath.Create("/cluster/ha/status/current"),
            options.StatusAge,
            cancellationToken
        );

    /// <summary>
    /// Returns the HA resources. They have no <c>group</c> once Proxmox VE 9 has migrated groups to rules.
    /// </summary>
    public Task<IReadOnlyList<HaResource>> GetHaResourcesAsync(CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<HaResource>>(
            ApiPath.Create("/cluster/ha/resources"),
            options.StorageAge,
            cancellationToken
        );

    /// <summary>
    /// Returns the HA rules. Fails with <see cref="ProxmoxFailure.NotSupported"/> before Proxmox VE 9.
    /// </summary>
    /// <remarks>
    /// Priorities are those of groups; <c>strict</c> replaces <c>restricted</c>, and <c>failback</c> belongs to the
    /// resource. A rule with <c>errors</c> has no effect. Resources with positive affinity share a node affinity rule,
    /// which can be negative from 9.3.
    /// </remarks>
    public Task<IReadOnlyList<HaRule>> GetHaRulesAsync(CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<HaRule>>(ApiPath.Create("/cluster/ha/rules"), options.StorageAge, cancellationToken);

    /// <summary>
    /// Returns the backup jobs. <c>pool</c> overrides <c>vmid</c>, which overrides <c>all</c>, and <c>exclude</c>
    /// implies <c>all</c>. A job without <c>enabled</c> is enabled. <c>schedule</c> is in the node's time zone unless
    /// it ends in <c>UTC</c>. Jobs from vzdump.cron have no <c>next-run</c>, and on Proxmox VE 7 also have <c>dow</c>
    /// and <c>starttime</c>. Needs Sys.Audit on <c>/</c>.
    /// </summary>
    public Task<IReadOnlyList<BackupJob>> GetBackupJobsAsync(CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<BackupJob>>(ApiPath.Create("/cluster/backup"), options.StorageAge, cancellationToken);

    public Task<IReadOnlyList<UncoveredGuest>> GetUncoveredGuestsAsync(CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<UncoveredGuest>>(
            ApiPath.Create("/cluster/backup-info/not-backed-up"),
            options.StorageAge,
            cancellationToken
        );

    /// <summary>
    /// Returns the replication jobs of guests with VM.Audit. Proxmox VE 7 fails if any job's guest is hidden.
    /// </summary>
    public Task<IReadOnlyList<ReplicationJob>> GetReplicationJobsAsync(CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<ReplicationJob>>(
            ApiPath.Create("/cluster/replication"),
            options.StorageAge,
            cancellationToken
        );

    /// <summary>
    /// Returns the Ceph status, or null if Ceph is not installed or configured on the responding node. Other nodes may
    /// still run Ceph.
    /// </summary>
    public Task<CephStatus?> GetCephStatusAsync(CancellationToken cancellationToken) =>
        ReadCephStatusAsync(ApiPath.Create("/cluster/ceph/status"), cancellationToken);

    /// <summary>The status of the whole Ceph cluster, read on one node. Null when that node has no Ceph.</summary>
    public Task<CephStatus?> GetNodeCephStatusAsync(string node, CancellationToken cancellationToken) =>
        ReadCephStatusAsync(ApiPath.Create("/nodes/{node}/ceph/status", node), cancellationToken);

    private async Task<CephStatus?> ReadCephStatusAsync(ApiPath path, CancellationToken cancellationToken)
    {
        try
        {
            return await ReadAsync<CephStatus>(path, options.StorageAge, cancellationToken);
        }
        catch (ProxmoxException failure) when (IsNodeWithoutCeph(failure))
        {
            return null;
        }
    }

    /// <summary>Returns the addresses and certificate fingerprints of all nodes.</summary>
    /// <remarks>Needs Sys.Audit on <c>/</c>. A standalone node answers with status 424.</remarks>
    public Task<JoinInfo> GetJoinInfoAsync(CancellationToken cancellationToken) =>
        ReadAsync<JoinInfo>(ApiPath.Create("/cluster/config/join"), options.StorageAge, cancellationToken);

    public Task<IReadOnlyList<PoolRow>> GetPoolsAsync(CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<PoolRow>>(ApiPath.Create("/pools"), options.StorageAge, cancellationToken);

    /// <summary>Returns the pools, bypassing the cache and requests in flight.</summary>
    public Task<IReadOnlyList<PoolRow>> GetPoolsNowAsync(CancellationToken cancellationToken) =>
        ReadUncachedAsync<IReadOnlyList<PoolRow>>(ApiPath.Create("/pools"), cancellationToken);

    public Task<PoolRow> GetPoolAsync(string pool, CancellationToken cancellationToken) =>
        ReadAsync<PoolRow>(ApiPath.Create("/pools/{pool}", pool), options.StorageAge, cancellationToken);

    private async Task<Endpoint?> ProbeQuorumAsync(Endpoint endpoint, CancellationToken cancellationToken)
    {
        var path = ApiPath.Create("/cluster/status");
        try
        {
            var rows = (
                await FetchFromAsync<IReadOnlyList<ClusterStatusRow>>(
                    endpoint,
                    path,
                    EndpointProbeTimeout < options.Timeout ? EndpointProbeTimeout : options.Timeout,
                    cancellationToken
                )
            ).Data!;
            return rows.Any(row => row is { Type: "cluster", Quorate: true }) ? endpoint : null;
        }
        catch (ProxmoxException failure)
        {
            if (IsEndpointFailure(failure))
            {
                RecordFailure(endpoint, path, failure);
            }

            return null;
        }
    }
}
