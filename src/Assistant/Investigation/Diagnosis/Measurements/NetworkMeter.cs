using System.Net;
using Jarvis.Integrations.Clusters;
using static Jarvis.Assistant.Investigation.Measurement;

namespace Jarvis.Assistant.Investigation;

/// <summary>Follows the path from a guest or node to its gateway and DNS servers, and compares it with its neighbors'.</summary>
internal sealed class NetworkMeter(FaultCase fault, NodeFacts node)
{
    private const int DefaultMtu = 1500;

    /// <summary>So many neighbors must agree before a setting that differs from theirs counts as wrong.</summary>
    private const int MinAgreeing = 2;

    /// <summary>Only a machine that runs Tailscale reaches this DNS server.</summary>
    private const string TailscaleDns = "100.100.100.100";

    private readonly string _name = fault.Guest?.ToString() ?? node.Name;
    private readonly BridgePorts _ports = new(node, fault.Guest);

    public IEnumerable<Measurement?> Measure()
    {
        if (fault.Guest is { Status: not "running" })
        {
            return [];
        }

        var all = fault.Facts.Guests.SelectMany(NetworkEndpoint.From).Concat(NetworkEndpoint.From(node)).ToList();
        var own = all.FindAll(endpoint => endpoint.Owner == _name);
        var others = all.FindAll(endpoint => endpoint.Owner != _name);
        if ((own.Find(endpoint => endpoint.IsConnected) ?? own.FirstOrDefault()) is not { } main)
        {
            return [];
        }

        var active = others.FindAll(other => other is { IsStopped: false, IsConnected: true });
        var servers = ListDnsServers();
        return
        [
            .. fault.Guest is { } guest ? MeasureGuest(guest, own, main, active) : [],
            MeasurePorts(main),
            MeasureDuplicateAddress(own, active),
            MeasureGateway(own, main, active),
            servers is null ? null : MeasureDns(servers, all),
            MeasureProviders(main, servers ?? [], all),
        ];
    }

    private IEnumerable<Measurement?> MeasureGuest(
        GuestFacts guest,
        List<NetworkEndpoint> own,
        NetworkEndpoint main,
        List<NetworkEndpoint> active
    )
    {
        var disconnected = $"A network device of {_name} is set to disconnected (link_down).";
        yield return ForState(
            "guest.link",
            _name,
            main.IsConnected ? null : disconnected,
            own.TrueForAll(endpoint => endpoint.IsConnected) ? null : disconnected
        );

        var twin = active.Find(other =>
            own.Exists(e => e.Mac is not null && e.Mac == other.Mac && AreLinked(e, other))
        );
        var sameMac = twin is null ? null : $"{_name} and {twin.Owner} have the same MAC address, {twin.Mac}.";
        yield return ForState("guest.duplicate-mac", _name, sameMac);

        if (guest.Addresses is { } addresses && main.Options?["ip"] is not "manual")
        {
            var hasAddress =
                main.Address is not null || addresses.Any(text => NetworkEndpoint.ParseAddress(text) is not null);
            yield return ForState(
                "guest.address",
                _name,
                hasAddress ? null : $"{_name} has no IPv4 address on {main.Segment}."
            );
        }

        if (guest.Firewall is { } firewall)
        {
            var blocks = firewall.Blocks is null ? null : $"The Proxmox firewall of {_name} {firewall.Blocks}.";
            var filters = firewall.IsEnabled ? $"The Proxmox firewall filters the traffic of {_name}." : null;
            yield return ForState("guest.firewall", _name, blocks, filters);
        }

        yield return MeasureSubnet(main, active);

        // The list leaves out SDN VNets, and the bridges that the API token may not use.
        var bridge = _ports.Find(main.Bridge);
        if (
            !main.Bridge.StartsWith("vmbr", StringComparison.Ordinal)
            || !node.Interfaces.Any(item => item.Type is "bridge")
        )
        {
            yield break;
        }

        var hasNoPort = bridge?.Type is "bridge" && !_ports.ListPorts(main.Bridge).Any();
        var state = bridge switch
        {
            null => $"does not exist on {node.Name}",
            { Active: not true } => "is not active",
            _ when hasNoPort && !active.Exists(other => other.Node == node.Name && other.Bridge == main.Bridge) =>
                "has no physical port, no address and no other running guest",
            _ => null,
        };
        yield return ForState(
            "guest.bridge",
            _name,
            state is null ? null : $"The bridge {main.Bridge} of {_name} {state}.",
            hasNoPort ? $"The bridge {main.Bridge} of {_name} has no physical port." : null
        );

        var isDropped =
            bridge is { BridgeVlanAware: true, BridgeVids: { } allowed }
            && MeasurementKind.ParseNumber(main.Vlan) is > 1 and var vlan
            && !VlanList.Parse(allowed).Contains((int)vlan);
        var isAlone = main.Vlan is not null && !active.Exists(other => other.Segment == main.Segment);
        yield return ForState(
            "guest.vlan",
            _name,
            isDropped
                ? $"{_name} is in VLAN {main.Vlan}, but {main.Bridge} carries only the VLANs {bridge!.BridgeVids}."
                : null,
            isAlone ? $"{_name} is the only running guest in {main.Segment}." : null
        );

        // The value 1 selects the bridge's MTU.
        var bridgeMtu = bridge?.Mtu ?? DefaultMtu;
        var mtu = MeasurementKind.ParseNumber(main.Options?["mtu"]) is > 1 and var set ? (int)set : bridgeMtu;
        var pathMtu = _ports.ListPorts(main.Bridge).Select(port => port.Mtu).Append(bridgeMtu).Min();
        yield return ForState(
            "guest.mtu",
            _name,
            mtu > pathMtu ? $"{_name} has an MTU of {mtu}, but {main.Bridge} or its port has only {pathMtu}." : null,
            mtu == DefaultMtu ? null : $"{_name} has an MTU of {mtu} instead of {DefaultMtu}."
        );
    }

