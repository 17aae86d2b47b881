using System.ComponentModel;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Read-only tools for cluster-wide services: Ceph, high availability and replication.</summary>
internal sealed class ClusterServiceTools(FanOutQuery fanOut, TargetResolver resolver, CephLocator ceph)
{
    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description(
            "Ceph status: health and problems, monitors, placement groups, space, pools, and OSDs that "
                + "are down or out. With a node, lists all its OSDs."
        )
    ]
    [Examples(
        "is Ceph healthy",
        "ceph status",
        "are any OSDs down",
        "how full is the Ceph pool",
        "are the placement groups clean",
        "show the OSDs on {node}",
        "are the Ceph monitors in quorum",
        "is ceph still rebalancing",
        "how is Ceph doing",
        "are all OSDs up",
        "do I use Ceph"
    )]
    [Headline(
        "{?!installed}Ceph is not installed in {cluster}.",
        "{?health=HEALTH_OK}Ceph in {cluster} is healthy.",
        "{?health=HEALTH_WARN}Ceph in {cluster} has a warning.",
        "{?health=HEALTH_ERR}Ceph in {cluster} has an error.",
        "The health of Ceph in {cluster} is unknown.",
        Each = "items"
    )]
    [ShowList("problems", "[{message}][{?!message}{check:words}][{?muted} (muted)]")]
    [ShowFacts(
        "OSDs: {osdsUp} of {osds} up | usedBytes/totalBytes | monitorsInQuorum",
        "Placement groups: placementGroupsByState"
    )]
    [ShowTable("pools", "Pool: name | copies | usedBytes | Usage: usedFraction")]
    [ShowTable("shownOsds", "OSD: name | node | status | In: in | usedPercent", IsDetail = true)]
    public Task<Rows<CephReport>> GetCephStatusAsync(
        NodeName? node = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) =>
        fanOut.QueryClustersAsync<CephReport>(
            ResolveClusterKey(node, cluster),
            async (client, target) => [await ReadCephAsync(client, target, node)],
            r =>
                r.Health switch
                {
                    "HEALTH_ERR" => 0,
                    "HEALTH_WARN" => 1,
                    _ => 2,
                },
            cancellationToken
        );

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description(
            "High availability (HA) status: quorum, the manager, each node's local manager, and the "
                + "managed guests, those with problems first."
        )
    ]
    [Examples(
        "HA status",
        "which guests are highly available",
        "is {guest} managed by HA",
        "who is the HA master",
        "is high availability working",
        "any HA resources in error state",
        "is failover set up",
        "is HA working",
        "is HA configured for {guest}",
        "is anything under HA",
        "would {guest} fail over automatically",
        "is fencing active"
    )]
    [Headline(
        "HA manages {services#guest} in {cluster}[: {services.state:tally}].",
        "HA manages no guests in {cluster}.",
        Each = "items"
    )]
    [ShowWarning(".", "{?quorate=false}The cluster has no quorum.")]
    [ShowTable("services", "Guest: guest:target | node | state | Requested state: wanted")]
    [ShowTable("nodes", "node | state:raw", IsDetail = true)]
    public Task<Rows<HaReport>> GetHaStatusAsync(
        NodeName? node = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) =>
        fanOut.QueryClustersAsync<HaReport>(
            ResolveClusterKey(node, cluster),
            async (client, target) =>
            {
                var rows = (await client.GetHaStatusAsync(cancellationToken))
                    .Where(r =>
                        node is null || r.Node is null || r.Node == node.Value.Value || r.Type is "quorum" or "master"
                    )
                    .ToList();
                return
                [
                    new HaReport(
                        target.Key,
                        rows.FirstOrDefault(r => r.Type == "quorum")?.Quorate,
                        rows.FirstOrDefault(r => r.Type == "master")?.Status,
                        [
                            .. rows.Where(r => r.Type == "lrm")
                                .OrderBy(r => r.Node, StringComparer.Ordinal)
                                .Select(r => new HaNode(r.Node, r.Status)),
                        ],
                        [
                            .. from r in rows
                            where r.Type == "service"
                            orderby r.State is "started" or "stopped" or "ignored" ? 1 : 0, r.Sid
                            select new HaService(
                                r.Sid ?? r.Id,
                                r.Node,
                                r.State,
                                r.RequestState,
                                r.CrmState,
                                r.MaxRestart,
                                r.MaxRelocate
                            ),
                        ]
                    ),
                ];
            },
            _ => 0,
            cancellationToken
        );

    [
        Tool(Tier.Green, Scope = ScopeAccess.WholeClusters),
        Description(
            "The replication jobs on one or all nodes: last run, next run and failure count, failing jobs first."
        )
    ]
    [Examples(
        "is replication working",
        "show the replication jobs",
        "when was {guest} last replicated",
        "any failed ZFS replication",
        "when is the next replica sync on {node}",
        "pvesr status",
        "are the replicas up to date",
        "replication status",
        "is replication ok on {node}",
        "is the replication of {guest} ok",
        "when did replication last run",
        "how is replication going",
        "how often does replication run",
        "how far behind is the replica of {guest}",
        "how much data would I lose if {guest} failed over",
        "which guests are replicated, and where to",
        "is {guest} replicated"
    )]
    [Headline(
        "{items#replication job}[, {items(error or failures)#} failing][, {items(!enabled)#} disabled].",
        "No replication jobs."
    )]
    [ShowTable(
        "items",
        "vmid | From: source:node | To: target:node | schedule | lastSyncAt | nextSyncAt",
        "Notes: [{?!enabled}disabled, ][{failures#failure}, ][{error}]"
    )]
    public Task<Rows<ReplicationRow>> GetReplicationAsync(
        NodeName? node = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) =>
        fanOut.QueryNodesAsync<ReplicationRow>(
            node,
            cluster,
            async (client, target) =>
                [
                    .. from j in await client.GetNodeReplicationAsync(target.Node, cancellationToken)
                    orderby j.Id
                    select new ReplicationRow(
                        target.Key,
                        j.Id,
                        j.Guest,
                        j.Source ?? target.Node,
                        j.Target,
                        j.Schedule,
                        j.Disable is not true,
                        UnixTime.FromSeconds(j.LastSync),
                        UnixTime.FromSeconds(j.LastTry),
                        UnixTime.FromSeconds(j.NextSync),
                        j.Duration,
                        j.FailCount ?? 0,
                        j.Error?.Trim()
                    ),
                ],
            j => j.Enabled && (j.Failures > 0 || j.Error is not null) ? 0 : 1,
            cancellationToken
        );

    private ClusterKey? ResolveClusterKey(NodeName? node, ClusterKey? cluster) =>
        node is { } nodeName && ClusterKey.TryParse(resolver.GetNode(nodeName, cluster).Cluster.Key, out var key)
            ? key
            : cluster;

    private async Task<CephReport> ReadCephAsync(ProxmoxClient client, FanOutTarget target, NodeName? node)
    {
        if (await ceph.FindAsync(target.Cluster, client, CancellationToken.None) is not var (status, cephNode))
        {
            return new(
                target.Key,
                false,
                null,
                [],
                null,
                null,
                null,
                [],
                null,
                null,
                null,
                null,
                null,
                null,
                new Dictionary<string, int>(),
                [],
                []
            );
        }

        var pools = await client.GetCephPoolsAsync(cephNode ?? target.Node, CancellationToken.None);
        var tree = await client.GetCephOsdsAsync(cephNode ?? target.Node, CancellationToken.None);
        var map = status.OsdMap?.Nested ?? status.OsdMap;
        var groups = status.PgMap;
        return new(
            target.Key,
            true,
            status.Health?.Status,
            [
                .. from c in status.Health?.Checks ?? new Dictionary<string, CephCheck>()
                orderby c.Key
                select new CephProblem(c.Key, c.Value.Severity, c.Value.Summary?.Message, c.Value.Muted is true),
            ],
            map?.NumOsds,
            map?.NumUpOsds,
            map?.NumInOsds,
            status.QuorumNames ?? [],
            groups?.BytesUsed,
            groups?.BytesAvail,
            groups?.BytesTotal,
            groups?.ReadBytesSec,
            groups?.WriteBytesSec,
            groups?.RecoveringBytesSec,
            (groups?.PgsByState ?? []).ToDictionary(g => g.StateName, g => g.Count),
            [
                .. from p in pools
                orderby p.Name
                select new CephPoolRow(p.Name, p.Size, p.MinSize, p.PgNum, p.BytesUsed, p.PercentUsed),
            ],
            [
                .. FlattenOsds(tree.Root, null)
                    .Where(o => node is { } nodeName ? o.Node == nodeName.Value : o is not { Status: "up", In: true })
                    .Take(FanOutQuery.MaxRows),
            ]
        );
    }

    private static IEnumerable<OsdRow> FlattenOsds(CephOsdNode item, string? host) =>
        item.Type == "osd"
            ?
            [
                new(
                    item.Name ?? $"osd.{item.Id}",
                    item.Host ?? host,
                    item.Status,
                    item.In,
                    item.DeviceClass,
                    item.PercentUsed
                ),
            ]
            : (item.Children ?? []).SelectMany(c => FlattenOsds(c, item.Type == "host" ? item.Name : host));
}

