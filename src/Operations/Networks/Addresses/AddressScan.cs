using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>A machine that has one of the addresses that were searched for.</summary>
internal sealed record AddressHolding(AddressOwner Owner, AddressUse Use, NetworkSegment Segment);

/// <summary>
/// One search for addresses among all nodes and guests of a cluster, also those outside the caller's scope. What has
/// answered when the time is up still counts.
/// </summary>
internal sealed class AddressScan(LiveCluster cluster, ProxmoxClient client, GuestAddressCache addressCache)
{
    private const int MaxReadsPerNode = 4;

    [Limit("Time for which a plan searches for the owner of an address")]
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    private readonly ClusterView _view = cluster.Unfiltered.View;
    private readonly ConcurrentDictionary<string, IReadOnlyList<NetworkInterface>> _interfaces = [];
    private readonly ConcurrentDictionary<int, List<GuestNic>> _networks = [];
    private readonly ConcurrentDictionary<int, IReadOnlyList<string>> _reported = [];

    public List<AddressHolding> Holdings { get; } = [];

    /// <summary>The machines whose addresses are unknown.</summary>
    public List<AddressOwner> Unread { get; } = [];

    public LiveCluster Cluster => cluster;

    public IReadOnlyList<NetworkInterface> GetInterfaces(string node) => _interfaces.GetValueOrDefault(node) ?? [];

    /// <summary>Returns the addresses that a running guest reports now, or null if it does not answer.</summary>
    public static async Task<List<AddressUse>?> ReadReportAsync(
        ProxmoxClient client,
        GuestView guest,
        IReadOnlyList<GuestNic> networks,
        CancellationToken cancellationToken
    )
    {
        var type = guest.GetApiType();
        var (interfaces, _) = await OptionalPlanRead.TryAsync(
            token => client.GetGuestInterfacesAsync(guest.Node, type, guest.Vmid, token),
            Timeout,
            client.TimeoutClock,
            cancellationToken
        );
        return interfaces is null ? null : [.. AddressUse.FromReport(interfaces, networks)];
    }

    public async Task RunAsync(IReadOnlyList<AddressUse> wanted, CancellationToken cancellationToken)
    {
        var addresses = wanted.Select(use => use.Address).ToHashSet(StringComparer.Ordinal);
        var needsIp = wanted.Any(use => !use.IsMac);
        var nodes = _view.Nodes.Where(node => !node.Missing).ToList();
        var guests = _view.Guests.Where(guest => guest is { Missing: false, Template: false }).ToList();
        await OptionalPlanRead.TryAsync(ReadAllAsync, Timeout, client.TimeoutClock, cancellationToken);
        foreach (var node in nodes.Where(_ => needsIp))
        {
            AddNode(node, addresses);
        }

        var found = await ParallelReads.SelectAsync(
            guests,
            (guest, token) => ListUsesAsync(guest, addresses, token),
            cancellationToken
        );
        foreach (var (guest, uses) in guests.Zip(found))
        {
            Add(CreateOwner(guest), guest.Node, uses.Where(use => addresses.Contains(use.Address)));
            var isSilent =
                needsIp
                && guest.Status is GuestStatus.Running
                && _reported.GetValueOrDefault(guest.Vmid) is null or []
                && uses.Exists(use => use.IsConnected)
                && uses.TrueForAll(use => use.IsMac);
            if (isSilent || !_networks.ContainsKey(guest.Vmid))
            {
                Unread.Add(CreateOwner(guest));
            }
        }

        async Task<bool> ReadAllAsync(CancellationToken token)
        {
            var online = nodes.Where(node => node.Status is NodeStatus.Online).Select(node => node.Name).ToList();
            var reachable = guests.FindAll(guest => online.Contains(guest.Node));
            var maxAge = GuestConfigCache.GetOverviewAge(guests.Count);
            await Task.WhenAll(
                ParallelReads.ForEachAsync(online, ReadNodeAsync, token),
                ParallelReads.ForEachGuestAsync(
                    reachable,
                    ParallelReads.Max,
                    MaxReadsPerNode,
                    (guest, guestToken) => ReadConfigAsync(guest, maxAge, guestToken),
                    token
                ),
                addressCache.ReadNowAsync(
                    cluster,
                    reachable.Where(guest => needsIp && guest.Status is GuestStatus.Running),
                    maxAge,
                    (guest, reported) => _reported[guest.Vmid] = reported,
                    token
                )
            );
            return true;
        }
    }

