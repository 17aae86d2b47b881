using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Net;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Tools that list cluster resources and search them by name, VMID, tag or IP address.</summary>
internal sealed class ResourceTools(TargetResolver resolver, IGuestContentSource contents)
{
    private const int MaxMatches = 20;
    private const int MinContentScore = 50;
    private const int MaxGuestsQueried = 24;
    private const int MaxParallelReads = 4;
    private const string Leader = "{items(first).id:resource} has the [{?@ascending}lowest][{?!@ascending}highest] ";

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description(
            "Overview of all cluster resources, or of one type: nodes, guests, storages, pools. Can filter guests, "
                + "and rank guests or nodes by usage."
        )
    ]
    [Examples(
        "list everything in the cluster",
        "show all resources",
        "inventory of nodes, guests and storage",
        "list my nodes",
        "what resource pools exist",
        "list all guests sorted by usage",
        "which guests use the most memory or CPU",
        "list the guests",
        "how many guests are there",
        "total number of VMs and containers",
        "which guests are running",
        "what is running",
        "which guests are stopped",
        "what is not running",
        "is anything down",
        "is anything stopped that should be running",
        "what runs on {node}",
        "what is on {node}",
        "how many guests are on {node}",
        "which guests are not on {node}",
        "which VMs are not tagged {name}",
        "which guests have the tag {name}",
        "show everything tagged {name}",
        "what is in the {name} pool",
        "what uses the most memory",
        "what is using the most CPU on {node}",
        "which VM uses the most memory",
        "which container uses the least CPU",
        "which guest takes the most disk space",
        "what is eating all the RAM on {node}",
        "who is hogging the CPU",
        "what is hammering the CPU",
        "top {number} memory consumers",
        "memory hogs",
        "which guest is the busiest",
        "which VM is the hungriest",
        "VMs sorted by CPU usage",
        "which containers use more than {number} GB of memory",
        "which VMs use less than {number} percent CPU",
        "any guests over {number} percent memory",
        "which guest has the most network traffic",
        "what uses the most bandwidth",
        "who is writing so much to disk",
        "which VM has the most cores",
        "which guest has the longest uptime",
        "how many nodes are there",
        "how are my servers doing",
        "are the nodes ok",
        "which nodes are not online",
        "is a node down",
        "which node is the busiest",
        "which node has the most free memory",
        "which node has the least load",
        "is any node overloaded",
        "memory and CPU usage per node",
        "how much RAM is free across the cluster",
        "how much memory do I have in total",
        "are we low on memory anywhere",
        "which node has the most guests",
        "how many guests per node",
        "is any node out of memory",
        "which machines are offline",
        "what is down",
        "why is the cluster so slow",
        "what is the load like",
        "which guests are on the same node as {guest}",
        "which guests belong to {name}",
        "show the {name} guests",
        "which guest has the biggest disk",
        "which container has the fullest disk",
        "which guest is closest to running out of memory",
        "which guest causes the most disk IO",
        "what is thrashing the disks",
        "compare the load of the nodes",
        "is the load balanced between the hosts",
        "what is keeping {node} busy",
        "which guest was started most recently",
        "which IDs are in use",
        "what is the next free VMID",
        "what is switched off on {node}",
        "what is in {name}",
        "which container is running out of disk space",
        "what lives on {node}",
        "VMs with more than {number} GB of memory",
        "VMs that are not on {node}",
        "all guests except containers",
        "everything but the stopped ones",
        "guests sorted by uptime",
        "top {number} by CPU",
        "what is using the network",
        "something is saturating the network, which guest is it",
        "who is hammering the disks on {node}",
        "what is powered off",
        "which guests rebooted recently",
        "how much RAM is free overall",
        "highest disk writes",
        "which guests have the shortest uptime",
        "which one is doing the most work",
        "which node is the emptiest",
        "how much memory do the nodes have together"
    )]
    [Headline(
        Leader + "{?@sort=cpu}CPU usage: {items(first).cpuFraction}.",
        Leader + "{?@sort=memory}memory usage: {items(first).memoryBytes}.",
        Leader + "{?@sort=free_memory,freeMemory}amount of free memory: {items(first).availableMemoryBytes}.",
        Leader + "{?@sort=disk}disk usage: {items(first).diskFraction}.",
        Leader + "{?@sort=network}network traffic: {items(first).networkRate}.",
        Leader + "{?@sort=disk_io,diskIo}disk I/O: {items(first).diskRate}.",
        Leader + "{?@sort=cores}number of cores: {items(first).cores}.",
        Leader + "{?@sort=uptime}uptime: {items(first).startedAt:duration}.",
        Leader + "{?@sort=guests}number of guests: {items(first).guestCount}.",
        "{?!items(type!=vm)}{items#guest}: [{totalsByStatus}][{items.status:tally}].",
        "{?!items(type!=node)}{items#node}: [{totalsByStatus}][{items.status:tally}].",
        "{?!items(type!=storage)}{items#storage}.",
        "{items#resource}.",
        "Nothing matches."
    )]
    [ShowTable(
        "items",
        "Name: id:resource | status | Node: {?type=vm}{node} | cpuFraction | Memory: memoryFraction",
        "Memory used: memoryBytes | Disk: diskFraction | Free memory: availableMemoryBytes",
        "Network: {?@sort=network}{networkRate} | Disk I/O: {?@sort=disk_io,diskIo}{diskRate} | cores",
        "Uptime: startedAt:duration | Guests: guestCount"
    )]
    [ShowText("Total memory of the online nodes: {items(status=online).memoryBytes/maxMemoryBytes:sum} in use.")]
    public async Task<CountedRows<ResourceRow>> GetClusterResourcesAsync(
        [Description("only VMs or only containers")] GuestType? guestType = null,
        [Description("vm includes containers; default: vm with a filter or sort, else all")] ResourceType? type = null,
        NodeName? node = null,
        [Description("for nodes, running means online and stopped means offline")] GuestStatus? status = null,
        [MaxLength(100)] string? tag = null,
        [MaxLength(100)] string? pool = null,
        [MaxLength(100), Description("leaves out the guests of this node, tag or pool")] string? exclude = null,
        [Description("highest first")] ResourceSort? sort = null,
        bool ascending = false,
        [Range(1, FanOutQuery.MaxRows)] int? limit = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var filter = new ResourceFilter(guestType, node?.Value, status, tag, pool, exclude);
        if (sort is ResourceSort.Guests or ResourceSort.FreeMemory)
        {
            type ??= ResourceType.Node;
        }
        else if (sort is not null || !filter.IsEmpty)
        {
            type ??= ResourceType.Vm;
        }

        IReadOnlyList<LiveCluster> clusters = node is { } nodeName
            ? [resolver.GetNode(nodeName, cluster).Cluster]
            : resolver.GetClusters(cluster);
        List<ResourceRow> rows = [];
        List<UnreadSource> unread = [];
        foreach (var liveCluster in clusters)
        {
            if (TargetResolver.GetReadProblem(liveCluster) is { } unreadCluster)
            {
                unread.Add(unreadCluster);
            }

            if (liveCluster.Current.View.Header.ObservedAt is null)
            {
                continue;
            }

            var view = liveCluster.Current.View;
            if (type is null or ResourceType.Node)
            {
                rows.AddRange(
                    view.Nodes.Where(filter.Includes)
                        .Select(n => new ResourceRow(
                            liveCluster.Key,
                            ResourceType.Node,
                            n.Name,
                            n.Name,
                            n.Name,
                            FormatStatus(n.Status),
                            n.Cpu,
                            Fraction(n.Memory, n.MaxMemory),
                            Fraction(n.RootUsed, n.RootTotal),
                            null,
                            n.Memory
                        )
                        {
                            MaxMemoryBytes = n.MaxMemory,
                            AvailableMemoryBytes = n.AvailableMemory(),
                            Cores = sort is ResourceSort.Cores ? n.MaxCpu : null,
                            StartedAt = sort is ResourceSort.Uptime ? n.StartedAt : null,
                            GuestCount =
                                sort is ResourceSort.Guests
                                    ? view.Guests.Count(g => g.Node == n.Name && filter.Includes(g))
                                    : null,
                        })
                );
            }

            if (type is null or ResourceType.Vm)
            {
                rows.AddRange(
                    view.Guests.Where(filter.Includes)
                        .Select(g => new ResourceRow(
                            liveCluster.Key,
                            ResourceType.Vm,
                            $"{g.Vmid}",
                            g.Name,
                            g.Node,
                            g.Template ? "template" : FormatStatus(g.Status),
                            g.Cpu,
                            Fraction(g.Memory, g.MaxMemory),
                            g.Type is GuestType.Container ? Fraction(g.Disk, g.MaxDisk) : null,
                            g.Pool,
                            g.Memory,
                            Sum(g.NetIn, g.NetOut),
                            Sum(g.DiskRead, g.DiskWrite)
                        )
                        {
                            Cores = sort is ResourceSort.Cores ? g.MaxCpu : null,
                            StartedAt = sort is ResourceSort.Uptime ? g.StartedAt : null,
                        })
                );
            }

            if (type is null or ResourceType.Storage)
            {
                rows.AddRange(
                    view.Storages.Where(s => !s.Missing && (s.Node is null || filter.IncludesNode(s.Node)))
                        .Select(s => new ResourceRow(
                            liveCluster.Key,
                            ResourceType.Storage,
                            s.Id,
                            s.Name,
                            s.Node,
                            FormatStatus(s.Status),
                            null,
                            null,
                            Fraction(s.Used, s.Total),
                            null
                        ))
                );
            }

            if (type is null or ResourceType.Pool)
            {
                try
                {
                    var pools = await resolver.QueryAsync(
                        liveCluster,
                        client => client.GetPoolsAsync(cancellationToken),
                        cancellationToken
                    );
                    rows.AddRange(
                        pools
                            .Where(p => p.PoolId is not null)
                            .Where(p => liveCluster.CanSeeAll() || view.Guests.Any(g => g.Pool == p.PoolId))
                            .OrderBy(p => p.PoolId, StringComparer.Ordinal)
                            .Select(p => new ResourceRow(
                                liveCluster.Key,
                                ResourceType.Pool,
                                p.PoolId!,
                                p.PoolId!,
                                null,
                                $"{Plural.Format(view.Guests.Count(g => !g.Missing && g.Pool == p.PoolId), "guest")}",
                                null,
                                null,
                                null,
                                null
                            ))
                    );
                }
                catch (ReadFailedException e)
                {
                    unread.Add(new($"{liveCluster.Key}/pools", e.Message));
                }
            }
        }

        if (rows.Count == 0 && unread.Count > 0)
        {
            throw resolver.CreateReadFailure(unread);
        }

        List<ResourceRow> sorted = sort is { } order ? [.. order.Apply(rows, ascending)] : rows;
        return CountedRows.Create(sorted, unread, r => r.Status, limit ?? FanOutQuery.MaxRows);
    }

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description(
            "Finds nodes, guests and storages by name, VMID, tag or IP address. Includes fuzzy matches, best first."
        )
    ]
    [Examples(
        "find the guest named {name}",
        "search for anything tagged {name}",
        "which machine is ID {number}",
        "who has the IP {address}",
        "which VM is {address}",
        "what is {address}",
        "whose IP address is {address}",
        "which machine has {address}",
        "find {name}",
        "look for {name}",
        "search for {name}",
        "do I have a {name} somewhere",
        "is there a guest called {name}",
        "is {address} taken",
        "what is behind {address}",
        "do I have a {name} container",
        "what has {address}",
        "is {address} free"
    )]
    [OfferedTo(Audiences.LargeChat)]
    [Title("Search by name or IP address")]
    [Headline("{items#match/matches} for “{@query:raw}”.", "Nothing matches “{@query:raw}”.")]
    [ShowTable("items", "Name: id:resource | Type: kind | Node: {?kind!=node,storage}{node}")]
    public async Task<Rows<ResourceMatch>> FindResourceAsync(
        [Length(1, 100)] string query,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var searchText = query.Trim();
        var clusters = resolver.GetClusters(cluster);
        List<UnreadSource> unread =
        [
            .. clusters
                .Where(c => c.Current.View.Header.ObservedAt is null)
                .Select(c => new UnreadSource(
                    c.Key,
                    c.Current.View.Header.ErrorDescription ?? "The cluster has not been polled yet."
                )),
        ];
        var matches = clusters.SelectMany(c => FindByName(c, searchText)).ToList();
        matches.AddRange(
            (await contents.ListAsync(clusters, cancellationToken))
                .Select(content => Match(content, searchText))
                .Where(match => match.Score >= MinContentScore)
        );
        if (IPAddress.TryParse(searchText, out var address))
        {
            foreach (var liveCluster in clusters)
            {
                matches.AddRange(await FindByAddressAsync(liveCluster, address, unread, cancellationToken));
            }
        }

        if (
            matches.Count == 0
            && unread.Count > 0
            && unread.Count >= clusters.Count
            && clusters.All(c => unread.Any(u => u.Source == c.Key))
        )
        {
            throw resolver.CreateReadFailure(unread);
        }

        var best = matches
            .OrderByDescending(f => f.Score)
            .ThenBy(f => f.Name, StringComparer.OrdinalIgnoreCase)
            .DistinctBy(f => (f.Cluster, f.Kind, f.Id))
            .ToList();
        return new([.. best.Take(MaxMatches)], Math.Max(0, best.Count - MaxMatches), unread);
    }

    /// <summary>
    /// The result holds no untrusted text, so such a name must match exactly and the query replaces it. A guest of
    /// the same name ranks higher.
    /// </summary>
    private static ResourceMatch Match(GuestContent content, string searchText)
    {
        var query = FuzzyMatcher.Normalize(searchText);
        var isNamed = query.Length > 0 && content.Names.Any(name => FuzzyMatcher.Normalize(name) == query);
        var score = isNamed ? 100 : FuzzyMatcher.Score(searchText, content.Title ?? "");
        var name = $"{(isNamed ? searchText : content.Title)} in {content.Guest.DisplayName}";
        return new(content.Cluster, content.Kind, content.Guest.Ref, name, content.Guest.Node, score * 9 / 10);
    }

    private static IEnumerable<ResourceMatch> FindByName(LiveCluster liveCluster, string searchText)
    {
        var view = liveCluster.Current.View;
        var all = view
            .Guests.Where(g => !g.Missing)
            .Select(g => new ResourceMatch(
                liveCluster.Key,
                "guest",
                $"{g.Vmid}",
                g.Name,
                g.Node,
                Math.Max(
                    Math.Max(FuzzyMatcher.Score(searchText, g.Name), $"{g.Vmid}" == searchText ? 100 : 0),
                    g.Tags.Select(t => FuzzyMatcher.Score(searchText, t) * 8 / 10).DefaultIfEmpty(0).Max()
                )
            ))
            .Concat(
                view.Nodes.Select(n => new ResourceMatch(
                    liveCluster.Key,
                    "node",
                    n.Name,
                    n.Name,
                    n.Name,
                    FuzzyMatcher.Score(searchText, n.Name)
                ))
            )
            .Concat(
                view.Storages.Where(s => !s.Missing)
                    .Select(s => new ResourceMatch(
                        liveCluster.Key,
                        "storage",
                        s.Id,
                        s.Name,
                        s.Node,
                        FuzzyMatcher.Score(searchText, s.Name)
                    ))
            );
        return all.Where(f => f.Score > 0);
    }

    /// <summary>
    /// Checks the addresses of the nodes, then queries the running guests: containers, and VMs whose guest agent
    /// responds.
    /// </summary>
    private async Task<IReadOnlyList<ResourceMatch>> FindByAddressAsync(
        LiveCluster liveCluster,
        IPAddress address,
        List<UnreadSource> unread,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var status = await resolver.QueryAsync(
                liveCluster,
                client => client.GetClusterStatusAsync(cancellationToken),
                cancellationToken
            );
            if (
                status.FirstOrDefault(r =>
                    r.Type == "node" && IPAddress.TryParse(r.Ip, out var ip) && ip.Equals(address)
                ) is
                { } node
            )
            {
                return [new(liveCluster.Key, "node", node.Name, node.Name, node.Name, 100)];
            }
        }
        catch (ReadFailedException e)
        {
            unread.Add(new($"{liveCluster.Key}/nodes", e.Message));
        }

        var running = liveCluster
            .Current.View.Guests.Where(g => !g.Missing && g.Status is GuestStatus.Running)
            .ToList();
        if (running.Count > MaxGuestsQueried)
        {
            unread.Add(
                new(
                    $"{liveCluster.Key}/guests",
                    $"{running.Count - MaxGuestsQueried} of {running.Count} running guests were not queried for their addresses."
                )
            );
        }

        var hits = new System.Collections.Concurrent.ConcurrentBag<ResourceMatch>();
        var unresponsive = new System.Collections.Concurrent.ConcurrentBag<string>();
        await Parallel.ForEachAsync(
            running.Take(MaxGuestsQueried),
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelReads, CancellationToken = cancellationToken },
            async (guest, token) =>
            {
                try
                {
                    var interfaces = await resolver.QueryAsync(
                        liveCluster,
                        client => client.GetGuestInterfacesAsync(guest.Node, guest.GetApiType(), guest.Vmid, token),
                        token
                    );
                    if (GuestAddressParser.Parse(interfaces).Any(a => a.Address.Equals(address)))
                    {
                        hits.Add(new(liveCluster.Key, "guest", $"{guest.Vmid}", guest.Name, guest.Node, 100));
                    }
                }
                catch (ReadFailedException)
                {
                    unresponsive.Add(guest.Name);
                }
            }
        );
        if (hits.IsEmpty && !unresponsive.IsEmpty)
        {
            unread.Add(
                new(
                    $"{liveCluster.Key}/guests",
                    $"These guests did not report their addresses: {string.Join(", ", unresponsive.Order(StringComparer.Ordinal))}."
                )
            );
        }

        return [.. hits];
    }

    private static double? Fraction(long? used, long? total) =>
        used is { } u && total is > 0 and var t ? Math.Round((double)u / t, 3) : null;

    private static long? Sum(double? first, double? second) =>
        first is null && second is null ? null : (long)((first ?? 0) + (second ?? 0));

    private static string FormatStatus<T>(T status)
        where T : struct, Enum => status.ToString().ToLowerInvariant();
}

