using System.Net;

namespace Jarvis.Integrations.Clusters;

/// <summary>Derives the dependencies from what has been read. Makes no calls.</summary>
internal sealed class DependencyMapBuilder(DependencyFacts facts)
{
    private readonly List<GuestView> _guests = [.. facts.View.Guests.Where(guest => !guest.Missing)];
    private readonly List<StorageView> _storages = [.. facts.View.Storages.Where(storage => !storage.Missing)];
    private readonly ILookup<string, StorageSettings> _settings = (facts.Storages ?? []).ToLookup(s => s.Name);
    private readonly ILookup<int, string> _featureAddresses = facts
        .Features.SelectMany(feature => feature.Addresses)
        .ToLookup(entry => entry.Vmid, entry => entry.Address);

    private ILookup<IPAddress, GuestView> GuestsByAddress =>
        field ??= _guests
            .SelectMany(guest => ListAddresses(guest).Distinct(), (guest, address) => (Guest: guest, Address: address))
            .ToLookup(pair => pair.Address, pair => pair.Guest);

    public DependencyMap Build()
    {
        List<Dependency> dependencies =
        [
            .. _guests.Select(guest => new Dependency(MapResource.Guest(guest), MapResource.Node(guest.Node))),
            .. ListVolumeUses(),
            .. _storages.SelectMany(ListStorageNeeds),
            .. ListDnsUses(),
            .. facts.Features.SelectMany(feature => feature.Items),
        ];
        return new([.. dependencies.Distinct()], facts, FindGaps(dependencies));
    }

    private static bool IsBelow(string path, string? folder) =>
        folder is { Length: > 1 } && $"{path}/".StartsWith($"{folder.TrimEnd('/')}/", StringComparison.Ordinal);

    private StorageSettings? FindSettings(StorageView storage) => _settings[storage.Name].FirstOrDefault();

    private IEnumerable<Dependency> ListVolumeUses()
    {
        var storages = _storages.ToLookup(storage => (storage.Node, Name: (string?)storage.Name));
        var uses = (
            from guest in _guests
            let config = facts.Configs.GetValueOrDefault(guest.Vmid)
            where config is not null
            from volume in GuestVolume.From(config)
            let storage = FindStorage(guest.Node, volume.Storage)
            select (Guest: guest, Volume: volume, Storage: storage)
        ).ToList();

        // A volume can also be attached by its path, such as /dev/zvol/tank/vm-100-disk-0.
        var byFileName = uses.Where(use => !use.Volume.IsCdrom).ToLookup(use => use.Volume.Source.Split(':', '/')[^1]);
        foreach (var (guest, volume, storage) in uses)
        {
            var user = MapResource.Guest(guest);
            var kind = volume.IsUnused ? DependencyKind.Unused : DependencyKind.Base;
            if (storage is not null && volume is { IsCdrom: true, IsCloudInit: false })
            {
                yield return new(user, MapResource.Storage(storage), DependencyKind.Mount);
            }
            else if (storage is not null)
            {
                var resource = MapResource.Volume(storage, volume.Source);
                yield return new(user, resource, kind);
                yield return new(resource, MapResource.Storage(storage));
            }
            else if (volume.IsHostPath)
            {
                var named = volume.Source.Split('/').SelectMany(name => byFileName[name]);
                foreach (var use in named.Where(use => use.Storage?.StatusOn(guest.Node) is not null))
                {
                    yield return new(user, MapResource.Volume(use.Storage!, use.Volume.Source), kind);
                }

                if (FindMountedStorage(guest.Node, volume.Source) is { } mounted)
                {
                    yield return new(user, MapResource.Storage(mounted), DependencyKind.Mount);
                }
            }
        }

        StorageView? FindStorage(string node, string? name) =>
            storages[(node, name)].Concat(storages[(null, name)]).FirstOrDefault(s => s.StatusOn(node) is not null);
    }

    private StorageView? FindMountedStorage(string node, string path) =>
        _storages
            .Where(storage => storage.StatusOn(node) is not null && IsBelow(path, FindSettings(storage)?.Path))
            .MaxBy(storage => FindSettings(storage)!.Path!.Length);

