using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Operations.Networks;

/// <summary>An interface in a node's configuration. Its settings have the keys of the Proxmox API, and are never empty.</summary>
internal sealed partial record NodeInterface(
    string Name,
    string Type,
    ImmutableSortedDictionary<string, string> Settings
)
{
    public const string AllVlans = "2-4094";

    /// <summary>Fields that show the present state, or repeat another field.</summary>
    private static readonly FrozenSet<string> DerivedKeys =
    [
        "iface",
        "type",
        "active",
        "exists",
        "priority",
        "families",
        "altnames",
        "address",
        "netmask",
        "address6",
        "netmask6",
        "broadcast",
        "broadcast6",
    ];

    /// <summary>Values that Proxmox adds by itself, or that equal a missing setting.</summary>
    private static readonly FrozenSet<(string, string)> Defaults =
    [
        ("method", "manual"),
        ("method", "static"),
        ("method6", "manual"),
        ("method6", "static"),
        ("autostart", "0"),
        ("bridge_vlan_aware", "0"),
        ("bridge_stp", "off"),
        ("bridge_fd", "0"),
        ("bond_miimon", "100"),
    ];

    public string? this[string key] => Settings.GetValueOrDefault(key);

    public string[] Ports =>
        InterfaceSetting.Split(this["bridge_ports"] ?? this["slaves"] ?? this["ovs_ports"] ?? this["ovs_bonds"]);

    /// <summary>The interfaces that carry its traffic.</summary>
    public IEnumerable<string> Lower => this["vlan-raw-device"] is { } device ? [device] : Ports;

    public IEnumerable<string> Cidrs => new[] { this["cidr"], this["cidr6"] }.OfType<string>();

    public IEnumerable<IPAddress> Addresses =>
        Cidrs
            .Select(cidr => IPAddress.TryParse(cidr.Split('/')[0], out var address) ? address : null)
            .OfType<IPAddress>();

    public bool Autostarts => Settings.ContainsKey("autostart");

    public bool IsVlanAware => Settings.ContainsKey("bridge_vlan_aware");

    public int? Mtu => int.TryParse(this["mtu"], CultureInfo.InvariantCulture, out var mtu) ? mtu : null;

    /// <summary>The options that were added to the file by hand.</summary>
    public IEnumerable<string> OtherKeys => Settings.Keys.Except(InterfaceSetting.All.Select(setting => setting.Key));

    public string Noun =>
        Type switch
        {
            "bridge" or "bond" => Type,
            "vlan" => "VLAN",
            _ => "interface",
        };

    public static NodeInterface Create(string name, string type) =>
        new(name, type, ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal));

    /// <summary>Reads a row of <c>GET /nodes/{node}/network</c>.</summary>
    public static NodeInterface Parse(JsonElement row)
    {
        var item = Create(row.GetProperty("iface").ToString(), row.GetProperty("type").ToString());
        foreach (var field in row.EnumerateObject().Where(field => !DerivedKeys.Contains(field.Name)))
        {
            var text = field.Value.ToString().Trim();
            var format = InterfaceSetting.All.FirstOrDefault(setting => setting.Key == field.Name)?.Values;
            // Proxmox reorders and resets these whenever it writes the file.
            var isUnstable =
                item.Type.StartsWith("OVS", StringComparison.Ordinal) && field.Name is "autostart" or "ovs_options";
            if (text is not ("" or "[]") && !Defaults.Contains((field.Name, text)) && !isUnstable)
            {
                item = item.With(field.Name, format?.Parse(text) ?? text);
            }
        }

        return item.Normalize();
    }

    /// <summary>Returns the device and tag that a name such as <c>eno1.20</c> or <c>vlan20</c> implies.</summary>
    public static (string? Device, string? Tag) ParseVlanName(string name)
    {
        var match = VlanName().Match(name);
        return (GetGroup("device"), GetGroup("tag"));

        string? GetGroup(string group) => match.Groups[group].Success ? match.Groups[group].Value : null;
    }

    public NodeInterface With(string key, string? value) =>
        this with
        {
            Settings = value is null ? Settings.Remove(key) : Settings.SetItem(key, value),
        };

    /// <summary>Adds the defaults that Proxmox writes, and removes the settings that it leaves out.</summary>
    public NodeInterface Normalize()
    {
        var mode = this["bond_mode"] ?? "balance-rr";
        var (device, tag) = ParseVlanName(Name);
        return Type switch
        {
            "bridge" => With("bridge_vids", this["bridge_vlan_aware"] is null ? null : this["bridge_vids"] ?? AllVlans),
            "bond" => With("bond_mode", mode)
                .With("bond-primary", mode is "active-backup" ? this["bond-primary"] : null)
                .With(
                    "bond_xmit_hash_policy",
                    mode is "balance-xor" or "802.3ad" ? this["bond_xmit_hash_policy"] : null
                ),
            "vlan" => With("vlan-raw-device", device ?? this["vlan-raw-device"])
                .With("vlan-id", tag ?? this["vlan-id"]),
            _ => this,
        };
    }

    /// <summary>Returns the settings that decide which networks the node has addresses in.</summary>
    public NetworkInterface ToRow() =>
        new()
        {
            Iface = Name,
            Type = Type,
            Cidr = this["cidr"],
            Cidr6 = this["cidr6"],
            BridgePorts = this["bridge_ports"],
            VlanRawDevice = this["vlan-raw-device"],
            VlanId = int.TryParse(this["vlan-id"], CultureInfo.InvariantCulture, out var tag) ? tag : null,
        };

    public bool Matches(NodeInterface? other) => other?.Type == Type && other.Settings.SequenceEqual(Settings);

    [GeneratedRegex(@"\A(?:(?<device>.+)\.|vlan)(?<tag>[0-9]+)\z")]
    private static partial Regex VlanName();
}
