using System.Collections.Immutable;
using System.Net;
using System.Text.Json;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>The interfaces of a node, with the rules by which Proxmox completes and checks them on each write.</summary>
internal sealed class NetworkConfig(ImmutableSortedDictionary<string, NodeInterface> interfaces)
{
    private const int DefaultMtu = 1500;

    public IEnumerable<NodeInterface> Interfaces => interfaces.Values;

    public IEnumerable<IPAddress> Addresses => Interfaces.SelectMany(item => item.Addresses);

    public NodeInterface? this[string name] => interfaces.GetValueOrDefault(name);

    /// <summary>Reads the staged configuration if there is one, and otherwise the current one.</summary>
    public static async Task<NetworkConfig> ReadAsync(
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    ) => Parse(await client.GetJsonAsync("/nodes/{node}/network", [node], [], cancellationToken));

    public static NetworkConfig Parse(JsonElement rows) =>
        new(
            rows.EnumerateArray()
                .Select(NodeInterface.Parse)
                .ToImmutableSortedDictionary(item => item.Name, item => item, StringComparer.Ordinal)
        );

    public static WrongStateException Invalid(string message) =>
        new(message, "changes") { Kind = StateErrorKind.Permanent };

    /// <summary>Returns an interface that is built on this one, and so activates it.</summary>
    public NodeInterface? FindUser(string name) => Interfaces.FirstOrDefault(item => item.Lower.Contains(name));

    /// <summary>A bridge without its own MTU takes the lowest of its ports.</summary>
    public int GetMtu(NodeInterface bridge) =>
        bridge.Mtu ?? bridge.Ports.Min(port => (int?)(this[port]?.Mtu ?? DefaultMtu)) ?? DefaultMtu;

    /// <summary>Returns the configuration after one write. Null removes the interface.</summary>
    public NetworkConfig With(string name, NodeInterface? item)
    {
        var changed = item is null ? interfaces.Remove(name) : interfaces.SetItem(name, item.Normalize());
        foreach (var slave in changed.Values.Where(bond => bond.Type is "bond").SelectMany(bond => bond.Ports))
        {
            if (changed.TryGetValue(slave, out var found))
            {
                changed = changed.SetItem(slave, found.With("autostart", InterfaceSetting.On));
            }
        }

        return new(changed);
    }

    /// <summary>Returns the names of the interfaces that the other configuration adds, changes or removes.</summary>
    public List<string> ListDifferences(NetworkConfig other) =>
        [
            .. Interfaces
                .Union(other.Interfaces)
                .Select(item => item.Name)
                .Distinct()
                .Where(name => this[name]?.Matches(other[name]) is not true)
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Returns the reasons for which Proxmox would refuse to write this configuration.</summary>
    public IEnumerable<string> ListErrors()
    {
        var sharedPorts =
            from owner in Interfaces
            from port in owner.Ports
            group owner.Name by port into owners
            where owners.Count() > 1
            select $"{owners.Key} cannot belong to both {string.Join(" and ", owners)}.";
        var gateways =
            from key in (string[])["gateway", "gateway6"]
            let owners = Interfaces.Where(item => item[key] is not null).Select(item => item.Name).ToList()
            where owners.Count > 1
            select $"Only one of {string.Join(" and ", owners)} can have a {key}.";
        var layers =
            from item in Interfaces
            where item.Type is "bridge" or "bond" or "vlan"
            from lower in item.Lower
            select FindError(item, lower);
        var primaries =
            from bond in Interfaces
            where bond["bond-primary"] is { } primary && !bond.Ports.Contains(primary)
            select $"The primary slave of {bond.Name} must be one of its slaves.";
        return [.. sharedPorts, .. gateways, .. layers.OfType<string>(), .. primaries];
    }

    private string? FindError(NodeInterface item, string name)
    {
        var lower = this[name];
        // A bridge port such as eno1.20 needs no entry of its own.
        if (lower is null && item.Type is "bridge" && NodeInterface.ParseVlanName(name).Device is { } device)
        {
            lower = this[device] is { } parent ? NodeInterface.Create(name, "vlan").With("mtu", parent["mtu"]) : null;
        }

        if (lower is null)
        {
            return $"{item.Name} needs {name}, which would not exist.";
        }

        var isAllowed = item.Type switch
        {
            "bond" => lower.Type is "eth" or "bond",
            "vlan" => lower.Type is "eth" or "bond" or "bridge" or "vlan",
            _ => lower.Type is not "bridge" && lower["vlan-raw-device"] != item.Name,
        };
        if (!isAllowed || name == item.Name)
        {
            return $"The {item.Noun} {item.Name} cannot use the {lower.Noun} {name}.";
        }

        if (item.Type is not "vlan" && (lower.Cidrs.Any() || lower["method"] is not null))
        {
            return $"{name} cannot have an address while it belongs to {item.Name}.";
        }

        // A bond passes its MTU on to its slaves, and Proxmox does not limit one that has none.
        var (inner, outer) = item.Type is "bond" ? (lower, item) : (item, lower);
        return inner.Mtu > (outer.Mtu ?? (outer.Type is "bond" ? int.MaxValue : DefaultMtu))
            ? $"The MTU of {inner.Name} cannot be larger than that of {outer.Name}."
            : null;
    }
}
