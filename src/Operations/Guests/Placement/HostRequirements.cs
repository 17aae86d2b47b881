using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;

namespace Jarvis.Operations.Guests;

/// <summary>The rules of <see cref="GuestRequirements"/> for what the API does not report, and is therefore always unknown.</summary>
internal static class HostRequirements
{
    /// <summary>The settings without their number, the text that their value contains, and what they need.</summary>
    private static readonly (string Kind, string Contains, string Need)[] Settings =
    [
        ("hugepages", "", "enough free huge pages"),
        ("numa", "hostnodes=", "the NUMA nodes that it is bound to"),
        ("amd-sev", "", "AMD SEV"),
        ("intel-tdx", "", "Intel TDX"),
        ("rng", "/dev/hwrng", "a hardware random number generator"),
        ("vga", "virtio-gl", "a GPU and its OpenGL libraries"),
        ("hostpci", "romfile=", "its ROM file"),
        ("args", "", "whatever its custom QEMU arguments refer to"),
    ];

    /// <summary>The beginnings of the <c>lxc.*</c> keys that refer to the node.</summary>
    private static readonly (string Prefix, string Need)[] RawLines =
    [
        ("lxc.hook.", "its LXC hook scripts"),
        ("lxc.idmap", "its ID ranges in /etc/subuid and /etc/subgid"),
        ("lxc.net.", "the interfaces of its lxc.net lines"),
    ];

    public static IEnumerable<UnmetRequirement> Check(GuestNeeds guest, NodeCapabilities node, NodeCapabilities? home)
    {
        foreach (var volume in guest.Volumes.Where(volume => volume.IsBoundToNode))
        {
            yield return UnmetRequirement.Unknown(
                volume.Slot,
                $"{volume.Slot} uses a host path that must also exist on {node.Name}"
            );
        }

        var mapped = guest.MappedDevices.Select(device => device.Key).ToList();
        foreach (var device in GuestDevice.From(guest.Settings).Where(device => !mapped.Contains(device.Key)))
        {
            var address = device.Address is null ? "" : $" ({device.Address})";
            yield return UnmetRequirement.Unknown(
                device.Key,
                $"{device.Key} passes through a device{address} that must also exist on {node.Name}"
            );
        }

        foreach (var (key, need) in FindNeeds(guest))
        {
            yield return UnmetRequirement.Unknown(key, $"{node.Name} must have {need}");
        }
    }

    private static IEnumerable<(string Key, string Need)> FindNeeds(GuestNeeds guest)
    {
        var ofSettings =
            from row in Settings
            from setting in guest.Settings
            where GuestDevice.GetKind(setting.Key) == row.Kind
            where setting.Value.Contains(row.Contains, StringComparison.Ordinal)
            select (setting.Key, row.Need);
        var ofLines =
            from row in RawLines
            where guest.RawLines.Any(line => line.Key.StartsWith(row.Prefix, StringComparison.Ordinal))
            select ("lxc", row.Need);
        var ofMounts =
            from line in guest.RawLines
            where line.Key == "lxc.mount.entry" && line.Value.StartsWith('/')
            where !line.Value.Contains("optional", StringComparison.Ordinal)
            select ("lxc", $"the path {line.Value.Split(' ')[0]}");
        return ofSettings.Concat(ofLines).Concat(ofMounts);
    }
}
