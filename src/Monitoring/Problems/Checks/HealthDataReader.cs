using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Monitoring.Problems;

/// <summary>A node's certificate; <c>RenewalDays</c> is how many days before expiry Proxmox renews it, or null if it does not.</summary>
internal sealed record NodeCertificate(string File, DateTimeOffset ExpiresAt, int? RenewalDays);

/// <summary>What a read of SMART data does with a hard disk that is not known to be in use.</summary>
internal enum SleepingDisks
{
    Wake,
    KeepLastResult,
    ListAsUnchecked,
}

internal sealed record ClockDrift(TimeSpan Offset);

internal sealed record ExistingSnapshot(string Name, DateTimeOffset At);

/// <summary>A failing replication job and its target node.</summary>
internal sealed record FailingReplication(
    string Job,
    int? Vmid,
    string? To,
    int Failures,
    string? Error,
    DateTimeOffset? LastTry
);

/// <summary>
/// Reads health data from nodes, within the polling budget. A null result always means that the data could not be read.
/// </summary>
internal sealed partial class HealthDataReader(
    ClusterReaders readers,
    ClusterClients clients,
    CephLocator ceph,
    UncheckedItems uncheckedItems,
    TimeProvider clock
)
{
    private const int MaxPools = 20;
    private const string UpdatesCheck = "package updates";
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxIdleTime = TimeSpan.FromMinutes(5);

    public Task<IReadOnlyList<ComponentHealth>?> GetServicesAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) =>
        readers
            .For(cluster, CallerScope.Jarvis)
            .CheckAsync<IReadOnlyList<ComponentHealth>>(
                ResourceRef.Node(node),
                "services",
                async client =>
                    [
                        .. (await client.GetServicesAsync(node, cancellationToken)).Select(s => new ComponentHealth(
                            s.Service,
                            s.ActiveState ?? s.State ?? "unknown",
                            s is { ActiveState: "failed" } or { State: "failed" }
                        )),
                    ],
                cancellationToken
            );

    public async Task<IReadOnlyList<ComponentHealth>?> GetZfsPoolsAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        var target = ResourceRef.Node(node);
        var pools = await readers
            .For(cluster, CallerScope.Jarvis)
            .CheckAsync(
                target,
                "ZFS pools",
                client => ZfsHealth.ListPoolsAsync(client, node, cancellationToken),
                cancellationToken
            );
        if (pools is null)
        {
            return null;
        }

        uncheckedItems.Remove(cluster, target, check =>
            check.Kind is CheckKind.ZfsPool && pools.All(p => p.Name != check.Subject)
        );
        List<ComponentHealth> results = [];
        Dictionary<string, PoolScan?> scans = [];
        foreach (var pool in pools)
        {
            var detail =
                results.Count < MaxPools
                    ? await readers
                        .For(cluster, CallerScope.Jarvis)
                        .CheckAsync(
                            target,
                            CheckName.ForZfsPool(pool.Name),
                            client => client.GetZfsPoolAsync(node, pool.Name, cancellationToken),
                            cancellationToken
                        )
                    : null;
            if (detail is not null)
            {
                scans[pool.Name] = PoolScan.Parse(detail.Scan);
            }

            var health = ZfsHealth.Evaluate(pool, detail);
            if (health.HasProblem && detail is not null)
            {
                var disks = await readers
                    .For(cluster, CallerScope.Jarvis)
                    .TryReadInBackgroundAsync(
                        client => client.GetDisksAsync(node, withSmart: false, cancellationToken),
                        cancellationToken
                    );
                health = ZfsHealth.Evaluate(pool, detail, disks);
            }

            results.Add(health);
        }

        if (scans.Count == Math.Min(pools.Count, MaxPools))
        {
            cluster.PoolScans.Record(node, new(scans, clock.GetUtcNow()));
        }

        return results;
    }

    /// <summary>Reads the SMART health of a node's disks. Querying a hard disk spins it up.</summary>
    public async Task<IReadOnlyList<ComponentHealth>?> GetDisksAsync(
        LiveCluster cluster,
        string node,
        SleepingDisks sleepingDisks,
        CancellationToken cancellationToken
    )
    {
        var target = ResourceRef.Node(node);
        var disks = await readers
            .For(cluster, CallerScope.Jarvis)
            .CheckAsync(
                target,
                "disks",
                // With SMART, the list waits for one disk after another to spin up, which can outlast its timeout.
                client => client.GetDisksAsync(node, withSmart: false, cancellationToken),
                cancellationToken
            );
        if (disks is null)
        {
            return null;
        }

        uncheckedItems.Remove(cluster, target, check =>
            check.Kind is CheckKind.Smart && disks.All(d => d.DevPath != check.Subject)
        );
        List<ComponentHealth> results = [];
        foreach (var disk in disks)
        {
            var check = CheckName.ForSmart(disk.DevPath);
            SmartHealth? smart = null;
            var isSolidState = disk.Type is "ssd" or "nvme";
            if (isSolidState || sleepingDisks is SleepingDisks.Wake || IsInUse(cluster, node, disk))
            {
                smart = await readers
                    .For(cluster, CallerScope.Jarvis)
                    .CheckAsync(
                        target,
                        check,
                        client => client.GetSmartAsync(node, disk.DevPath, cancellationToken),
                        cancellationToken
                    );
                if (!isSolidState)
                {
                    // The request always fails for a USB stick or a RAID volume.
                    uncheckedItems.MarkAsExpected(cluster, target, check);
                }
            }
            else if (sleepingDisks is SleepingDisks.ListAsUnchecked)
            {
                const string reason = "The disk may be asleep, and Monitoring:SmartOfHardDisks is off.";
                uncheckedItems.Add(cluster, target, check, reason, isError: false);
            }

            var health = DiskHealth.Evaluate(disk, smart?.Health, smart is null ? null : DiskHealth.GetLifeLeft(smart));
            var layout = health.HasProblem
                ? await readers
                    .For(cluster, CallerScope.Jarvis)
                    .TryReadInBackgroundAsync(
                        client => StorageLayout.ReadAsync(client, node, cancellationToken),
                        cancellationToken
                    )
                : null;
            results.Add(layout is null ? health : DiskHealth.Explain(health, disk, layout));
            if (smart is null)
            {
                continue;
            }

            if (DiskHealth.IsUnknown(smart.Health))
            {
                uncheckedItems.Add(
                    cluster,
                    target,
                    check,
                    $"The disk reports no health status ({smart.Health}).",
                    isError: false
                );
            }
            else
            {
                uncheckedItems.Record(cluster, target, check, null);
            }
        }

        return results;
    }

    public Task<IReadOnlyList<FailingReplication>?> GetFailingReplicationsAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) =>
        readers
            .For(cluster, CallerScope.Jarvis)
            .CheckAsync<IReadOnlyList<FailingReplication>>(
                ResourceRef.Node(node),
                "replication",
                async client =>
                    [
                        .. (await client.GetNodeReplicationAsync(node, cancellationToken))
                            .Where(j => j.IsFailing())
                            .Select(j => new FailingReplication(
                                j.Id,
                                j.Guest,
                                j.Target,
                                j.FailCount ?? 1,
                                j.Error?.Trim(),
                                UnixTime.FromSeconds(j.LastTry)
                            )),
                    ],
                cancellationToken
            );

    /// <summary>Reads Ceph's health. A cluster without Ceph is reported as healthy, with the state "none".</summary>
    public Task<ComponentHealth?> GetCephHealthAsync(LiveCluster cluster, CancellationToken cancellationToken) =>
        readers
            .For(cluster, CallerScope.Jarvis)
            .CheckAsync(
                ResourceRef.Cluster,
                "Ceph health",
                async client =>
                    await ceph.FindAsync(cluster, client, cancellationToken)
                        is { Status.Health: { Status: { } status } health }
                        ? CephHealthChecks.Evaluate(status, health.Checks)
                        : new ComponentHealth("", "none", false),
                cancellationToken
            );

    /// <summary>The QDevice's state, or null if it could not be read.</summary>
    public Task<QDeviceView?> GetQDeviceAsync(LiveCluster cluster, CancellationToken cancellationToken) =>
        readers
            .For(cluster, CallerScope.Jarvis)
            .CheckAsync(
                ResourceRef.Cluster,
                "QDevice",
                async client => QDeviceView.From(await client.GetQDeviceAsync(cancellationToken)),
                cancellationToken
            );

    /// <summary>The addresses at which nodes can be queried directly, starting with the address in use.</summary>
    public IReadOnlyList<Uri> GetAddresses(LiveCluster cluster) => clients.Find(cluster)?.Client.GetAddresses() ?? [];

    /// <summary>The QDevice's state on the node at an address, or null if it could not be read.</summary>
    public Task<QDeviceView?> GetQDeviceAtAsync(
        LiveCluster cluster,
        Uri address,
        CancellationToken cancellationToken
    ) =>
        readers
            .For(cluster, CallerScope.Jarvis)
            .TryReadInBackgroundAsync(
                async client => QDeviceView.From(await client.GetQDeviceAtAsync(address, cancellationToken)),
                cancellationToken
            );

    /// <summary>Lists exactly these nodes as not checked. The cause is usually the network layout, so it is no error.</summary>
    public void SetUncheckedQDevices(LiveCluster cluster, IReadOnlyCollection<string> nodes)
    {
        const string check = "QDevice";
        foreach (var node in cluster.Current.View.Nodes.Select(n => n.Name))
        {
            if (nodes.Contains(node))
            {
                uncheckedItems.Add(
                    cluster,
                    ResourceRef.Node(node),
                    check,
                    "The node does not answer at any known address. Add its address to the cluster's endpoints.",
                    isError: false
                );
            }
            else
            {
                uncheckedItems.Record(cluster, ResourceRef.Node(node), check, null);
            }
        }
    }

    public Task<IReadOnlyList<NodeCertificate>?> GetCertificatesAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) =>
        readers
            .For(cluster, CallerScope.Jarvis)
            .CheckAsync<IReadOnlyList<NodeCertificate>>(
                ResourceRef.Node(node),
                "certificates",
                async client =>
                {
                    var certificates = await client.GetCertificatesAsync(node, cancellationToken);

                    // The answer is cached, so this makes no second call. The poller stores the CA with the nodes' addresses.
                    await client.LearnAuthorityAsync(node, cancellationToken);
                    return
                    [
                        .. certificates
                            .Where(c => c.NotAfter is > 0 and <= TimestampLimits.MaxUnixSeconds)
                            .Select(c => new NodeCertificate(
                                c.FileName ?? "certificate",
                                DateTimeOffset.FromUnixTimeSeconds(c.NotAfter!.Value),
                                GetRenewalDays(c)
                            )),
                    ];
                },
                cancellationToken
            );

    /// <summary>Returns the available package updates, as of the node's last package index refresh.</summary>
    public async Task<IReadOnlyList<string>?> GetUpdatesAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        var result = await readers
            .For(cluster, CallerScope.Jarvis)
            .ReadInBackgroundAsync<IReadOnlyList<string>>(CacheDuration, ReadAsync, cancellationToken);
        if (result.Error is { } failure)
        {
            // Never an error: only the next health check retries, so one failure would lower the health level until then.
            uncheckedItems.Add(cluster, ResourceRef.Node(node), UpdatesCheck, failure.Detail, isError: false, failure);
        }
        else
        {
            uncheckedItems.Record(cluster, ResourceRef.Node(node), UpdatesCheck, null);
        }

        return result.Value;

        async Task<IReadOnlyList<string>> ReadAsync(ProxmoxClient client)
        {
            var updates = await client.GetUpdatesAsync(node, CancellationToken.None);
            return [.. updates.Select(p => p.Package).Order(StringComparer.Ordinal)];
        }
    }

    /// <summary>Returns the offset of a node's clock from this machine's clock.</summary>
    public async Task<ClockDrift?> GetClockDriftAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        var (time, _) = await readers
            .For(cluster, CallerScope.Jarvis)
            .ReadInBackgroundAsync(
                ReadPolicy.Uncached,
                client => client.GetNodeTimeAsync(node, cancellationToken),
                cancellationToken
            );
        return time is null ? null : new(DateTimeOffset.FromUnixTimeSeconds(time.Time) - clock.GetUtcNow());
    }

    /// <summary>
    /// Finds the disks on a storage whose guest does not exist. Also returns null if the token cannot see all guests,
    /// because the disks of hidden guests would look orphaned.
    /// </summary>
    public async Task<IReadOnlyList<OrphanedDisk>?> FindOrphanedDisksAsync(
        LiveCluster cluster,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        if (
            storage.QueryNode is not { } node
            || await readers
                .For(cluster, CallerScope.Jarvis)
                .TryReadInBackgroundAsync(client => client.GetPermissionsAsync(cancellationToken), cancellationToken)
                is not { } permissions
        )
        {
            return null;
        }

        var target = storage.Ref;
        if (!OrphanedDisks.CanFind(permissions, storage.Name))
        {
            var missing = PermissionEvaluator.HasPrivilege(permissions, "/vms", "VM.Audit")
                ? "VM.Config.Disk"
                : "VM.Audit";
            var denial = PermissionDenial.ForPrivileges(readers.GetTokenId(cluster), "/vms", [missing], isRead: true);
            uncheckedItems.Add(
                cluster,
                target,
                CheckName.OrphanedDisks,
                denial.Message,
                isError: false,
                denial.ToApiError()
            );
            return null;
        }

        uncheckedItems.Record(cluster, target, CheckName.OrphanedDisks, null);
        var volumes = await readers
            .For(cluster, CallerScope.Jarvis)
            .TryReadInBackgroundAsync(
                client => client.GetStorageContentAsync(node, storage.Name, null, null, cancellationToken),
                cancellationToken
            );
        return volumes is null
            ? null
            : OrphanedDisks.Select(
                [.. volumes.Where(v => !cluster.TemporaryGuests.Contains(v.VmId ?? 0))],
                cluster.Current
            );
    }

    /// <summary>Reads the configuration of the cluster, its nodes and its guests for the audit.</summary>
    public Task<AuditFacts> GetAuditFactsAsync(LiveCluster cluster, CancellationToken cancellationToken) =>
        new AuditReader(cluster, readers).ReadAsync(clock.GetUtcNow(), cancellationToken);

    /// <summary>Returns a guest's snapshots, oldest first.</summary>
    public Task<IReadOnlyList<ExistingSnapshot>?> GetSnapshotsAsync(
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    ) =>
        readers
            .For(cluster, CallerScope.Jarvis)
            .TryReadInBackgroundAsync<IReadOnlyList<ExistingSnapshot>>(
                async client =>
                    [
                        .. (await SnapshotQuery.ReadAsync(client, guest, cancellationToken))
                            .Where(snapshot => snapshot is { Current: false, At: not null })
                            .Select(snapshot => new ExistingSnapshot(snapshot.Name, snapshot.At!.Value)),
                    ],
                cancellationToken
            );

    /// <summary>The sensors query a hard disk only just after it has read or written.</summary>
    private bool IsInUse(LiveCluster cluster, string node, DiskRow disk) =>
        cluster
            .Temperatures.Find(node)
            ?.Sensors.Any(sensor =>
                sensor is { Kind: SensorKind.Disk, Value: not null }
                && sensor.Name == Path.GetFileName(disk.DevPath)
                && clock.GetUtcNow() - sensor.QueriedAt < MaxIdleTime
            )
            is true;

    /// <summary>Proxmox's daily update job renews certificates from the cluster's own CA, and those ordered by ACME.</summary>
    private static int? GetRenewalDays(CertificateInfo certificate) =>
        certificate switch
        {
            { FileName: "pve-ssl.pem", Issuer: { } issuer }
                when issuer.Contains("PVE Cluster Manager CA", StringComparison.Ordinal) => 14,
            { FileName: "pveproxy-ssl.pem", Issuer: { } issuer }
                when issuer.Contains("Let's Encrypt", StringComparison.Ordinal) => 30,
            _ => null,
        };
}