/// <summary>The Ceph status of a cluster. <c>Installed</c> is false if it has no Ceph.</summary>
public sealed record CephReport(
    string Cluster,
    bool Installed,
    string? Health,
    IReadOnlyList<CephProblem> Problems,
    [Unit(UnitKind.Count)] int? Osds,
    [Unit(UnitKind.Count)] int? OsdsUp,
    [Unit(UnitKind.Count)] int? OsdsIn,
    IReadOnlyList<string> MonitorsInQuorum,
    [Unit(UnitKind.Bytes)] long? UsedBytes,
    [Unit(UnitKind.Bytes)] long? FreeBytes,
    [Unit(UnitKind.Bytes)] long? TotalBytes,
    [Unit(UnitKind.BytesPerSecond)] long? ReadBytesPerSecond,
    [Unit(UnitKind.BytesPerSecond)] long? WriteBytesPerSecond,
    [Unit(UnitKind.BytesPerSecond)] long? RecoveringBytesPerSecond,
    [Unit(UnitKind.Count)] IReadOnlyDictionary<string, int> PlacementGroupsByState,
    IReadOnlyList<CephPoolRow> Pools,
    IReadOnlyList<OsdRow> ShownOsds
);

public sealed record CephProblem(string Check, string? Severity, string? Message, bool Muted);

