using System.Globalization;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads a guest's <c>startup</c> setting.</summary>
internal static class GuestStartup
{
    /// <summary>Returns <c>order</c>, <c>up</c> or <c>down</c>, or null if the option is not set.</summary>
    public static int? GetOption(GuestConfig? config, string name) =>
        int.TryParse(
            PropertyString.Parse(config?["startup"] ?? "", "order")[name],
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var value
        )
            ? value
            : null;
}
