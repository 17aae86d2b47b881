using System.Globalization;
using System.Net;
using System.Net.NetworkInformation;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>A network interface in a guest's configuration.</summary>
/// <param name="Key">The setting, such as <c>net0</c>.</param>
/// <param name="Bridge">The bridge or SDN vnet. Empty if it has none.</param>
/// <param name="Vlan">Null if it is untagged.</param>
/// <param name="Mac">In upper case. Null if Proxmox has yet to assign it.</param>
/// <param name="Addresses">The static IPv4 and IPv6 addresses.</param>
internal sealed record GuestNic(string Key, string Bridge, int? Vlan, string? Mac, IReadOnlyList<IPAddress> Addresses)
{
    private const int MacLength = 17;

    public bool IsConnected { get; private init; }

    /// <summary>Whether it is set to get all its addresses from the network.</summary>
    public bool IsAutomatic { get; private init; }

    /// <summary>A container has its static addresses in netN, and a VM with cloud-init in ipconfigN.</summary>
    public static List<GuestNic> From(IReadOnlyDictionary<string, string>? settings) =>
        [
            .. from setting in settings?.AsEnumerable() ?? []
            where setting.Key != "net" && GuestDevice.GetKind(setting.Key) is "net"
            orderby setting.Key.Length, setting.Key
            select Parse(setting.Key, setting.Value, settings!.GetValueOrDefault(GetIpConfigKey(setting.Key))),
        ];

    public static string GetIpConfigKey(string key) => $"ipconfig{key["net".Length..]}";

    private static GuestNic Parse(string key, string value, string? ipConfig)
    {
        var options = PropertyString.Parse($"{value},{ipConfig}", "model");
        var addresses = new[] { options["ip"], options["ip6"] }
            .Select(text => IPAddress.TryParse(text?.Split('/')[0], out var address) ? address : null)
            .OfType<IPAddress>()
            .ToList();
        // A VM's MAC address is the value of its model, as in virtio=BC:24:11:0A:1B:2C.
        var mac = options.Parts.Values.FirstOrDefault(text =>
            text.Length == MacLength && PhysicalAddress.TryParse(text, out _)
        );
        var usesDhcp = options["ip"] is "dhcp" || (options["ip"] is null && options["ip6"] is "dhcp" or "auto");
        return new(
            key,
            options["bridge"] ?? "",
            int.TryParse(options["tag"], CultureInfo.InvariantCulture, out var tag) ? tag : null,
            mac?.ToUpperInvariant(),
            addresses
        )
        {
            IsConnected = options["link_down"] is not "1",
            IsAutomatic = usesDhcp && addresses.Count == 0,
        };
    }
}
