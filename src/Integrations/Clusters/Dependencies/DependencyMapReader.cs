using System.Runtime.CompilerServices;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads the <see cref="DependencyMap"/> around some guests. A failed read leaves a gap, and never fails the map.</summary>
internal sealed class DependencyMapReader(
    LiveStateReader liveState,
    GuestAddressCache addresses,
    IEnumerable<IDependencySource> sources,
    TimeProvider time
)
{
    /// <summary>The limit of guests that are read in addition to the requested ones.</summary>
    [Limit("Guests in a map of dependencies, besides its targets")]
    private const int MaxOtherGuests = 200;

    private readonly ConditionalWeakTable<LiveCluster, DependencyCache> _caches = [];

    /// <exception cref="InvalidOperationException">The cluster is paused or reconnecting.</exception>
    public async Task<DependencyMap> ReadAsync(
        LiveCluster cluster,
        MapRequest request,
        CancellationToken cancellationToken
    ) => await ReadAsync(cluster, liveState.GetClient(cluster), request, cancellationToken);

    public async Task<DependencyMap> ReadAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        MapRequest request,
        CancellationToken cancellationToken
    )
    {
        var facts = new DependencyFacts(cluster.Unfiltered.View);
        var cache = _caches.GetValue(cluster, _ => new(time));
        cache.RestoreAddresses(facts);
        foreach (var source in sources)
        {
            facts.Features.Add(await source.ListAsync(cluster, cancellationToken));
        }

        var query = new DependencyQuery(cluster, client, facts, cache, addresses, request, cancellationToken);
        await Task.WhenAll(
            query.ReadConfigsAsync(request.Guests, request.Guests.Count, request.MaxTargetAge),
            ReadServersAsync(query, facts, request),
            request.Parts.HasFlag(MapParts.Dns) ? query.ReadDnsServersAsync() : Task.CompletedTask
        );
        if ((request.Parts & ~(MapParts.Dns | MapParts.Hardware)) != 0)
        {
            await ReadOtherGuestsAsync(query, facts, request);
        }

        if (request.Parts.HasFlag(MapParts.Hardware))
        {
            await ReadHardwareAsync(query, facts, request);
        }

        return new DependencyMapBuilder(facts).Build();
    }

    /// <summary>Returns the map of all guests in the caller's scope, from what is known. It queries no guest.</summary>
    /// <exception cref="InvalidOperationException">The cluster is paused or reconnecting.</exception>
    public async Task<DependencyMap> ReadKnownAsync(
        LiveCluster cluster,
        GuestAddressList known,
        CancellationToken cancellationToken
    )
    {
        var client = liveState.GetClient(cluster);
        var facts = new DependencyFacts(cluster.Unfiltered.View);
        var cache = _caches.GetValue(cluster, _ => new(time));
        cache.RestoreAddresses(facts);
        foreach (var item in known.Items.Where(item => item.Addresses.Count > 0))
        {
            facts.Addresses[item.Vmid] = item.Addresses;
        }

        var guests = cluster.Current.View.Guests.Where(guest => !guest.Missing).ToList();
        facts.NeededAddresses.UnionWith(guests.Where(guest => guest.Status is GuestStatus.Running));
        foreach (var guest in guests)
        {
            if (cluster.Configs.FindLast(guest.Vmid) is { } config)
            {
                facts.Configs[guest.Vmid] = config;
            }
        }

        foreach (var source in sources)
        {
            facts.Features.Add(await source.ListAsync(cluster, cancellationToken));
        }

        var query = new DependencyQuery(
            cluster,
            client,
            facts,
            cache,
            addresses,
            new([], MapParts.Dns),
            cancellationToken
        );
        await Task.WhenAll(query.ReadStoragesAsync(), query.ReadDnsServersAsync());
        return new DependencyMapBuilder(facts).Build();
    }

    private static async Task ReadServersAsync(DependencyQuery query, DependencyFacts facts, MapRequest request)
    {
        if (request.Parts.HasFlag(MapParts.Dns))
        {
            await Task.WhenAll(
                query.ReadStoragesAsync(),
                query.ReadAddressesAsync(request.Guests, request.Guests.Count)
            );
            return;
        }

        await query.ReadStoragesAsync();
        var needsAddresses = (request.Parts & (MapParts.Dependents | MapParts.Providers)) != 0;
        if (needsAddresses && facts.Storages?.Any(storage => storage.Host is not null) is true)
        {
            await query.ReadAddressesAsync(request.Guests, request.Guests.Count);
        }
    }

    private static Task ReadOtherGuestsAsync(DependencyQuery query, DependencyFacts facts, MapRequest request)
    {
        var map = new DependencyMapBuilder(facts).Build();
        var requested = request.Guests.Select(guest => guest.Vmid).ToHashSet();
        var nodes = request.Guests.Select(guest => guest.Node).ToHashSet(StringComparer.Ordinal);
        var others = facts
            .View.Guests.Where(guest => !guest.Missing && !requested.Contains(guest.Vmid))
            .OrderByDescending(guest => nodes.Contains(guest.Node))
            .ToList();
        var used = request.Guests.SelectMany(map.ListUsedStorages).ToList();
        var needsDependents =
            request.Parts.HasFlag(MapParts.Dependents)
            && request.Guests.SelectMany(map.ListServedStorages).Any(StorageCanHoldGuestData);
        var usesServer =
            facts.Storages?.Any(s => s.Host is not null && used.Exists(storage => storage.Name == s.Name)) is true;
        var needsProviders =
            request.Parts.HasFlag(MapParts.AllProviders) || (request.Parts.HasFlag(MapParts.Providers) && usesServer);
        var needsVolumes = request.Parts.HasFlag(MapParts.SharedVolumes);
        var hasSharedVolumes = request.Guests.Any(guest => HasVolumeOnSharedStorage(map, facts, guest));
        var needed = others.FindAll(guest =>
            needsDependents || needsProviders || (needsVolumes && (hasSharedVolumes || nodes.Contains(guest.Node)))
        );
        return Task.WhenAll(
            query.ReadConfigsAsync(needed, MaxOtherGuests, request.MaxAge),
            query.ReadAddressesAsync(needsProviders ? others : [], MaxOtherGuests)
        );
    }

    /// <summary>A backup server is never mounted, so no guest runs from it.</summary>
    private static bool StorageCanHoldGuestData(StorageView storage) => storage.Type is not "pbs";

    private static bool HasVolumeOnSharedStorage(DependencyMap map, DependencyFacts facts, GuestView guest) =>
        map.FindConfig(guest) is { } config
        && GuestVolume
            .From(config)
            .Any(volume => !volume.IsCdrom && facts.View.Storages.Any(s => s.Shared && s.Name == volume.Storage));

    private static Task ReadHardwareAsync(DependencyQuery query, DependencyFacts facts, MapRequest request)
    {
        var map = new DependencyMapBuilder(facts).Build();
        var providers = request.Guests.SelectMany(guest => map.ListProviders(MapResource.Guest(guest))).ToHashSet();
        var storages = facts.View.Storages.Where(storage => providers.Contains(MapResource.Storage(storage))).ToList();
        facts.NeededHardware.UnionWith(storages.Select(MapResource.Storage));
        var nodes = storages.Select(storage => storage.Node).OfType<string>().Union(request.Nodes);
        return Task.WhenAll(nodes.Select(query.ReadDisksAsync));
    }
}
