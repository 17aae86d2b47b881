using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.FormOptions;

/// <summary>Collects the choices for a guest on a node. A list that fails or hangs does not hold up the others.</summary>
internal sealed class ProvisioningChoicesReader(ClusterReaders readers, TimeProvider time)
{
    [Limit("Templates or images that a dialog lists per storage and type")]
    private const int MaxFilesPerListing = 1_000;
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(2);

    [Limit("Time for a dialog to list a storage's templates or images")]
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(8);
    private static readonly string[] MediaTypes = ["vztmpl", "iso", "import"];

    public async Task<ProvisioningChoices> ReadAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        var view = cluster.Current.View;
        var storages = view
            .Storages.Where(s => !s.Missing && s.StatusOn(node) is not null)
            .OrderBy(s => s.Shared)
            .ThenBy(s => s.Name, StringComparer.Ordinal)
            .Select(s => ToOption(s, node))
            .ToList();
        var nextIdRead = WithTimeoutAsync(
            readers
                .For(cluster, CallerScope.Current)
                .ReadAsync(
                    CacheDuration,
                    async client => new StrongBox<int>(await GuestIds.SuggestAsync(cluster, client, cancellationToken)),
                    cancellationToken
                ),
            cancellationToken
        );
        var bridgesRead = WithTimeoutAsync(
            readers
                .For(cluster, CallerScope.Current)
                .ReadAsync(CacheDuration, client => client.GetBridgesAsync(node, cancellationToken), cancellationToken),
            cancellationToken
        );
        var listings = await Task.WhenAll(
            storages.SelectMany(storage =>
                MediaTypes
                    .Where(content => storage.Content.Contains(content, StringComparer.Ordinal))
                    .Select(content => ListAsync(cluster, node, storage, content, cancellationToken))
            )
        );
        var nextId = await nextIdRead;
        var bridges = await bridgesRead;
        IEnumerable<(string Source, string? Reason)> problems =
        [
            ("nextVmid", nextId.Error?.Detail),
            ("bridges", bridges.Error?.Detail),
            .. listings.Select(l => ($"storage {l.Storage}", l.Problem)),
        ];
        var isos = GetMedia(listings, "iso");
        return new(
            nextId.Value?.Value,
            storages,
            [
                .. (bridges.Value ?? [])
                    .Select(b => new BridgeOption(b.Iface, b.Type == "vnet", b.Cidr, b.Comments?.Trim()))
                    .OrderBy(b => b.Vnet)
                    .ThenBy(b => b.Name, StringComparer.Ordinal),
            ],
            GetMedia(listings, "vztmpl"),
            isos.ConvertAll(iso => iso with { OsType = OperatingSystemCatalog.Suggest(iso.Name)?.Type }),
            [.. GetMedia(listings, "import").Where(m => ImageFiles.IsDiskImage(m.Name))],
            [
                .. view
                    .Guests.Where(g => g is { Template: true, Missing: false, Type: GuestType.Vm })
                    .Select(g => new VmTemplateOption(g.Vmid, g.Name, g.Node)),
            ],
            [
                .. problems
                    .Where(p => p.Reason is not null)
                    .Select(p => new UnreadOption(p.Source, p.Reason!))
                    .DistinctBy(u => u.Source),
            ]
        )
        {
            OperatingSystems = [.. OperatingSystemCatalog.All.Select(ToOption)],
            DriverIsos = DriverCdFinder.Sort(isos.Select(iso => iso.Volume)),
        };
    }

    private async Task<Listing> ListAsync(
        LiveCluster cluster,
        string node,
        StorageOption storage,
        string content,
        CancellationToken cancellationToken
    )
    {
        if (!storage.Available)
        {
            return new(storage.Name, content, [], $"The storage is not available on {node}.");
        }

        // Listing by content type skips the backups and disks, which can take minutes to list.
        var result = await WithTimeoutAsync(
            readers
                .For(cluster, CallerScope.Current)
                .ReadAsync(
                    CacheDuration,
                    client => client.GetStorageContentNowAsync(node, storage.Name, content, cancellationToken),
                    cancellationToken
                ),
            cancellationToken
        );
        var volumes = result.Value ?? [];
        return new(
            storage.Name,
            content,
            [.. volumes.OrderByDescending(v => v.CTime).Take(MaxFilesPerListing)],
            volumes.Count > MaxFilesPerListing
                ? $"Only the newest {PlanText.FormatNumber(MaxFilesPerListing)} files are listed."
                : result.Error?.Detail
        );
    }

    private async Task<Result<T, ApiError>> WithTimeoutAsync<T>(
        Task<Result<T, ApiError>> read,
        CancellationToken cancellationToken
    )
        where T : class
    {
        try
        {
            return await read.WaitAsync(ReadTimeout, time, cancellationToken);
        }
        catch (TimeoutException)
        {
            return ApiError.Unavailable("PROXMOX_FAILED", "Proxmox did not respond in time.");
        }
    }

    public static StorageOption ToOption(StorageView storage, string node) =>
        new(
            storage.Name,
            storage.Type,
            storage.Shared,
            storage.StatusOn(node) is StorageStatus.Available,
            storage.Content,
            storage.Free,
            storage.Total
        );

    private static OperatingSystemOption ToOption(OperatingSystemProfile system) =>
        new(
            system.Type,
            system.Name,
            system.MemoryMib,
            system.DiskGib,
            system.SupportsDriverCd,
            system.HasDriverCdByDefault
        );

    private static List<MediaOption> GetMedia(Listing[] listings, string content) =>
        [
            .. listings
                .Where(l => l.Content == content)
                .SelectMany(l => l.Volumes, (listing, volume) => (listing.Storage, Volume: volume))
                .OrderByDescending(f => f.Volume.CTime)
                .Select(f => new MediaOption(f.Volume.VolId, f.Storage, f.Volume.VolId.Split('/')[^1], f.Volume.Size)),
        ];

    private sealed record Listing(
        string Storage,
        string Content,
        IReadOnlyList<StorageVolume> Volumes,
        string? Problem
    );
}
