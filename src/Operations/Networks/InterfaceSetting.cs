using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>A setting of a node's interface that Jarvis can change.</summary>
/// <param name="Key">Its name in the Proxmox API.</param>
/// <param name="Argument">Its name in <see cref="InterfaceChange"/>.</param>
/// <param name="Label">Its name in Proxmox's dialog.</param>
/// <param name="Type">The only type of interface that has it, or null for all.</param>
/// <param name="GetRequested">Returns the value of a request, or null if the request leaves it as it is.</param>
internal sealed partial record InterfaceSetting(
    string Key,
    string Argument,
    string Label,
    string? Type,
    Func<InterfaceChange, object?> GetRequested
)
{
    public const string On = "1";

    private static readonly Format Flag = new("true or false", text => text, value => value is On);
    private static readonly Format Names = new("interface names, such as \"eno1 eno2\"", ParseNames);
    private static readonly Format OneName = new("an interface name", text => IsName(text) ? text : null);
    private static readonly Format Vlans = new("IDs or ranges from 2 to 4094, such as \"10 20-29\"", ParseVlans);
    private static readonly Format Text = new("text without control characters, \\, <% or ${", ParseComment);

    private static readonly Format Modes = OneOf(
        "balance-rr",
        "active-backup",
        "balance-xor",
        "broadcast",
        "802.3ad",
        "balance-tlb",
        "balance-alb"
    );

    public static IReadOnlyList<InterfaceSetting> All { get; } =
    [
        new("cidr", "address", "IPv4/CIDR", null, c => c.Address) { Values = Cidr("192.168.1.10/24") },
        new("gateway", "gateway", "Gateway (IPv4)", null, c => c.Gateway) { Values = Host("192.168.1.1") },
        new("cidr6", "address6", "IPv6/CIDR", null, c => c.Address6) { Values = Cidr("fd00::10/64") },
        new("gateway6", "gateway6", "Gateway (IPv6)", null, c => c.Gateway6) { Values = Host("fd00::1") },
        new("autostart", "autostart", "Autostart", null, c => c.Autostart) { Values = Flag },
        new("bridge_vlan_aware", "vlan_aware", "VLAN aware", "bridge", c => c.VlanAware) { Values = Flag },
        new("bridge_vids", "vlan_ids", "VLAN IDs", "bridge", c => c.VlanIds) { Values = Vlans },
        new("bridge_ports", "ports", "Bridge ports", "bridge", c => c.Ports) { Values = Names },
        new("slaves", "ports", "Slaves", "bond", c => c.Ports) { Values = Names },
        new("bond_mode", "bond_mode", "Mode", "bond", c => c.BondMode) { Values = Modes },
        new("bond-primary", "bond_primary", "Primary slave", "bond", c => c.BondPrimary) { Values = OneName },
        new("bond_xmit_hash_policy", "hash_policy", "Hash policy", "bond", c => c.HashPolicy)
        {
            Values = OneOf("layer2", "layer2+3", "layer3+4"),
        },
        new("vlan-raw-device", "vlan_device", "VLAN raw device", "vlan", c => c.VlanDevice) { Values = OneName },
        new("vlan-id", "vlan_tag", "VLAN tag", "vlan", c => c.VlanTag) { Values = Number(1, 4094) },
        new("mtu", "mtu", "MTU", null, c => c.Mtu) { Values = Number(1280, 65520) },
        new("comments", "comment", "Comment", null, c => c.Comment) { Values = Text },
    ];

    public required Format Values { get; init; }

    public static bool IsName(string text) => NamePattern().IsMatch(text);

    public static string[] Split(string? list) =>
        list?.Split([' ', '\t', ',', ';'], StringSplitOptions.RemoveEmptyEntries) ?? [];

    public bool AppliesTo(string type) => Type is null || Type == type;

    /// <summary>Returns the value as Proxmox stores it, or null to remove the setting.</summary>
    /// <exception cref="WrongStateException">The value is invalid.</exception>
    public string? Parse(string name, object requested)
    {
        var text = requested switch
        {
            false or 0 => "",
            true => On,
            int number => PlanText.FormatNumber(number),
            _ => $"{requested}".Trim(),
        };
        return text.Length == 0
            ? null
            : Values.Parse(text) ?? throw NetworkConfig.Invalid($"{Argument} of {name} must be {Values.Expected}.");
    }

    public string? Show(string? value)
    {
        var flag = value is null ? "no" : "yes";
        return Values == Flag ? flag : value;
    }

    public JsonNode ToArgument(string? value) => Values.ToArgument?.Invoke(value) ?? value ?? "";

    private static Format OneOf(params string[] values) =>
        new($"one of {PlanText.FormatList(values)}", text => values.Contains(text) ? text : null);

    private static Format Number(int min, int max) =>
        new(
            $"{PlanText.FormatNumber(min)} to {PlanText.FormatNumber(max)}",
            text => ParseNumber(text, min, max) is null ? null : text,
            value => ParseNumber(value, min, max) ?? 0
        );

    private static Format Host(string example) =>
        new($"an address such as {example}", text => ParseAddress(text, example)?.ToString());

    private static Format Cidr(string example) =>
        new($"a host address with its prefix length, such as {example}", text => ParseCidr(text, example));

    private static int? ParseNumber(string? text, int min, int max) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value)
        && value >= min
        && value <= max
            ? value
            : null;

    /// <summary>.NET also accepts forms such as "10.1", "010.0.0.1" and "[::1]:80", which mean something else.</summary>
    private static IPAddress? ParseAddress(string text, string example)
    {
        if (!IPAddress.TryParse(text, out var address) || IPAddress.IsLoopback(address))
        {
            return null;
        }

        var isValid = example.Contains(':', StringComparison.Ordinal)
            ? address is { AddressFamily: AddressFamily.InterNetworkV6, IsIPv6Multicast: false }
                && text.All(c => c == ':' || char.IsAsciiHexDigit(c))
                && !address.Equals(IPAddress.IPv6Any)
            : address.AddressFamily is AddressFamily.InterNetwork
                && address.ToString() == text
                && address.GetAddressBytes()[0] is > 0 and < 224;
        return isValid ? address : null;
    }

    private static string? ParseCidr(string text, string example) =>
        text.Split('/') is [var host, var length]
        && ParseAddress(host, example) is { } address
        && ParseNumber(length, 8, address.GetAddressBytes().Length * 8) is { } prefix
            ? $"{address}/{PlanText.FormatNumber(prefix)}"
            : null;

    private static string? ParseNames(string text) =>
        Split(text) is [_, ..] names && names.All(IsName)
            ? string.Join(' ', names.Distinct().Order(StringComparer.Ordinal))
            : null;

    private static string? ParseVlans(string text)
    {
        var ranges = Split(text);
        return ranges.Length > 0 && ranges.All(IsRange) ? string.Join(' ', ranges) : null;

        static bool IsRange(string range) =>
            range.Split('-') is { Length: <= 2 } ends
            && ParseNumber(ends[0], 2, 4094) <= ParseNumber(ends[^1], 2, 4094);
    }

    /// <summary>ifupdown2 joins lines at a backslash, and runs templates as root, also in comments.</summary>
    private static string? ParseComment(string text) =>
        UnsafeComment().IsMatch(text) ? null : string.Join('\n', text.Split('\n').Select(line => line.TrimEnd()));

    [GeneratedRegex(@"\A(?=.{2,15}\z)[a-zA-Z][a-zA-Z0-9_]+(?:\.[0-9]+)?\z")]
    private static partial Regex NamePattern();

    [GeneratedRegex(@"[\p{Cc}\p{Zl}\p{Zp}\\-[\n]]|<%|\$\{")]
    private static partial Regex UnsafeComment();

    /// <summary>The valid values. <paramref name="Parse"/> returns their one spelling, or null for any other text.</summary>
    internal sealed record Format(
        string Expected,
        Func<string, string?> Parse,
        Func<string?, JsonNode>? ToArgument = null
    );
}
