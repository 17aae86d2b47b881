using System.Runtime.CompilerServices;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The node or guest that Jarvis runs on, if any. <c>IsComplete</c> is false if part of the search failed.
/// </summary>
internal sealed record SelfLocation(string? Node, int? Guest, bool IsComplete)
{
    public bool Found => Node is not null || Guest is not null;
}

/// <summary>
/// Finds the machine that Jarvis runs on in a cluster: a node by its IP address, a guest by its MAC address or SMBIOS
/// UUID.
/// </summary>
internal sealed class SelfLocator(LocalMachine machine, ClusterReaders readers)
{
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxConfigAge = TimeSpan.FromHours(1);

    private readonly ConditionalWeakTable<LiveCluster, SelfLocation> _results = [];

    /// <summary>Whether Jarvis may run in the cluster although it has not found itself there.</summary>
    public bool MayRunUnnoticed(LiveCluster cluster)
    {
        var last = _results.TryGetValue(cluster, out var result) ? result : null;
        var isUndecided = machine.GuestKind is not null && last is not { IsComplete: true };
        return !cluster.Entry.IsDemo && last is not { Found: true } && (machine.IsInAppContainer || isUndecided);
    }

    public async Task<SelfLocation> FindAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var location = await SearchAsync(cluster, cancellationToken);
        _results.AddOrUpdate(cluster, location);
        return location;
    }

    private async Task<SelfLocation> SearchAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var (rows, _) = await readers
            .For(cluster, CallerScope.Jarvis)
            .ReadInBackgroundAsync(
                CacheDuration,
                client => client.GetClusterStatusAsync(cancellationToken),
                cancellationToken
            );
        if (rows?.FirstOrDefault(r => r is { Type: "node", Ip: { } ip } && machine.Addresses.Contains(ip)) is { } node)
        {
            return new(node.Name, null, true);
        }

        var isComplete = rows is not null;
        if (machine.GuestKind is null)
        {
            return new(null, null, isComplete);
        }

        foreach (
            var guest in cluster.Current.View.Guests.Where(g =>
                g is { Missing: false, Status: GuestStatus.Running } && g.Type == machine.GuestKind
            )
        )
        {
            var (config, _) = await readers
                .For(cluster, CallerScope.Jarvis)
                .GetConfigInBackgroundAsync(guest, MaxConfigAge, cancellationToken);
            if (config is not null && MatchesLocalMachine(config))
            {
                return new(null, guest.Vmid, true);
            }

            isComplete &= config is not null;
        }

        return new(null, null, isComplete);
    }

    private bool MatchesLocalMachine(GuestConfig config) =>
        config.Networks.Values.Any(nic =>
            nic.Parts.Values.Any(part => machine.MacAddresses.Contains(part, StringComparer.OrdinalIgnoreCase))
        )
        || machine.Uuid is not null
            && config["smbios1"] is { } smbios
            && machine.Uuid.Equals(PropertyString.Parse(smbios, "")["uuid"], StringComparison.OrdinalIgnoreCase);
}