    private IEnumerable<Dependency> ListStorageNeeds(StorageView storage)
    {
        var resource = MapResource.Storage(storage);
        var settings = FindSettings(storage);
        foreach (var server in settings?.Host is { } host ? FindGuestsAt(host) : [])
        {
            yield return new(resource, MapResource.Guest(server), DependencyKind.Server);
        }

        if (storage.Node is not { } node)
        {
            yield break;
        }

        yield return new(resource, MapResource.Node(node));
        if ((settings?.ZfsPool ?? settings?.VolumeGroup) is not { } poolName)
        {
            yield break;
        }

        var pool = MapResource.Pool(node, poolName);
        var upper = settings!.ThinPool is null ? pool : MapResource.Pool(node, $"{poolName}/{settings.ThinPool}");
        yield return new(resource, upper);
        if (upper != pool)
        {
            yield return new(upper, pool);
        }

        foreach (var disk in facts.DisksByNode.GetValueOrDefault(node)?[poolName] ?? [])
        {
            yield return new(pool, MapResource.Disk(node, disk));
        }
    }

    private IEnumerable<Dependency> ListDnsUses() =>
        from entry in facts.DnsServersByNode.OrderBy(entry => entry.Key, StringComparer.Ordinal)
        from address in entry.Value
        from guest in FindGuestsAt(address)
        select new Dependency(MapResource.Node(entry.Key), MapResource.Guest(guest), DependencyKind.Dns);

    /// <summary>A stopped copy of a guest has the same address, so it counts only if no running guest matches.</summary>
    private List<GuestView> FindGuestsAt(string host)
    {
        var label = host.Split('.')[0];
        var candidates = IPAddress.TryParse(host, out var address)
            ? GuestsByAddress[address]
            : _guests.Where(guest => label.Equals(guest.Name.Split('.')[0], StringComparison.OrdinalIgnoreCase));
        var matches = candidates.Where(guest => !guest.Template).ToList();
        var running = matches.FindAll(guest => guest.MayBeRunning());
        return running.Count > 0 ? running : matches;
    }

    private IEnumerable<IPAddress> ListAddresses(GuestView guest)
    {
        var reported = (facts.Addresses.GetValueOrDefault(guest.Vmid) ?? [])
            .Concat(_featureAddresses[guest.Vmid])
            .Select(text => IPAddress.TryParse(text, out var address) ? address : null)
            .OfType<IPAddress>();
        return GuestProfile.ListStaticAddresses(facts.Configs.GetValueOrDefault(guest.Vmid)).Concat(reported);
    }

    private MapGaps FindGaps(List<Dependency> dependencies)
    {
        var served = dependencies.Where(d => d.Kind is DependencyKind.Server).Select(d => d.Dependent).ToHashSet();
        var withoutServer = _storages.FindAll(storage =>
            FindSettings(storage)?.Host is not null && !served.Contains(MapResource.Storage(storage))
        );
        return new()
        {
            AreStoragesUnread = facts.Storages is null,
            UnreadGuests = [.. facts.NeededConfigs.Where(g => !facts.Configs.ContainsKey(g.Vmid)).OrderBy(g => g.Vmid)],
            TimedOutGuests = [.. facts.TimedOutGuests.DistinctBy(g => g.Vmid).OrderBy(g => g.Vmid)],
            StoragesWithoutServer = withoutServer,
            GuestsWithoutAddress =
                withoutServer.Count == 0
                    ? []
                    : [.. facts.NeededAddresses.Where(g => !ListAddresses(g).Any()).OrderBy(g => g.Vmid)],
            StoragesWithoutDisks =
            [
                .. _storages.Where(HasUnknownDisks).Select(MapResource.Storage).Where(facts.NeededHardware.Contains),
            ],
        };
    }

    private bool HasUnknownDisks(StorageView storage)
    {
        var settings = FindSettings(storage);
        var pool = settings?.ZfsPool ?? settings?.VolumeGroup;
        var disks = facts.DisksByNode.GetValueOrDefault(storage.Node ?? "");
        return settings?.Host is null && (pool is null || disks?.Contains(pool) is not true);
    }
}