public sealed record CephPoolRow(
    string Name,
    [Unit(UnitKind.Count)] int? Copies,
    [Unit(UnitKind.Count)] int? MinCopies,
    [Unit(UnitKind.Count)] int? PlacementGroups,
    [Unit(UnitKind.Bytes)] long? UsedBytes,
    [Unit(UnitKind.Fraction)] double? UsedFraction
);

public sealed record OsdRow(
    string Name,
    string? Node,
    string? Status,
    bool? In,
    string? DeviceClass,
    [Unit(UnitKind.Percent)] double? UsedPercent
);

/// <summary>The HA status of a cluster. <c>Quorate</c> is null if Proxmox does not report it.</summary>
public sealed record HaReport(
    string Cluster,
    bool? Quorate,
    string? Manager,
    IReadOnlyList<HaNode> Nodes,
    IReadOnlyList<HaService> Services
);

public sealed record HaNode(string? Node, string? Status)
{
    /// <summary>The "active" in a status such as "pve1 (active, Tue Jan 5 22:01:57 2027)".</summary>
    public string? State => Status?.Split('(', ',', ')') is [_, var state, ..] ? state : Status;
}

/// <summary>An HA resource, such as <c>vm:100</c>.</summary>
public sealed record HaService(
    string Guest,
    string? Node,
    string? State,
    string? Wanted,
    string? ManagerState,
    [Unit(UnitKind.Count)] int? MaxRestarts,
    [Unit(UnitKind.Count)] int? MaxRelocations
);

public sealed record ReplicationRow(
    string Cluster,
    string Job,
    [Unit(UnitKind.GuestId)] int? Vmid,
    string? Source,
    string? Target,
    string? Schedule,
    bool Enabled,
    DateTimeOffset? LastSyncAt,
    DateTimeOffset? LastTryAt,
    DateTimeOffset? NextSyncAt,
    [Unit(UnitKind.Seconds)] double? DurationSeconds,
    [Unit(UnitKind.Count)] int Failures,
    string? Error
) : IQuotingResult
{
    public bool QuotesUntrustedText() => Error is not null;
}