    /// <summary>A bridge without a port ends at its node.</summary>
    private bool AreLinked(NetworkEndpoint own, NetworkEndpoint other) =>
        own.IsConnected
        && own.Segment == other.Segment
        && (
            own.Node == other.Node
            || _ports.Find(own.Bridge)?.Type is not "bridge"
            || _ports.ListPorts(own.Bridge).Any()
        );

    private Measurement? MeasurePorts(NetworkEndpoint main)
    {
        if (_ports.InUse.FirstOrDefault(port => port.Active is not true) is not { } inactive)
        {
            return _ports.InUse.Count == 0 ? null : ForState("node.port", node.Name, null);
        }

        var text = $"The bridge port {inactive.Iface} of {node.Name} is missing or not active.";
        var ports = _ports.ListPorts(main.Bridge).ToList();
        var isCutOff =
            ports.Contains(inactive) && ports.TrueForAll(port => port is { Active: not true, Exists: not true });
        return ForState("node.port", node.Name, isCutOff ? text : null, text);
    }

    private Measurement? MeasureDuplicateAddress(List<NetworkEndpoint> own, List<NetworkEndpoint> active)
    {
        var conflicts =
            from endpoint in own
            where endpoint.Address is not null
            from other in active
            where endpoint.Address!.Equals(other.Address) && AreLinked(endpoint, other)
            select $"{_name} and {other.Owner} have the same IP address, {endpoint.Address}.";
        return own.Exists(endpoint => endpoint.Address is not null)
            ? ForState("net.duplicate-ip", _name, conflicts.FirstOrDefault())
            : null;
    }

    /// <summary>Finds a static address that fits none of its neighbors, which points to a wrong address, bridge or VLAN.</summary>
    private Measurement? MeasureSubnet(NetworkEndpoint main, List<NetworkEndpoint> active)
    {
        if (main.Prefix is null)
        {
            return null;
        }

        var addressed = active.FindAll(other => other.Address is not null);
        var inSubnet = addressed.FindAll(other => main.Contains(other.Address) || other.Contains(main.Address));
        var inSegment = addressed.FindAll(other => other.Segment == main.Segment);
        var mismatch = (inSubnet, inSegment) switch
        {
            _ when inSubnet.Exists(inSegment.Contains) => null,
            ({ Count: >= MinAgreeing }, _) =>
                $"{_name} is on {main.Segment}, but the other machines of its subnet are on {inSubnet[0].Segment}.",
            (_, { Count: >= MinAgreeing }) =>
                $"The address {main.Address}/{main.Prefix} of {_name} is in another subnet than the other machines on "
                    + $"{main.Segment}, such as {inSegment[0].Address}.",
            _ => null,
        };
        return ForState("guest.subnet", _name, mismatch);
    }

