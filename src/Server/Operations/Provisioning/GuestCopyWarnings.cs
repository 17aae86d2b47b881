using Jarvis.Proxmox;

namespace Jarvis.Server.Operations.Provisioning;

/// <summary>Warnings for a clone or a restored copy. Proxmox changes its MAC addresses and keeps all other settings.</summary>
internal static class GuestCopyWarnings
{
    public static IEnumerable<string> Create(GuestConfig config)
    {
        var addresses = config
            .Settings.Where(s =>
                s.Key.StartsWith("net", StringComparison.Ordinal)
                || s.Key.StartsWith("ipconfig", StringComparison.Ordinal)
            )
            .Select(s => PropertyString.Parse(s.Value, "model"))
            .SelectMany(net => new[] { net["ip"], net["ip6"] })
            .Where(ip => ip?.Contains('/', StringComparison.Ordinal) is true)
            .ToList();
        if (addresses.Count > 0)
        {
            yield return $"The copy keeps the static IP address {string.Join(", ", addresses)}. Change it before you start the copy.";
        }

        if (config.OnBoot)
        {
            yield return "The copy keeps \"Start at boot\", so it will start at the node's next boot.";
        }
    }
}
