using System.Runtime.CompilerServices;
using Jarvis.Proxmox;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Backups.Coverage;

/// <summary>A disk that backups leave out. A bind mount or device cannot be included.</summary>
internal sealed record ExcludedDisk(int Vmid, string Key, bool CanInclude);

/// <summary>The settings that explain a cluster's backups.</summary>
/// <param name="ExcludedDisks">The excluded disks of the guests in jobs, by VMID.</param>
/// <param name="UtcOffset">The offset of the nodes' time zone.</param>
/// <param name="Error">Why the disks could not be checked, or null.</param>
internal sealed record BackupConfig(ILookup<int, ExcludedDisk> ExcludedDisks, TimeSpan UtcOffset, string? Error)
{
    public static BackupConfig Empty { get; } =
        new(Array.Empty<ExcludedDisk>().ToLookup(disk => disk.Vmid), TimeSpan.Zero, null);
}

/// <summary>Reads the settings that the coverage report needs. The number of calls does not depend on the guests.</summary>
internal sealed class BackupConfigReader(LookupService lookupService)
{
    private const int MaxJobs = 50;
    private const long MaxUtcOffsetMinutes = 14 * 60;
    private static readonly TimeSpan CacheDuration = TimeSpan.FromMinutes(5);
    private readonly ConditionalWeakTable<LiveCluster, Dictionary<string, BackupLocation>> _lastLocations = [];

    /// <summary>
    /// Returns the locations of the cluster's PBS storages by storage name. While they cannot be read, returns the last
    /// known ones, because an outage does not stop a cluster from sharing a namespace with another.
    /// </summary>
    public async Task<IReadOnlyDictionary<string, BackupLocation>> GetLocationsAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        using var unscoped = AmbientScope.Enter(null);
        var view = cluster.Current.View;
        if (!view.Storages.Any(storage => storage.Type == "pbs"))
        {
            return new Dictionary<string, BackupLocation>();
        }

        if (view.Header.UnreachableSince is null)
        {
            var result = await lookupService.QueryAsync(
                cluster,
                "backup locations",
                CacheDuration,
                1,
                ReadLocationsAsync,
                cancellationToken
            );
            if (result.Value is { } locations)
            {
                _lastLocations.AddOrUpdate(cluster, locations);
            }
        }

        return _lastLocations.GetOrCreateValue(cluster);
    }

    public async Task<BackupConfig> GetAsync(
        LiveCluster cluster,
        IReadOnlyList<ScheduledBackup> jobs,
        CancellationToken cancellationToken
    )
    {
        using var unscoped = AmbientScope.Enter(null);
        var node = cluster.Current.View.Nodes.FirstOrDefault(n => n is { Status: NodeStatus.Online, Missing: false });
        var ids = jobs.Where(job => job.WillRun).Select(job => job.Id).Take(MaxJobs).ToList();
        var result = await lookupService.QueryAsync(
            cluster,
            $"backup settings {string.Join(' ', ids)}",
            CacheDuration,
            ids.Count + 1,
            client => ReadAsync(client, node?.Name, ids),
            cancellationToken
        );
        return result.Value ?? BackupConfig.Empty with { Error = result.Error!.Detail };
    }

    private static async Task<Dictionary<string, BackupLocation>> ReadLocationsAsync(ProxmoxClient client)
    {
        Dictionary<string, BackupLocation> locations = [];
        foreach (var storage in await client.GetStorageConfigAsync(CancellationToken.None))
        {
            if (BackupLocation.FromStorage(storage) is { } location)
            {
                locations[storage.Storage] = location;
            }
        }

        return locations;
    }

    private static async Task<BackupConfig> ReadAsync(ProxmoxClient client, string? node, List<string> jobIds)
    {
        HashSet<ExcludedDisk> disks = [];
        var offset = TimeSpan.Zero;
        string? error = null;
        try
        {
            foreach (var id in jobIds)
            {
                var content = await client.GetBackupJobContentAsync(id, CancellationToken.None);
                disks.UnionWith(
                    from guest in content.Children ?? []
                    from volume in guest.Children ?? []
                    // Proxmox also leaves out an EFI disk that the VM does not use, which is no loss.
                    where volume is { Included: false, Reason: "backup=no" or "disabled" or "not a volume" }
                    select new ExcludedDisk(guest.Id, volume.Id.Split(':')[^1], volume.Reason != "not a volume")
                );
            }

            if (node is not null)
            {
                var clock = await client.GetNodeTimeAsync(node, CancellationToken.None);
                var minutes = ((clock.LocalTime ?? clock.Time) - clock.Time) / 60;
                offset = TimeSpan.FromMinutes(Math.Clamp(minutes, -MaxUtcOffsetMinutes, MaxUtcOffsetMinutes));
            }
        }
        catch (ProxmoxException failure)
        {
            // Returned instead of thrown, so that the failure is cached and a slow node does not delay every request.
            error = failure.Message;
        }

        return new(disks.ToLookup(disk => disk.Vmid), offset, error);
    }
}
