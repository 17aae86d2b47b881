using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The requested settings of a network interface. Null values are left as they are.</summary>
/// <param name="Bridge">A bridge or SDN vnet.</param>
/// <param name="Vlan">The VLAN tag; 0 removes it.</param>
/// <param name="IpAddress"><c>dhcp</c>, or an IPv4 address with its prefix length.</param>
/// <param name="Gateway">The IPv4 gateway of a static address.</param>
internal sealed record NetworkSettings(string? Bridge, int? Vlan, string? IpAddress, string? Gateway)
{
    public const string Dhcp = "dhcp";

    /// <summary>Removes the address from an interface's settings.</summary>
    public const string NoAddress = "none";

    /// <summary>A container configures this interface by itself.</summary>
    public const string Manual = "manual";

    /// <summary>The option that Proxmox's dialogs give every new interface.</summary>
    public const string Firewall = ",firewall=1";
    public const string AddressDescription = "dhcp, or IPv4 with prefix length, e.g. 192.168.1.20/24";

    /// <summary>Whether <see cref="NoAddress"/> and <see cref="Manual"/> are valid addresses.</summary>
    public bool AllowsNoAddress { get; init; }

    public bool IsStatic => IpAddress is not (null or Dhcp) && !(AllowsNoAddress && IpAddress is NoAddress or Manual);

    /// <summary>Validates the addresses and returns warnings about them.</summary>
    /// <exception cref="WrongStateException">An address is invalid.</exception>
    public IReadOnlyList<PlanWarning> ValidateAddresses()
    {
        if (!IsStatic)
        {
            return Gateway is null
                ? []
                : throw new WrongStateException("A gateway needs a static IP address.", "gateway");
        }

        var (address, hostMask) = ParseCidr(IpAddress!);
        if (Gateway is null)
        {
            return ["Without a gateway, this interface reaches only its own subnet."];
        }

        var gateway = ParseAddress(Gateway)
            ?? throw new WrongStateException("The gateway must be an IPv4 address, such as 192.168.1.1.", "gateway");
        if (gateway == address)
        {
            throw new WrongStateException("The gateway cannot be the guest's own address.", "gateway");
        }

        // Some hosting providers use a gateway outside the subnet.
        return (gateway & ~hostMask) == (address & ~hostMask)
            ? []
            : [$"The gateway {Gateway} is outside the subnet of {IpAddress}."];
    }

    /// <summary>Validates the addresses and the bridge, and returns warnings about them.</summary>
    /// <exception cref="WrongStateException">An address is invalid, or the node does not have the bridge.</exception>
    public async Task<IReadOnlyList<PlanWarning>> ValidateAsync(
        NodeFactsReader nodes,
        string node,
        CancellationToken cancellationToken
    )
    {
        var warnings = ValidateAddresses();
        if (Bridge is null)
        {
            return warnings;
        }

        var needs = new GuestNeeds(IsVm: false, new Dictionary<string, string> { ["net0"] = $"bridge={Bridge}" });
        var facts = await nodes.ReadAsync(node, [needs], cancellationToken);
        return !NetworkRequirements.LacksBridge(facts, Bridge)
            ? warnings
            : throw new WrongStateException(
                $"{node} has no bridge {Bridge}. Available: {PlanText.FormatList(facts.Bridges!.Select(b => b.Iface))}.",
                "bridge"
            );
    }

    /// <summary>Applies the bridge and the VLAN tag to a <c>netN</c> value.</summary>
    public string ApplyLink(string value)
    {
        var result = Bridge is null ? value : SetOption(value, "bridge", Bridge);
        return Vlan switch
        {
            null => result,
            0 => SetOption(result, "tag", null),
            { } tag => SetOption(result, "tag", PlanText.FormatNumber(tag)),
        };
    }

    /// <summary>Applies the address and the gateway to a container's <c>netN</c> or a VM's <c>ipconfigN</c> value.</summary>
    public string ApplyAddress(string value) =>
        IpAddress is null
            ? value
            : SetOption(SetOption(value, "ip", IpAddress is NoAddress ? null : IpAddress), "gw", Gateway);

    /// <summary>Sets or removes one option of a property string. The others, such as the MAC address, stay.</summary>
    public static string SetOption(string value, string key, string? option)
    {
        var parts = value.Split(',', StringSplitOptions.RemoveEmptyEntries).ToList();
        var index = parts.FindIndex(part => part.StartsWith($"{key}=", StringComparison.Ordinal));
        if (index >= 0)
        {
            parts.RemoveAt(index);
        }

        if (option is not null)
        {
            parts.Insert(index >= 0 ? index : parts.Count, $"{key}={option}");
        }

        return string.Join(',', parts);
    }

    /// <summary>Describes an interface for a plan, such as "vmbr0, VLAN 20, DHCP".</summary>
    /// <param name="value">The <c>netN</c> value.</param>
    /// <param name="ipConfig">A VM's <c>ipconfigN</c> value.</param>
    public static string Describe(string value, string? ipConfig = null)
    {
        var options = PropertyString.Parse($"{value},{ipConfig}", "model");
        string?[] parts =
        [
            options["bridge"] ?? "no bridge",
            options["tag"] is { } tag ? $"VLAN {tag}" : null,
            options["ip"] is Dhcp ? "DHCP" : options["ip"],
            options["gw"] is { } gateway ? $"gateway {gateway}" : null,
            options["firewall"] == "1" ? "firewall" : null,
            options["link_down"] == "1" ? "disconnected" : null,
        ];
        return string.Join(", ", parts.OfType<string>());
    }

    private static (uint Address, uint HostMask) ParseCidr(string text)
    {
        if (
            text.Split('/') is not [var host, [not '0', ..] prefix]
            || ParseAddress(host) is not { } address
            || !int.TryParse(prefix, NumberStyles.None, CultureInfo.InvariantCulture, out var length)
            || length is < 8 or > 32
        )
        {
            throw new WrongStateException(
                "The IP address must be dhcp, or an IPv4 address with a prefix length of 8 to 32, "
                    + "such as 192.168.1.20/24.",
                "ip_address"
            );
        }

        var hostMask = (1u << (32 - length)) - 1;
        return length <= 30 && ((address & hostMask) == 0 || (address & hostMask) == hostMask)
            ? throw new WrongStateException(
                $"{text} is the subnet's network or broadcast address. Enter the address of a host.",
                "ip_address"
            )
            : (address, hostMask);
    }

    // The comparison rejects the short, octal and hexadecimal forms that IPAddress accepts.
    private static uint? ParseAddress(string text) =>
        IPAddress.TryParse(text, out var address)
        && address.AddressFamily is AddressFamily.InterNetwork
        && address.ToString() == text
            ? BinaryPrimitives.ReadUInt32BigEndian(address.GetAddressBytes())
            : null;
}
