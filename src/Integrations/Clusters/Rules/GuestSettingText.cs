using System.Collections.Frozen;
using System.Globalization;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>Puts the settings of a guest, which are in Proxmox's notation, into words.</summary>
internal static class GuestSettingText
{
    /// <summary>The names in Proxmox's web UI. The type of a container is the name of its distribution.</summary>
    private static readonly FrozenDictionary<string, string> OsTypes = new Dictionary<string, string>
    {
        ["l24"] = "Linux 2.4",
        ["l26"] = "Linux",
        ["w2k"] = "Windows 2000",
        ["w2k3"] = "Windows 2003",
        ["w2k8"] = "Windows 2008",
        ["win7"] = "Windows 7/2008 R2",
        ["win8"] = "Windows 8/2012",
        ["win10"] = "Windows 10/2016/2019",
        ["win11"] = "Windows 11/2022/2025",
        ["wvista"] = "Windows Vista",
        ["wxp"] = "Windows XP",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>By option, without the number of a device.</summary>
    private static readonly FrozenDictionary<string, string> Names = new Dictionary<string, string>
    {
        ["agent"] = "Guest agent",
        ["balloon"] = "Minimum memory",
        ["bios"] = "Firmware",
        ["boot"] = "Boot order",
        ["cores"] = "CPU cores",
        ["cpu"] = "CPU type",
        ["description"] = "Notes",
        ["dev"] = "Device",
        ["efidisk"] = "EFI disk",
        ["hostname"] = "Name",
        ["hostpci"] = "PCI device",
        ["ipconfig"] = "IP configuration",
        ["machine"] = "Machine type",
        ["memory"] = "Memory",
        ["mp"] = "Mount point",
        ["name"] = "Name",
        ["net"] = "Network interface",
        ["onboot"] = "Start at boot",
        ["ostype"] = "Operating system",
        ["protection"] = "Protection",
        ["sockets"] = "CPU sockets",
        ["startup"] = "Start order",
        ["swap"] = "Swap space",
        ["tags"] = "Tags",
        ["tpmstate"] = "TPM",
        ["unused"] = "Unused disk",
        ["usb"] = "USB device",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Returns the name of a setting or of its kind of device, or null if it has none. The value tells a CD drive.</summary>
    public static string? GetName(string key, string? value)
    {
        var name = Names.GetValueOrDefault(GuestDevice.GetKind(key));
        if (!GuestVolume.IsSlot(key))
        {
            return name;
        }

        return ParseVolume(key, value ?? "").IsCdrom ? "CD drive" : name ?? "Disk";
    }

    /// <summary>Like <see cref="Describe"/>, and also shortens devices and adds units.</summary>
    public static string Summarize(string key, string value) =>
        key switch
        {
            "memory" or "balloon" or "swap" when int.TryParse(value, CultureInfo.InvariantCulture, out var mib) =>
                Sizes.FormatMib(mib),
            "onboot" or "protection" => IsOn(value) ? "yes" : "no",
            _ when GuestVolume.IsSlot(key) => DescribeVolume(ParseVolume(key, value)),
            _ when GuestDevice.GetKind(key) is "net" => DescribeNetwork(PropertyString.Parse(value, "model")),
            _ => Describe(key, value),
        };

    public static string Describe(string key, string value) =>
        key switch
        {
            "agent" => IsOn(PropertyString.Parse(value, "enabled")["enabled"]) ? "enabled" : "disabled",
            "boot" => PropertyString.Parse(value, "legacy")["order"] is { } order ? List(order) : value,
            "features" => DescribeFeatures(PropertyString.Parse(value, "feature")),
            "ostype" => OsTypes.GetValueOrDefault(value) ?? DisplayFormat.Capitalize(value),
            "startup" => DescribeStartup(PropertyString.Parse(value, "order")),
            "tags" => List(value),
            _ => value,
        };

    /// <summary>Returns the data disks, ordered by key.</summary>
    public static IReadOnlyList<GuestVolume> GetDisks(JsonElement settings)
    {
        var entries = settings
            .EnumerateObject()
            .Select(entry => KeyValuePair.Create(entry.Name, entry.Value.ToString()));
        return [.. GuestVolume.From(entries).Where(volume => volume.IsDataDisk)];
    }

    /// <summary>Describes each device of a kind: <c>disks</c>, <c>networks</c> or <c>passthrough</c>.</summary>
    public static IEnumerable<string> ListDevices(string kind, JsonElement settings) =>
        kind switch
        {
            "disks" => DescribeDisks(settings),
            "networks" => DescribeNetworks(settings),
            "passthrough" => DescribePassthrough(settings),
            _ => [],
        };

    private static IEnumerable<string> DescribePassthrough(JsonElement settings) =>
        from entry in settings.EnumerateObject()
        where GuestDevice.GetKind(entry.Name) is "usb" or "hostpci" or "dev"
        let device = PropertyString.Parse(entry.Value.ToString(), "host")
        select $"{entry.Name} ({device["mapping"] ?? device["path"] ?? device["host"]})";

    /// <summary>Returns "scsi0 (32 GiB on tank)" for each data disk.</summary>
    private static IEnumerable<string> DescribeDisks(JsonElement settings) =>
        GetDisks(settings).Select(disk => $"{disk.Slot} ({DescribeVolume(disk)})");

    private static string DescribeVolume(GuestVolume volume) =>
        volume.IsHostPath || volume.IsCdrom ? volume.Source : $"{Sizes.Format(volume.SizeBytes)} on {volume.Storage}";

    private static GuestVolume ParseVolume(string key, string value) => new(key, PropertyString.Parse(value, "volume"));

    /// <summary>Returns "net0 (vmbr0, VLAN 20, DHCP, MAC BC:24:11:03:3B:00)" for each network device.</summary>
    private static IEnumerable<string> DescribeNetworks(JsonElement settings) =>
        from entry in settings.EnumerateObject()
        where GuestDevice.GetKind(entry.Name) is "net"
        select $"{entry.Name} ({DescribeNetwork(PropertyString.Parse(entry.Value.ToString(), "model"))})";

    private static string DescribeNetwork(PropertyString device)
    {
        // A VM has its MAC address as the value of its model, such as "virtio".
        var mac = device.Parts.Values.FirstOrDefault(value => value.Length == 17 && value.Count(':') == 5);
        return Join(
            device["bridge"] ?? "no bridge",
            Label("VLAN", device["tag"]),
            device["ip"] is "dhcp" ? "DHCP" : device["ip"],
            Label("gateway", device["gw"]),
            Label("MAC", mac),
            IsOn(device["firewall"]) ? "firewall" : null,
            IsOn(device["link_down"]) ? "disconnected" : null
        );
    }

    private static string DescribeStartup(PropertyString startup) =>
        Join(
            startup["order"],
            startup["up"] is { } up ? $"startup delay {up} s" : null,
            startup["down"] is { } down ? $"shutdown timeout {down} s" : null
        );

    private static string DescribeFeatures(PropertyString features) =>
        Join([
            .. from feature in features.Parts
            where feature.Value is not "0"
            select IsOn(feature.Value) ? feature.Key : $"{feature.Key} {feature.Value}",
        ]);

    private static bool IsOn(string? flag) => flag is "1" or "true" or "on" or "yes";

    private static string? Label(string label, string? value) => value is null ? null : $"{label} {value}";

    private static string Join(params string?[] parts) => string.Join(", ", parts.OfType<string>());

    private static string List(string items) => string.Join(", ", items.Split(';'));
}