/// <summary>The type of resource to list. <c>Vm</c> includes containers.</summary>
public enum ResourceType
{
    Vm,
    Storage,
    Node,
    Pool,
}

/// <summary>
/// An overview of one resource. A pool's status is its guest count. A VM does not report its disk usage. Network and
/// disk rates are in bytes per second.
/// </summary>
public sealed record ResourceRow(
    string Cluster,
    ResourceType Type,
    string Id,
    string Name,
    string? Node,
    string Status,
    [Unit(UnitKind.Fraction)] double? CpuFraction,
    [Unit(UnitKind.Fraction)] double? MemoryFraction,
    [Unit(UnitKind.Fraction)] double? DiskFraction,
    string? Pool,
    [Unit(UnitKind.Bytes)] long? MemoryBytes = null,
    [Unit(UnitKind.BytesPerSecond)] long? NetworkRate = null,
    [Unit(UnitKind.BytesPerSecond)] long? DiskRate = null
)
{
    /// <summary>Set only for a node.</summary>
    [Unit(UnitKind.Bytes)]
    public long? MaxMemoryBytes { get; init; }

    /// <summary>A node's free memory plus its ZFS cache.</summary>
    [Unit(UnitKind.Bytes)]
    public long? AvailableMemoryBytes { get; init; }

    /// <summary>Set only if the rows are sorted by cores.</summary>
    [Unit(UnitKind.Count)]
    public double? Cores { get; init; }

    /// <summary>Set only if the rows are sorted by uptime.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>The guests of a node. Set only if the rows are sorted by it.</summary>
    [Unit(UnitKind.Count)]
    public int? GuestCount { get; init; }
}

/// <summary>A search result. <c>Score</c> is 100 for an exact match and lower for weaker ones.</summary>
public sealed record ResourceMatch(
    string Cluster,
    string Kind,
    string Id,
    string Name,
    string? Node,
    [Unit(UnitKind.Ratio)] int Score
);