    private Measurement? MeasureGateway(List<NetworkEndpoint> own, NetworkEndpoint main, List<NetworkEndpoint> active)
    {
        main = own.Find(endpoint => endpoint.Gateway is not null) ?? main;
        if (main.Prefix is null || own.Exists(endpoint => endpoint.Prefix is null))
        {
            return null;
        }

        // Some hosting providers route a single address through a gateway in another subnet.
        var gateways = active
            .Where(other => other.Gateway is not null && other.Contains(main.Address))
            .Select(other => other.Gateway!)
            .Distinct()
            .ToList();
        var isKnown = gateways.Contains(main.Gateway!) || active.Exists(other => Equals(other.Address, main.Gateway));
        var problem = main.Gateway switch
        {
            null => $"{_name} has a static address and no gateway, so it reaches only its own subnet.",
            var gateway when gateway.Equals(main.Address) => $"{_name} has its own address as its gateway.",
            _ when isKnown => null,
            var gateway when main.Prefix < 32 && !main.Contains(gateway) =>
                $"The gateway {gateway} of {_name} is outside its subnet, {main.Address}/{main.Prefix}.",
            var gateway when gateways is [var usual] =>
                $"{_name} uses the gateway {gateway}, but the other machines of its subnet use {usual}.",
            _ => null,
        };
        var isSingle = main.Prefix >= 32 && gateways.Count > 0;
        return ForState(
            "net.gateway",
            _name,
            problem,
            isSingle ? $"The address of {_name} has the prefix length 32." : null
        );
    }

    /// <summary>A container without servers of its own gets those of its node. Returns null if they are unknown.</summary>
    private IReadOnlyList<string>? ListDnsServers() =>
        fault.Guest switch
        {
            { } guest when guest.Config.TryGetValue("nameserver", out var own) => MeasurementKind.SplitWords(own),
            { Type: "vm" } => null,
            _ => node.DnsServers,
        };

    private Measurement MeasureDns(IReadOnlyList<string> servers, List<NetworkEndpoint> all)
    {
        var isInherited = fault.Guest is { } guest && !guest.Config.ContainsKey("nameserver");
        var addresses = servers.Select(NetworkEndpoint.ParseAddress).OfType<IPAddress>().ToList();
        var isNodeOnly = servers.All(server =>
            server is TailscaleDns or "::1" || server.StartsWith("127.", StringComparison.Ordinal)
        );
        var problem = servers switch
        {
            [] => $"{_name} has no DNS server.",
            [var first, ..] when isInherited && isNodeOnly =>
                $"{_name} inherits the DNS server {first} from {node.Name}, which works only if it runs that service itself.",
            _ => null,
        };
        var foreign = addresses.Find(address =>
            IsPrivate(address) && !all.Exists(endpoint => endpoint.Contains(address))
        );
        var notice = foreign is null
            ? null
            : $"The DNS server {foreign} of {_name} is in no subnet that the node or its guests use.";
        return ForState("net.dns", _name, problem, notice);
    }

    private static bool IsPrivate(IPAddress address) =>
        address.GetAddressBytes() is [10, ..] or [172, >= 16 and < 32, ..] or [192, 168, ..];

    private Measurement MeasureProviders(NetworkEndpoint main, IReadOnlyList<string> servers, List<NetworkEndpoint> all)
    {
        var stopped = servers.Select(server => FindStopped(NetworkEndpoint.ParseAddress(server))).ToList();
        var dns = stopped.OfType<NetworkEndpoint>().FirstOrDefault() is { } first
            ? $"The DNS server of {_name}, {first.Address}, is {first.Owner}, which is stopped."
            : null;
        var gateway = FindStopped(main.Gateway) is { } router
            ? $"The gateway of {_name}, {router.Address}, is {router.Owner}, which is stopped."
            : null;
        return ForState("net.provider", _name, gateway ?? (stopped.Contains(null) ? null : dns), dns);

        // A stopped copy of a running guest has the same address.
        NetworkEndpoint? FindStopped(IPAddress? address)
        {
            var holders = all.FindAll(endpoint => address?.Equals(endpoint.Address) is true);
            return holders.TrueForAll(holder => holder.IsStopped) ? holders.FirstOrDefault() : null;
        }
    }
}
