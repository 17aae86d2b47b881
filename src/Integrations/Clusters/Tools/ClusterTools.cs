using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Read-only tools that answer from the latest snapshot of each cluster.</summary>
internal sealed class ClusterTools(TargetResolver resolver)
{
    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description("Status of a node: CPU, memory, root file system, load, kernel and Proxmox version.")
    ]
    [Examples(
        "how is {node} doing",
        "status of {node}",
        "CPU load and memory on {node}",
        "which kernel is {node} running",
        "uptime of {node}",
        "what Proxmox version is on {node}",
        "how much RAM is free on {node}",
        "how full is the root disk of {node}",
        "{node}",
        "is {node} ok",
        "is {node} online",
        "how is {node}",
        "is node {node} down",
        "is {node} up or down",
        "is node {node} back up",
        "tell me about {node}",
        "what state is {node} in",
        "can you check on {node}",
        "how busy is {node}",
        "CPU usage on {node}",
        "what is the load average on {node}",
        "is {node} under heavy load",
        "memory usage of {node}",
        "how much memory does {node} use",
        "how much RAM is installed in {node}",
        "is there enough RAM left on {node}",
        "how much headroom does {node} have",
        "is {node} swapping",
        "what CPU is in {node}",
        "how many cores does {node} have",
        "how long has {node} been up",
        "since when is {node} up",
        "when was {node} last rebooted",
        "did {node} reboot recently",
        "which PVE version is {node} running",
        "what kernel are the nodes running",
        "kernel version of each node",
        "how many cores do my nodes have",
        "uptime of the nodes",
        "compare {node} and {node}",
        "did {node} reboot",
        "how much total RAM does {node} have",
        "what is the memory situation on {node}",
        "IO delay on {node}",
        "is the iowait high on {node}",
        "how much memory does the ZFS ARC take on {node}",
        "how much swap is used on {node}",
        "what hardware is {node}",
        "is {node} struggling",
        "uptime of the hosts",
        "what is the subscription status",
        "does {node} boot with EFI",
        "is KSM saving memory on {node}",
        "kernel on {node}",
        "which CPU models do the nodes have",
        "how many CPU cores do I have in total",
        "is anything using swap",
        "which is busier, {node} or {node}",
        "how much RAM does each node have",
        "is {node} running out of memory",
        "what are the specs of {node}",
        "is {node} alive",
        "{node} status",
        "has a node rebooted",
        "which kernel am I on",
        "load average of all nodes",
        "kernel versions across the nodes",
        "pveversion on {node}",
        "ARC size on {node}",
        "is {number} percent memory on {node} normal",
        "is the load on {node} too high"
    )]
    [OfferedTo(Audiences.LargeChat)]
    [Headline("{name} is {status}[{?status=online}, up for {startedAt:duration}].")]
    [ShowFacts(
        "status | CPU: {cpu}[ of {maxCpu#thread}] | memory/maxMemory",
        "ZFS cache (ARC): [{?!@zfs_cache}{?arcSize}{arcSize}][{?@zfs_cache}{arcSize??not reported}]",
        "Root disk: rootUsed/rootTotal | swap/maxSwap",
        "Load average: load(first) | I/O delay: ioWait | temperature | Proxmox VE: version | kernel | cpuModel"
    )]
    public async Task<NodeView> GetNodeStatusAsync(
        [Description("node name")] NodeName node,
        bool zfsCache = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var status = await ReadStatusAsync(node, cluster, cancellationToken);
        var live = resolver.GetNode(node, cluster).Cluster;
        if (!zfsCache || status is not { Status: NodeStatus.Online, ArcSize: null } || !live.CanSeeAll())
        {
            return status;
        }

        // The poller reads the size of the cache only for a node that is short of memory.
        var points = await resolver.QueryAsync(
            live,
            client =>
                client.GetNodeRrdAsync(node.Value, Proxmox.RrdSpan.Hour, Proxmox.RrdFold.Average, cancellationToken),
            cancellationToken
        );
        return status with { ArcSize = (long?)ArcSizeTracker.FindLatest(points)?.ArcSize };
    }

    private async Task<NodeView> ReadStatusAsync(
        NodeName node,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var handle = resolver.GetNode(node, cluster);
        if (handle.Node is not { Status: NodeStatus.Online, Kernel: null } || !handle.Cluster.CanSeeAll())
        {
            return handle.Node;
        }

        // The poller reads the details of one node after another, so they are missing just after a start.
        try
        {
            var details = await resolver.QueryAsync(
                handle.Cluster,
                client => client.GetNodeStatusAsync(node.Value, cancellationToken),
                cancellationToken
            );
            return SnapshotBuilder.WithDetails(handle.Node, details);
        }
        catch (ReadFailedException)
        {
            return handle.Node;
        }
    }

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description("Lists virtual machines, optionally filtered by node, status, tag or pool.")
    ]
    [Examples(
        "list the VMs",
        "which virtual machines are running",
        "show the VMs on {node}",
        "which VMs are powered off",
        "how many VMs do I have",
        "QEMU guests tagged {name}",
        "show all my virtual machines",
        "which VMs are running",
        "which VMs are up",
        "which VMs are stopped",
        "which VMs are not running",
        "are there any paused or suspended VMs",
        "how many VMs run on {node}",
        "which VMs are stopped on {node}",
        "VMs tagged {name}",
        "which VMs have the tag {name}",
        "VMs in the pool {name}",
        "count the VMs",
        "which VMs run on node {node}",
        "what is the number of VMs",
        "how many VMs do we have on {node}",
        "are all VMs running",
        "list all VMs",
        "how much disk is allocated to the stopped VMs",
        "just the virtual machines",
        "do I have any VM templates",
        "list the VMs sorted by name"
    )]
    [OfferedTo(Audiences.SmallChat)]
    [Headline("{items#VM}[ on {@node}]: [{totalsByStatus}][{items.status:tally}].", "No matching VMs.")]
    [ShowTable(
        "items",
        "vmid | status | node | CPU: {?status=running}{cpuFraction}",
        "Memory: {?status=running}{memoryBytes/maxMemoryBytes} | tags | lock"
    )]
    public CountedRows<GuestRow> GetVms(
        NodeName? node = null,
        GuestStatus? status = null,
        [MaxLength(100)] string? tag = null,
        [MaxLength(100)] string? pool = null,
        ClusterKey? cluster = null
    ) => ListGuests(GuestType.Vm, node, status, tag, pool, cluster);

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description("Lists containers, optionally filtered by node, status, tag or pool.")
    ]
    [Examples(
        "list the containers",
        "which LXCs are running",
        "show the CTs on {node}",
        "which containers are stopped",
        "how many containers do I have",
        "containers tagged {name}",
        "what containers are there",
        "which containers are off",
        "which containers are not running",
        "are there any stopped containers on {node}",
        "how many containers are running on {node}",
        "containers with the tag {name}",
        "containers in the pool {name}",
        "count the containers",
        "list all containers on {node}",
        "are all my containers running",
        "list all containers",
        "which containers belong to {name}",
        "just the LXC containers",
        "which CTs are on {node}"
    )]
    [OfferedTo(Audiences.SmallChat)]
    [Headline("{items#container}[ on {@node}]: [{totalsByStatus}][{items.status:tally}].", "No matching containers.")]
    [ShowTable(
        "items",
        "vmid | status | node | CPU: {?status=running}{cpuFraction}",
        "Memory: {?status=running}{memoryBytes/maxMemoryBytes} | tags | lock"
    )]
    public CountedRows<GuestRow> GetContainers(
        NodeName? node = null,
        GuestStatus? status = null,
        [MaxLength(100)] string? tag = null,
        [MaxLength(100)] string? pool = null,
        ClusterKey? cluster = null
    ) => ListGuests(GuestType.Container, node, status, tag, pool, cluster);

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description("Lists storages with their type and usage. A shared storage appears once.")
    ]
    [Examples(
        "how much disk space is left",
        "list the storages",
        "how full is {storage}",
        "which storage is almost full",
        "free space on {node}",
        "is the NFS share online",
        "storage usage overview",
        "how much room is there on {storage}",
        "{storage}",
        "is {storage} full",
        "is {storage} nearly full",
        "is {storage} ok",
        "how much space is left on {storage}",
        "how much free space does {storage} have",
        "usage and capacity of {storage}",
        "is there space for {number} GB on {storage}",
        "how full is {storage} on {node}",
        "how much free space do we have",
        "how full are my storages",
        "disk usage",
        "which storage is the fullest",
        "which storage has the most free space",
        "is any storage over {number} percent full",
        "is any storage running low",
        "am I running out of disk space",
        "is {storage} getting full",
        "storage on {node}",
        "total storage capacity",
        "storage status",
        "is there enough space on {storage}",
        "free space on {storage}",
        "disk space on {storage}",
        "how many terabytes are free on {storage}",
        "are any storages above {number} percent",
        "which storage is more than {number} percent full",
        "is {storage} running out of space",
        "disk usage of all storages",
        "what is the storage situation",
        "storages",
        "where do I have free disk space",
        "which storages are shared",
        "which storages can hold ISOs or backups",
        "is {storage} mounted on every node",
        "what type of storage is {storage}",
        "is the network share reachable",
        "how big is {storage}",
        "which of the storages is fuller",
        "is a storage inactive or disabled",
        "is there enough space for that",
        "{storage} usage",
        "how many TB do I have altogether",
        "is anything close to full",
        "how much storage do I have in total",
        "how are we doing on space",
        "how much room is left",
        "how much of {storage} is used",
        "is {storage} mounted",
        "is any disk filling up",
        "which storages accept backup content",
        "content types of the storages",
        "{storage} usage per node",
        "thin pool usage",
        "are we running low on space anywhere",
        "where would {number} GB of videos fit",
        "is there room for more files",
        "what if {storage} gets full",
        "how much free space is there on {storage}"
    )]
    [OfferedTo(Audiences.SmallChat)]
    [Headline(
        "{items(only)(status=available).name} uses {items.usedBytes/totalBytes}, and has {items.freeBytes} free.",
        "{items#storage}[, {items(status!=available)#} not available][, {items(usedBytes/totalBytes>0.9)#}"
            + " nearly full].",
        "No storages found."
    )]
    [ShowTable(
        "items",
        "Storage: name:storage | node | status | usedBytes/totalBytes | freeBytes | type:words",
        "Notes: {?shared}shared | unavailableOn:node"
    )]
    [ShowList("items", "{name}[ on {node}] can hold: {content:words}", IsDetail = true)]
    public Rows<StorageRow> GetStorage(NodeName? node = null, ClusterKey? cluster = null) =>
        GetKnownRows(node, cluster, c =>
            from s in c.Current.View.Storages
            let status = node is { } nodeName ? s.StatusOn(nodeName.Value) : s.Status
            where !s.Missing && status is not null
            select new StorageRow(c.Key, s.Name, s.Node, s.Type, status.Value, s.Shared, s.Content, s.Used, s.Total)
            {
                FreeBytes = s.Total > 0 ? s.Free : null,
                UnavailableOn = [.. s.OnNodes.Where(n => n.Status is not StorageStatus.Available).Select(n => n.Node)],
            }
        );

    private CountedRows<GuestRow> ListGuests(
        GuestType type,
        NodeName? node,
        GuestStatus? status,
        string? tag,
        string? pool,
        ClusterKey? cluster
    )
    {
        var all = GetAllKnown(node, cluster, c =>
            from g in c.Current.View.Guests
            where !g.Missing && g.Type == type
            where
                (node is null || g.Node == node.Value.Value)
                && (status is null || g.Status == status)
                && (tag is null || g.Tags.Contains(tag, StringComparer.OrdinalIgnoreCase))
                && (pool is null || g.Pool == pool)
            select new GuestRow(
                c.Key,
                g.Vmid,
                g.Name,
                g.Node,
                g.Status,
                g.Halt,
                g.Cpu,
                g.MaxCpu,
                g.Memory,
                g.MaxMemory,
                g.Tags,
                g.Pool,
                g.Lock,
                g.StartedAt
            )
            {
                Template = g.Template,
            }
        );
        return CountedRows.Create(all.Items, all.Unread, g =>
            g.Template ? "template" : JsonNamingPolicy.CamelCase.ConvertName($"{g.Status}")
        );
    }

    private Rows<T> GetKnownRows<T>(NodeName? node, ClusterKey? cluster, Func<LiveCluster, IEnumerable<T>> list)
    {
        var all = GetAllKnown(node, cluster, list);
        return new(
            [.. all.Items.Take(FanOutQuery.MaxRows)],
            Math.Max(0, all.Items.Count - FanOutQuery.MaxRows),
            all.Unread
        );
    }

    /// <summary>
    /// Returns the rows of every cluster that has data, and lists the clusters whose data is missing or stale, so that
    /// an empty result is not mistaken for an empty cluster.
    /// </summary>
    private Rows<T> GetAllKnown<T>(NodeName? node, ClusterKey? cluster, Func<LiveCluster, IEnumerable<T>> list)
    {
        IReadOnlyList<LiveCluster> clusters = node is { } nodeName
            ? [resolver.GetNode(nodeName, cluster).Cluster]
            : resolver.GetClusters(cluster);
        var known = clusters.Where(c => c.Current.View.Header.ObservedAt is not null).ToList();
        if (known.Count == 0)
        {
            throw clusters.Count == 0
                ? new ReadFailedException("No cluster is configured.")
                : resolver.CreateReadFailure(clusters.Select(c => TargetResolver.GetReadProblem(c)!));
        }

        return new(
            [.. known.SelectMany(list)],
            0,
            [
                .. clusters.Select(TargetResolver.GetReadProblem).OfType<UnreadSource>(),
                .. from c in known
                from n in c.Current.View.Nodes
                where n.Status is NodeStatus.Offline && (node is null || n.Name == node.Value.Value)
                select new UnreadSource(
                    $"{c.Key}/{n.Name}",
                    "The node is offline. Its resources are shown as last seen."
                ),
            ]
        );
    }
}

public sealed record GuestRow(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    string Node,
    GuestStatus Status,
    string? Halt,
    [Unit(UnitKind.Fraction)] double? CpuFraction,
    [Unit(UnitKind.Count)] double? Cores,
    [Unit(UnitKind.Bytes)] long? MemoryBytes,
    [Unit(UnitKind.Bytes)] long? MaxMemoryBytes,
    IReadOnlyList<string> Tags,
    string? Pool,
    string? Lock,
    DateTimeOffset? StartedAt
)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Template { get; init; }
}

public sealed record StorageRow(
    string Cluster,
    string Name,
    string? Node,
    string Type,
    StorageStatus Status,
    bool Shared,
    IReadOnlyList<string> Content,
    [Unit(UnitKind.Bytes)] long? UsedBytes,
    [Unit(UnitKind.Bytes)] long? TotalBytes
)
{
    [Unit(UnitKind.Bytes)]
    public long? FreeBytes { get; init; }

    /// <summary>For a shared storage, the nodes that cannot use it now.</summary>
    public IReadOnlyList<string> UnavailableOn { get; init; } = [];
}
