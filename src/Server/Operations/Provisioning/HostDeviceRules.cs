using Jarvis.Proxmox;

namespace Jarvis.Server.Operations.Provisioning;

/// <summary>From version 8, only root@pam may clone or restore a VM with a PCI or USB device that has no resource mapping.</summary>
internal static class HostDeviceRules
{
    /// <summary>Returns the key of the first such device, such as <c>hostpci0</c>, or null.</summary>
    public static string? FindRootOnlyDevice(IReadOnlyDictionary<string, string> settings, string? nodeVersion)
    {
        if (nodeVersion is ['6' or '7', '.', ..])
        {
            return null;
        }

        return settings
            .Where(s => IsUnmapped(s.Key, s.Value))
            .Select(s => s.Key)
            .Order(StringComparer.Ordinal)
            .FirstOrDefault();
    }

    private static bool IsUnmapped(string key, string value) =>
        (key.StartsWith("hostpci", StringComparison.Ordinal) || key.StartsWith("usb", StringComparison.Ordinal))
        && PropertyString.Parse(value, "host")["host"] is { } host
        && !host.Equals("spice", StringComparison.OrdinalIgnoreCase);
}
