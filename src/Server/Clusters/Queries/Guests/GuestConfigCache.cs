using System.Collections.Concurrent;
using System.Net;
using System.Runtime.CompilerServices;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Clusters.State;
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
    public static GuestProfile From(ProxmoxConfig config) =>
        new(
            GuestPurpose.Read(config.Description),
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

/// <summary>
/// The configuration that the change history last read for each guest. It stays in memory, because notes can hold secrets
/// and are never stored.
/// </summary>
internal sealed class GuestConfigCache
{
    private readonly ConditionalWeakTable<LiveCluster, ConcurrentDictionary<int, Entry>> _entries = [];

    public ProxmoxConfig? FindConfig(LiveCluster cluster, GuestView guest) => Find(cluster, guest)?.Config;

    public GuestProfile? FindProfile(LiveCluster cluster, GuestView guest) => Find(cluster, guest)?.Profile.Value;

    public void Save(LiveCluster cluster, GuestView guest, ProxmoxConfig config)
    {
        var entries = _entries.GetOrCreateValue(cluster);
        foreach (var vmid in entries.Keys.Where(id => cluster.Unfiltered.Guest(id) is null))
        {
            entries.TryRemove(vmid, out _);
        }

        entries[guest.Vmid] = new(guest.Name, guest.VmidSince, config, new(() => GuestProfile.From(config)));
    }

    /// <summary>A later guest with the same VMID must not get the notes of the earlier one.</summary>
    private Entry? Find(LiveCluster cluster, GuestView guest) =>
        _entries.GetOrCreateValue(cluster).TryGetValue(guest.Vmid, out var entry)
        && entry.Name == guest.Name
        && entry.VmidSince == guest.VmidSince
            ? entry
            : null;

    private sealed record Entry(
        string Name,
        DateTimeOffset? VmidSince,
        ProxmoxConfig Config,
        Lazy<GuestProfile> Profile
    );
}
