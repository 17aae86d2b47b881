using System.Net;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>What the lab record takes from a guest's configuration. <c>Purpose</c> is untrusted text.</summary>
internal sealed record GuestProfile(
    string? Purpose,
    bool StartsAtBoot,
    int? StartOrder,
    IReadOnlyList<string> StaticAddresses,
    IReadOnlyList<string> Storages
)
{
    public static GuestProfile From(GuestConfig config, string? purpose) =>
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

    public static IEnumerable<IPAddress> ListStaticAddresses(GuestConfig? config) =>
        GuestNic.From(config?.Settings).SelectMany(network => network.Addresses);
}
