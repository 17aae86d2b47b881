using System.Net;
using Jarvis.Server.Clusters.Rules;
using ProxmoxConfig = Jarvis.Proxmox.GuestConfig;

namespace Jarvis.Server.Clusters.Queries.Guests;

/// <summary>What the lab record takes from a guest's configuration. <c>Purpose</c> is untrusted text.</summary>
internal sealed record GuestProfile(
    string? Purpose,
    bool StartsAtBoot,
    int? StartOrder,
    IReadOnlyList<string> StaticAddresses,
    IReadOnlyList<string> Storages
)
{
    public static GuestProfile From(ProxmoxConfig config, string? purpose) =>
        new(
            purpose,
            config.OnBoot,
            GuestStartup.GetOption(config, "order"),
            [.. ListStaticAddresses(config).Select(address => address.ToString())],
            [
                .. GuestVolume
                    .From(config)
                    .Where(volume => volume.IsDisk)
                    .Select(volume => volume.Storage)
                    .OfType<string>()
                    .Distinct(StringComparer.Ordinal),
            ]
        );

    /// <summary>A container has its static address in netN, and a VM with cloud-init in ipconfigN.</summary>
    public static IEnumerable<IPAddress> ListStaticAddresses(ProxmoxConfig? config)
    {
        var texts =
            from setting in config?.Settings.AsEnumerable() ?? []
            where GuestDevice.GetKind(setting.Key) is "net" or "ipconfig"
            let options = Jarvis.Proxmox.PropertyString.Parse(setting.Value, "")
            from address in new[] { options["ip"], options["ip6"] }
            select address?.Split('/')[0];
        return texts.Select(text => IPAddress.TryParse(text, out var address) ? address : null).OfType<IPAddress>();
    }
}
