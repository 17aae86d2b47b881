using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Server.Operations.Provisioning;

/// <summary>
/// Keeps a clone or a restored copy from taking over its original's IP address. Proxmox changes a copy's MAC addresses
/// and keeps all other settings.
/// </summary>
internal static class GuestCopies
{
    /// <summary>The row in the plan of a copy that <see cref="DisableStartAtBoot"/> applies to.</summary>
    public static Change StartAtBootChange { get; } = new("Start at boot", "yes", "no");

    public static void DisableStartAtBoot(IDictionary<string, string> settings) => settings["onboot"] = "0";

    /// <summary>A template never runs, so its clones can conflict only with each other, through a static address.</summary>
    public static bool MustNotStartAtBoot(GuestConfig source) =>
        source.OnBoot && (!source.Template || FindStaticAddresses(source.Settings).Count > 0);

    public static string[] WarnOfAddresses(GuestConfig config) =>
        FindStaticAddresses(config.Settings) is { Count: > 0 } addresses
            ?
            [
                $"The copy keeps the static IP address {string.Join(", ", addresses)}. Change it before you start the copy.",
            ]
            : [];

    private static List<string> FindStaticAddresses(IEnumerable<KeyValuePair<string, string>> settings) =>
        [
            .. settings
                .Where(s =>
                    s.Key.StartsWith("net", StringComparison.Ordinal)
                    || s.Key.StartsWith("ipconfig", StringComparison.Ordinal)
                )
                .Select(s => PropertyString.Parse(s.Value, "model"))
                .SelectMany(net => new[] { net["ip"], net["ip6"] })
                .OfType<string>()
                .Where(ip => ip.Contains('/', StringComparison.Ordinal)),
        ];
}
