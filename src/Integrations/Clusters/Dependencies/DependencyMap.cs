using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// What depends on what in one cluster, as far as its <see cref="MapRequest"/> asked. It ignores the caller's scope, so
/// check <see cref="MapResource.IsVisible"/> before a user sees a resource.
/// </summary>
internal sealed class DependencyMap(IReadOnlyList<Dependency> dependencies, DependencyFacts facts, MapGaps gaps)
{
    private readonly ILookup<MapResource, Dependency> _byProvider = dependencies.ToLookup(d => d.Provider);
    private readonly ILookup<MapResource, Dependency> _byDependent = dependencies.ToLookup(d => d.Dependent);
    private readonly ILookup<string, StorageView> _storages = facts.View.Storages.ToLookup(storage => storage.Id);

    public MapGaps Gaps => gaps;

    /// <summary>Returns null if the guest's configuration was not read.</summary>
    public GuestConfig? FindConfig(GuestView guest) => facts.Configs.GetValueOrDefault(guest.Vmid);

    /// <summary>Returns everything that an outage of the resource affects, nearest first.</summary>
    public IReadOnlyList<MapResource> ListDependents(MapResource resource) =>
        Traverse(resource, current => _byProvider[current].Where(d => d.PassesOutage).Select(d => d.Dependent));

    /// <summary>Returns everything whose outage affects the resource, nearest first.</summary>
    public IReadOnlyList<MapResource> ListProviders(MapResource resource) =>
        Traverse(resource, current => _byDependent[current].Where(d => d.PassesOutage).Select(d => d.Provider));

    /// <summary>Returns the guests that an outage of the resource affects, whether they run or not.</summary>
    public IReadOnlyList<GuestView> ListDependentGuests(MapResource resource)
    {
        var vmids = ListDependents(resource)
            .Where(r => r.Type is MapResourceType.Guest)
            .Select(r => r.Vmid)
            .ToHashSet();
        return [.. facts.View.Guests.Where(guest => vmids.Contains(guest.Vmid))];
    }

    /// <summary>Returns the storages that the guest provides over the network.</summary>
    public IReadOnlyList<StorageView> ListServedStorages(GuestView guest) =>
        ToStorages(ListDirectDependents(guest, DependencyKind.Server));

    /// <summary>Returns the storages of the guest's disks, mounted folders and ISO images.</summary>
    public IReadOnlyList<StorageView> ListUsedStorages(GuestView guest)
    {
        var direct = _byDependent[MapResource.Guest(guest)].Where(d => d.PassesOutage).Select(d => d.Provider).ToList();
        var belowVolumes = direct
            .Where(resource => resource.Type is MapResourceType.Volume)
            .SelectMany(volume => _byDependent[volume].Select(d => d.Provider));
        return ToStorages(direct.Concat(belowVolumes));
    }

    /// <summary>Returns the nodes that have the guest as a DNS server.</summary>
    public IReadOnlyList<MapResource> ListDnsClients(GuestView guest) =>
        ListDirectDependents(guest, DependencyKind.Dns);

    public bool ServesDns(GuestView guest) =>
        ListDnsClients(guest).Count > 0 || facts.Features.Exists(feature => feature.DnsServers.Contains(guest.Vmid));

    /// <summary>Returns the guest's volumes that other guests also have, also as unused disks.</summary>
    public IReadOnlyList<SharedVolume> ListSharedVolumes(GuestView guest)
    {
        var resource = MapResource.Guest(guest);
        var shared =
            from own in _byDependent[resource]
            where own.Provider.Type is MapResourceType.Volume
            from other in _byProvider[own.Provider]
            where other.Dependent != resource
            select new SharedVolume(own.Provider.Name, other.Dependent);
        return [.. shared.Distinct()];
    }

    private static List<MapResource> Traverse(MapResource start, Func<MapResource, IEnumerable<MapResource>> getNext)
    {
        HashSet<MapResource> seen = [start];
        List<MapResource> found = [start];
        for (var index = 0; index < found.Count; index++)
        {
            found.AddRange([.. getNext(found[index]).Where(seen.Add)]);
        }

        return found[1..];
    }

    private List<MapResource> ListDirectDependents(GuestView guest, DependencyKind kind) =>
        [.. _byProvider[MapResource.Guest(guest)].Where(d => d.Kind == kind).Select(d => d.Dependent)];

    private List<StorageView> ToStorages(IEnumerable<MapResource> resources) =>
        [
            .. resources
                .Where(resource => resource.Type is MapResourceType.Storage)
                .Distinct()
                .SelectMany(resource => _storages[resource.Id])
                .OrderBy(storage => storage.Id, StringComparer.Ordinal),
        ];
}
