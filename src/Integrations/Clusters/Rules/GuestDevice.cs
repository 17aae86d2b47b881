using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>A device or folder of the node that is passed through to a guest. For disks, see <see cref="GuestVolume"/>.</summary>
/// <param name="Key">The setting, such as <c>hostpci0</c>.</param>
/// <param name="Address">The device's address or path on the node. Null for a resource mapping, which names a device on each node.</param>
internal sealed record GuestDevice(string Key, string? Address)
{
    public string Kind => GetKind(Key);

    public static IReadOnlyList<GuestDevice> From(IEnumerable<KeyValuePair<string, string>> settings) =>
        [
            .. settings
                .OrderBy(setting => setting.Key, StringComparer.Ordinal)
                .Select(setting => Parse(setting.Key, setting.Value))
                .OfType<GuestDevice>(),
        ];

    /// <summary>Returns a setting's key without its number.</summary>
    public static string GetKind(string key) => key.TrimEnd('0', '1', '2', '3', '4', '5', '6', '7', '8', '9');

    private static GuestDevice? Parse(string key, string value)
    {
        switch (GetKind(key))
        {
            case "hostpci" or "usb":
                var host = PropertyString.Parse(value, "host")["host"];
                // SPICE redirects a device of the client, not of the node.
                return "spice".Equals(host, StringComparison.OrdinalIgnoreCase) ? null : new(key, host);
            case "dev":
                return new(key, PropertyString.Parse(value, "path")["path"] ?? value);
            case "serial" or "parallel" when value != "socket":
                return new(key, value);
            case "virtiofs":
                return new(key, null);
            default:
                return null;
        }
    }
}
