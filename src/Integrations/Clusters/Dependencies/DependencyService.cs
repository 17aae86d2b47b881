using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>A resource in a list of dependencies. The name of an app is untrusted text.</summary>
/// <param name="Type">The type of the resource.</param>
/// <param name="Name">The display name.</param>
/// <param name="Target">Such as <c>guest/100</c>. Null unless it is a guest, a storage or a node.</param>
public sealed record DependencyItem(MapResourceType Type, string Name, string? Target);

/// <summary>The dependencies of a resource, direct and indirect, within the caller's scope. Each list has at most 200 items.</summary>
/// <param name="Needs">The resources whose outage affects it.</param>
/// <param name="NeededBy">The resources that its outage affects, or that share a volume with it.</param>
/// <param name="Unknown">A sentence for everything that could not be determined.</param>
public sealed record DependencyReport(
    IReadOnlyList<DependencyItem> Needs,
    IReadOnlyList<DependencyItem> NeededBy,
    IReadOnlyList<string> Unknown
);

/// <summary>A network storage, the guest that provides it, and the other guests that need it.</summary>
internal sealed record ServedStorage(string Name, GuestView Server, IReadOnlyList<GuestView> Users);

/// <summary>Reads dependencies for pages.</summary>
internal sealed class DependencyService(DependencyMapReader maps, ClusterReaders readers)
{
    private const int MaxItems = 200;
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(10);

    [Limit("Time for which pages reuse the configurations in a map of dependencies")]
    private static readonly TimeSpan MaxConfigAge = TimeSpan.FromMinutes(2);

    public Task<Result<DependencyReport, ApiError>> GetForGuestAsync(
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        const MapParts Parts =
            MapParts.Dependents | MapParts.Providers | MapParts.SharedVolumes | MapParts.Hardware | MapParts.Dns;
        var resource = MapResource.Guest(guest);
        return QueryAsync(
            cluster,
            new([guest], Parts),
            map =>
                (
                    map.ListProviders(resource),
                    map.ListDependents(resource)
                        .Where(other => other.Type is not MapResourceType.App || other.Vmid == guest.Vmid)
                        .Concat(map.ListSharedVolumes(guest).Select(volume => volume.Other))
                        .Concat(map.ListDnsClients(guest))
                ),
            cancellationToken
        );
    }

    /// <summary>Returns the storages and guests that fail with any of the resources.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="resources">Guests, storages, nodes, pools or disks.</param>
    /// <param name="node">The node that has them, or null for a shared storage.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public Task<Result<DependencyReport, ApiError>> GetDependentsAsync(
        LiveCluster cluster,
        IReadOnlyList<MapResource> resources,
        string? node,
        CancellationToken cancellationToken
    )
    {
        var guests = cluster
            .Unfiltered.View.Guests.Where(guest => !guest.Missing && (node is null || guest.Node == node))
            .Where(guest => resources.Any(resource => resource.Vmid is null || resource.Vmid == guest.Vmid))
            .ToList();
        var needsDisks = node is not null && resources.Any(resource => resource.Type is MapResourceType.Disk);
        var request = new MapRequest(guests, MapParts.Dependents | (needsDisks ? MapParts.Hardware : MapParts.None))
        {
            Nodes = needsDisks ? [node!] : [],
        };
        return QueryAsync(
            cluster,
            request,
            map => ([], resources.SelectMany(map.ListDependents).Where(other => other.Target is not null)),
            cancellationToken
        );
    }

    /// <summary>Returns the storages that the node's running guests provide, whatever the caller's scope.</summary>
    public Task<Result<List<ServedStorage>, ApiError>> ListServedStoragesAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) =>
        readers
            .For(cluster, CallerScope.Jarvis)
            .ReadAsync(
                MaxConfigAge,
                async client =>
                {
                    var guests = cluster.Unfiltered.View.Guests.Where(g => g.Node == node && g.MayBeRunning()).ToList();
                    var request = new MapRequest(guests, MapParts.Dependents)
                    {
                        MaxAge = MaxConfigAge,
                        MaxTargetAge = MaxConfigAge,
                    };
                    var map = await maps.ReadAsync(cluster, client, request, cancellationToken);
                    var served =
                        from guest in guests
                        from storage in map.ListServedStorages(guest)
                        let users = map.ListDependentGuests(MapResource.Storage(storage)).Where(user => user != guest)
                        select new ServedStorage(storage.Name, guest, [.. users]);
                    return served.ToList();
                },
                cancellationToken
            );

    /// <summary>Returns the VMIDs of the guests that provide each storage, by its name, whatever the caller's scope.</summary>
    public Task<Result<ILookup<string, int>, ApiError>> FindStorageServersAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    ) =>
        readers
            .For(cluster, CallerScope.Jarvis)
            .ReadAsync(
                MaxConfigAge,
                async client =>
                {
                    var request = new MapRequest([], MapParts.AllProviders) { MaxAge = MaxConfigAge };
                    var map = await maps.ReadAsync(cluster, client, request, cancellationToken);
                    var served =
                        from guest in cluster.Unfiltered.View.Guests
                        from storage in map.ListServedStorages(guest)
                        select (storage.Name, guest.Vmid);
                    return served.Distinct().ToLookup(pair => pair.Name, pair => pair.Vmid, StringComparer.Ordinal);
                },
                cancellationToken
            );

    private static List<DependencyItem> ToItems(LiveCluster cluster, IEnumerable<MapResource> resources) =>
        [
            .. resources
                .Where(resource => resource.Type is not MapResourceType.Volume && resource.IsVisible(cluster))
                .Distinct()
                .Take(MaxItems)
                .Select(resource => new DependencyItem(resource.Type, resource.Name, resource.Target)),
        ];

    /// <summary>A chain of dependencies can lead through guests outside the caller's scope, so only the report is filtered.</summary>
    private Task<Result<DependencyReport, ApiError>> QueryAsync(
        LiveCluster cluster,
        MapRequest request,
        Func<DependencyMap, (IEnumerable<MapResource> Needs, IEnumerable<MapResource> NeededBy)> select,
        CancellationToken cancellationToken
    ) =>
        readers
            .For(cluster, CallerScope.Jarvis)
            .ReadAsync(
                CacheDuration,
                async client =>
                {
                    var map = await maps.ReadAsync(
                        cluster,
                        client,
                        request with
                        {
                            MaxAge = MaxConfigAge,
                        },
                        cancellationToken
                    );
                    var (needs, neededBy) = select(map);
                    return new DependencyReport(
                        ToItems(cluster, needs),
                        ToItems(cluster, neededBy),
                        [.. map.Gaps.Describe(cluster)]
                    );
                },
                cancellationToken
            );
}
