using System.Collections.Concurrent;

namespace Jarvis.Integrations.Clusters;

/// <summary>What earlier maps of one cluster have read.</summary>
internal sealed class DependencyCache(TimeProvider time)
{
    [Limit("Time for which pages reuse the disks in a map of dependencies")]
    private static readonly TimeSpan MaxDiskAge = TimeSpan.FromMinutes(10);

    [Limit("Time for which the shutdown plan of many guests reuses a node's DNS servers")]
    private static readonly TimeSpan MaxDnsAge = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<string, (IReadOnlyList<string> Servers, Freshness Age)> _dns = [];
    private readonly ConcurrentDictionary<MapResource, IReadOnlyList<string>> _addresses = [];
    private readonly ConcurrentDictionary<string, (ILookup<string, string> Disks, Freshness Age)> _disks = [];

    /// <summary>A NAS that is off reports no address, so its last one is used. Also drops the guests that are gone.</summary>
    public void RestoreAddresses(DependencyFacts facts)
    {
        var existing = facts.View.Guests.Where(guest => !guest.Missing).Select(MapResource.Guest).ToHashSet();
        foreach (var removed in _addresses.Keys.Where(guest => !existing.Contains(guest)))
        {
            _addresses.TryRemove(removed, out _);
        }

        foreach (var (guest, addresses) in _addresses)
        {
            facts.Addresses[guest.Vmid!.Value] = addresses;
        }
    }

    public void SaveAddresses(GuestView guest, IReadOnlyList<string> addresses) =>
        _addresses[MapResource.Guest(guest)] = addresses;

    public IReadOnlyList<string>? FindDnsServers(string node) =>
        _dns.TryGetValue(node, out var entry) && entry.Age.IsWithin(MaxDnsAge) ? entry.Servers : null;

    public void SaveDnsServers(string node, IReadOnlyList<string> servers) =>
        _dns[node] = (servers, Freshness.FromNow(time));

    public ILookup<string, string>? FindDisks(string node) =>
        _disks.TryGetValue(node, out var entry) && entry.Age.IsWithin(MaxDiskAge) ? entry.Disks : null;

    public void SaveDisks(string node, ILookup<string, string> disks) =>
        _disks[node] = (disks, Freshness.FromNow(time));
}