    private async ValueTask ReadNodeAsync(string node, CancellationToken cancellationToken)
    {
        try
        {
            _interfaces[node] = await client.GetNetworkAsync(node, cancellationToken);
        }
        catch (ProxmoxException)
        {
            // The node is listed as unread.
        }
    }

    private async Task ReadConfigAsync(GuestView guest, TimeSpan maxAge, CancellationToken cancellationToken)
    {
        try
        {
            var config = await cluster.Configs.GetAsync(client, guest, maxAge, cancellationToken);
            _networks[guest.Vmid] = GuestNic.From(config.Settings);
        }
        catch (ProxmoxException)
        {
            // The guest is listed as unread.
        }
    }

    private void AddNode(NodeView node, HashSet<string> addresses)
    {
        var name = cluster.Current.Node(node.Name) is null ? "a node" : $"the node {node.Name}";
        var owner = new AddressOwner(name, new(cluster.Key, Kind.Node, node.Name), IsStopped: false);
        var uses = AddressUse.FromNode(GetInterfaces(node.Name)).ToList();
        // The cluster also knows the main address of a node that is off, or whose bridges the API token may not see.
        if (cluster.NodeAddresses.Find(node.Name) is { } main && !uses.Exists(use => use.Address == main))
        {
            uses.Add(new(main, "", null, null));
        }

        Add(owner, node.Name, uses.Where(use => addresses.Contains(use.Address)));
        if (!_interfaces.ContainsKey(node.Name))
        {
            Unread.Add(owner);
        }
    }

    private async Task<List<AddressUse>> ListUsesAsync(
        GuestView guest,
        HashSet<string> addresses,
        CancellationToken cancellationToken
    )
    {
        var networks = _networks.GetValueOrDefault(guest.Vmid)
            ?? GuestNic.From(cluster.Configs.FindLast(guest.Vmid)?.Settings);
        var reported = _reported.GetValueOrDefault(guest.Vmid) ?? [];
        var uses = networks
            .SelectMany(AddressUse.FromConfig)
            .Select(use => use with { IsCertain = guest.Status is not GuestStatus.Unknown && !IsIgnored(use) })
            .ToList();
        // The cached addresses can be minutes old, and do not say which interface has them.
        var unexplained = reported.Where(addresses.Contains).Except(uses.Select(use => use.Address)).ToList();
        if (unexplained.Count > 0)
        {
            uses.AddRange(
                await ReadReportAsync(client, guest, networks, cancellationToken)
                    ?? unexplained.ConvertAll(address => new AddressUse(address, "", null, null))
            );
        }

        return uses;

        bool IsIgnored(AddressUse use) =>
            !use.IsMac && guest.Type is GuestType.Vm && reported.Count > 0 && !reported.Contains(use.Address);
    }

    private AddressOwner CreateOwner(GuestView guest) =>
        new(
            cluster.CanSeeGuest(guest.Vmid) ? guest.DisplayName : "a guest outside your scope",
            new(cluster.Key, Kind.Guest, PlanText.FormatNumber(guest.Vmid)),
            guest.Status is GuestStatus.Stopped
        );

    private void Add(AddressOwner owner, string node, IEnumerable<AddressUse> uses) =>
        Holdings.AddRange(
            from use in uses
            where use.IsConnected
            select new AddressHolding(owner, use, use.GetSegment(cluster.Key, node, GetInterfaces(node)))
        );
}
