using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>An interface's <c>netN</c> value, and a VM's <c>ipconfigN</c> value.</summary>
internal sealed record InterfaceState(string Value, string? IpConfig);

/// <summary>A change to a network interface. Without a device, an interface is added.</summary>
internal sealed partial record InterfaceRequest(
    string? Device,
    NetworkSettings Network,
    bool? Firewall,
    bool? Connected
)
{
    /// <summary>Options that mean the same as their absence.</summary>
    private static readonly string[] DefaultOptions = ["firewall=0", "link_down=0", "type=veth"];

    public string? MacAddress { get; init; }

    /// <summary>The place of a new interface in a VM's boot order, from 1.</summary>
    public int? BootPosition { get; init; }

    /// <summary>Returns the request that turns one state into exactly the other, or null if there is none.</summary>
    /// <param name="type">The guest's type.</param>
    /// <param name="device">The interface's key.</param>
    /// <param name="from">The state that the request is applied to.</param>
    /// <param name="to">The state to reach.</param>
    /// <param name="isNew">Whether the request adds the interface.</param>
    public static InterfaceRequest? FindTransition(
        ApiGuestType type,
        string device,
        InterfaceState from,
        InterfaceState to,
        bool isNew
    )
    {
        var current = PropertyString.Parse($"{from.Value},{from.IpConfig}", "model");
        var target = PropertyString.Parse($"{to.Value},{to.IpConfig}", "model");
        bool Differs(string option) => current[option] != target[option];

        var changesAddress = Differs("ip") || Differs("gw");
        var vlan = int.TryParse(target["tag"], CultureInfo.InvariantCulture, out var tag) ? tag : 0;
        var network = new NetworkSettings(
            Differs("bridge") ? target["bridge"] : null,
            Differs("tag") ? vlan : null,
            changesAddress ? target["ip"] ?? NetworkSettings.NoAddress : null,
            changesAddress ? target["gw"] : null
        );
        var mac = FindMacAddress(to.Value);
        var request = new InterfaceRequest(
            device,
            network,
            isNew || Differs("firewall") ? target["firewall"] == "1" : null,
            Differs("link_down") ? target["link_down"] != "1" : null
        )
        {
            MacAddress = mac == FindMacAddress(from.Value) ? null : mac,
        };
        var canBeAdded = !isNew || (network.Bridge is not null && mac is not null);
        return canBeAdded && GetOptions(request.Apply(type, from)).SetEquals(GetOptions(to)) ? request : null;
    }

    /// <exception cref="WrongStateException">An argument does not fit the guest.</exception>
    public void Validate(ApiGuestType type)
    {
        if (MacAddress is not null && !UnicastMacAddress().IsMatch(MacAddress))
        {
            throw new WrongStateException(
                "The MAC address must be a unicast address such as BC:24:11:0A:1B:2C.",
                "mac_address"
            );
        }

        if (type is ApiGuestType.Qemu && Network.IpAddress is NetworkSettings.Manual)
        {
            throw new WrongStateException("Only a container's address can be manual. Use none for a VM.", "ip_address");
        }
    }

    public InterfaceState Apply(ApiGuestType type, InterfaceState state)
    {
        var value = Network.ApplyLink(ApplyMacAddress(type, state.Value));
        value = SetFlag(SetFlag(value, "firewall", Firewall), "link_down", !Connected);
        if (type is ApiGuestType.Lxc)
        {
            return new(Network.ApplyAddress(value), null);
        }

        var ipConfig = Network.ApplyAddress(state.IpConfig ?? "");
        return new(value, ipConfig.Length == 0 ? null : ipConfig);
    }

    /// <summary>Returns the arguments of <c>set_network_interface</c>.</summary>
    public JsonObject ToArguments()
    {
        Dictionary<string, JsonNode?> arguments = new(StringComparer.Ordinal)
        {
            ["device"] = Device,
            ["bridge"] = Network.Bridge,
            ["vlan"] = Network.Vlan,
            ["ip_address"] = Network.IpAddress,
            ["gateway"] = Network.Gateway,
            ["firewall"] = Firewall,
            ["connected"] = Connected,
            ["mac_address"] = MacAddress,
            ["boot_position"] = BootPosition,
        };
        return new(arguments.Where(argument => argument.Value is not null));
    }

    public static string? FindMacAddress(string value) =>
        value.Split(',').Select(option => option.Split('=')[^1]).FirstOrDefault(UnicastMacAddress().IsMatch);

    // A VM's address is the value of its model, as in virtio=BC:24:11:0A:1B:2C.
    private string ApplyMacAddress(ApiGuestType type, string value)
    {
        if (MacAddress is null)
        {
            return value;
        }

        if (FindMacAddress(value) is { } current)
        {
            return value.Replace(current, MacAddress, StringComparison.Ordinal);
        }

        return type is ApiGuestType.Lxc
            ? NetworkSettings.SetOption(value, "hwaddr", MacAddress)
            : $"{value}={MacAddress}";
    }

    private static HashSet<string> GetOptions(InterfaceState state) =>
        $"{state.Value},{state.IpConfig}"
            .Split(',', StringSplitOptions.RemoveEmptyEntries)
            .Except(DefaultOptions, StringComparer.Ordinal)
            .ToHashSet(StringComparer.Ordinal);

    private static string SetFlag(string value, string key, bool? flag) =>
        flag switch
        {
            true => NetworkSettings.SetOption(value, key, "1"),
            false => NetworkSettings.SetOption(value, key, null),
            null => value,
        };

    [GeneratedRegex(@"\A[0-9A-Fa-f][02468ACEace](?::[0-9A-Fa-f]{2}){5}\z")]
    private static partial Regex UnicastMacAddress();
}
