using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Net;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Clusters.Tools;

/// <summary>Tools that list cluster resources and search them by name, VMID, tag or IP address.</summary>
internal sealed class ResourceTools(TargetResolver resolver, IGuestContentSource contents)
{
    private const int MaxMatches = 20;
    private const int MinContentScore = 50;
    private const int MaxGuestsQueried = 24;
    private const int MaxParallelReads = 4;

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description("Overview of all cluster resources, or of one type: nodes, guests, storages, pools.")
    ]
    [Examples(
        "list everything in the cluster",
        "show all resources",
        "inventory of nodes, guests and storage",
        "list my nodes",
        "what resource pools exist",
        "list all guests sorted by usage",
        "which guests use the most memory or CPU"
    )]
    [OfferedTo(Audiences.Investigation)]
    public async Task<CountedRows<ResourceRow>> GetClusterResourcesAsync(
        ResourceType? type = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        List<ResourceRow> rows = [];
        List<UnreadSource> unread = [];
        foreach (var liveCluster in resolver.GetClusters(cluster))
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
                    view.Nodes.Select(n => new ResourceRow(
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
                        AvailableMemoryBytes = n.AvailableMemory(),
                    })
                );
            }

            if (type is null or ResourceType.Vm)
            {
                rows.AddRange(
                    view.Guests.Where(g => !g.Missing)
                        .Select(g => new ResourceRow(
                            liveCluster.Key,
                            ResourceType.Vm,
                            $"{g.Vmid}",
                            g.Name,
                            g.Node,
                            g.Template ? "template" : FormatStatus(g.Status),
                            g.Cpu,
                            Fraction(g.Memory, g.MaxMemory),
                            g.Type is Jarvis.Server.Clusters.State.GuestType.Container
                                ? Fraction(g.Disk, g.MaxDisk)
                                : null,
                            g.Pool,
                            g.Memory,
                            Sum(g.NetIn, g.NetOut),
                            Sum(g.DiskRead, g.DiskWrite)
                        ))
                );
            }

            if (type is null or ResourceType.Storage)
            {
                rows.AddRange(
                    view.Storages.Where(s => !s.Missing)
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
                        "pools",
                        client => client.GetPoolsAsync(CancellationToken.None),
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

        return CountedRows.Create(rows, unread, r => r.Status);
    }

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description(
            "Finds nodes, guests and storages by name, VMID, tag or IP address. Includes fuzzy matches, best first."
        )
    ]
    [Examples(
        "where is {guest}",
        "which node is {guest} running on",
        "find the guest named {name}",
        "who has the IP 192.168.1.50",
        "what is the VMID of {guest}",
        "search for anything tagged {name}",
        "which machine is ID {number}",
        "what host does {guest} live on"
    )]
    [OfferedTo(Audiences.Chat)]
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
                "addresses",
                client => client.GetClusterStatusAsync(CancellationToken.None),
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
                        $"interfaces {guest.Vmid}",
                        client =>
                            client.GetGuestInterfacesAsync(
                                guest.Node,
                                LookupService.GetApiGuestType(guest),
                                guest.Vmid,
                                CancellationToken.None
                            ),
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
    /// <summary>A node's free memory plus its ZFS cache.</summary>
    [Unit(UnitKind.Bytes)]
    public long? AvailableMemoryBytes { get; init; }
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
