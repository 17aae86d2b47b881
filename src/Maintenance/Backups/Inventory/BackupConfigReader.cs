using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>A disk that backups leave out. A bind mount or device cannot be included.</summary>
internal sealed record ExcludedDisk(int Vmid, string Key, bool CanInclude)
{
    /// <summary>Whether all other disks of the guest are left out too.</summary>
    public bool LeavesNoDisk { get; init; }

    /// <summary>Whether only root@pam may include the disk.</summary>
    public bool NeedsRoot { get; init; }
}

/// <summary>The settings that explain a cluster's backups.</summary>
/// <param name="ExcludedDisks">The excluded disks of the guests in jobs, by VMID.</param>
/// <param name="UtcOffset">The offset of the nodes' time zone.</param>
/// <param name="Error">Why the disks could not be checked, or null.</param>
internal sealed record BackupConfig(ILookup<int, ExcludedDisk> ExcludedDisks, TimeSpan UtcOffset, string? Error)
{
    public static BackupConfig Empty { get; } =
        new(Array.Empty<ExcludedDisk>().ToLookup(disk => disk.Vmid), TimeSpan.Zero, null);
}

/// <summary>Reads the settings that affect backups. The number of calls does not depend on the guests.</summary>
internal sealed class BackupConfigReader(ClusterReaders readers)
{
    [Limit("Enabled backup jobs that are checked for excluded disks")]
    private const int MaxJobs = 50;
    private const long MaxUtcOffsetMinutes = 14 * 60;
    private readonly ConditionalWeakTable<LiveCluster, Dictionary<string, StorageConfig>> _lastStorages = [];

    /// <summary>Returns the storages' settings as they were last read, by name. Makes no call.</summary>
    public IReadOnlyDictionary<string, StorageConfig> GetLastStorages(LiveCluster cluster) =>
        _lastStorages.GetOrCreateValue(cluster);

    /// <summary>
    /// Returns the storages' settings by name. While they cannot be read, returns the last known ones, because an
    /// outage does not stop a cluster from sharing a namespace with another.
    /// </summary>
    public async Task<IReadOnlyDictionary<string, StorageConfig>> GetStoragesAsync(
        LiveCluster cluster,
        TimeSpan maxAge,
        CancellationToken cancellationToken
    )
    {
        if (cluster.Current.View.Header.UnreachableSince is null)
        {
            var result = await readers
                .For(cluster, CallerScope.Jarvis)
                .ReadInBackgroundAsync(
                    maxAge,
                    client => client.GetStorageConfigNowAsync(cancellationToken),
                    cancellationToken
                );
            if (result.Value is { } storages)
            {
                _lastStorages.AddOrUpdate(cluster, storages.DistinctBy(s => s.Storage).ToDictionary(s => s.Storage));
            }
        }

        return GetLastStorages(cluster);
    }

    public async Task<BackupConfig> GetAsync(
        LiveCluster cluster,
        IReadOnlyList<ScheduledBackup> jobs,
        CancellationToken cancellationToken
    )
    {
        HashSet<ExcludedDisk> disks = [];
        string? error = null;
        foreach (var job in jobs.Where(job => job.WillRun).Take(MaxJobs))
        {
            // A slow node must not delay every request.
            var result = await readers
                .For(cluster, CallerScope.Jarvis)
                .ReusingFailures()
                .ReadInBackgroundAsync(
                    BackupStatusReader.CacheDuration,
                    client => ReadExcludedDisksAsync(client, job.Id, cancellationToken),
                    cancellationToken
                );
            disks.UnionWith(result.Value ?? []);
            error = result.Error?.Detail;
            if (error is not null)
            {
                break;
            }
        }

        return new(disks.ToLookup(disk => disk.Vmid), await GetUtcOffsetAsync(cluster, cancellationToken), error);
    }

    private static async Task<IReadOnlyList<ExcludedDisk>> ReadExcludedDisksAsync(
        ProxmoxClient client,
        string jobId,
        CancellationToken cancellationToken
    )
    {
        var content = await client.GetBackupJobContentAsync(jobId, cancellationToken);
        return
        [
            .. from guest in content.Children ?? []
            let volumes = guest.Children ?? []
            let hasData = volumes.Any(volume => volume.Included is true && !IsFirmwareState(volume.Id))
            from volume in volumes
            // Proxmox also leaves out an EFI disk that the VM does not use, which is no loss.
            where volume is { Included: false, Reason: "backup=no" or "disabled" or "not a volume" }
            select new ExcludedDisk(guest.Id, volume.Id.Split(':')[^1], volume.Reason != "not a volume")
            {
                LeavesNoDisk = !hasData,
                NeedsRoot = RootOnly.PreventsDriveChange(volume.Name ?? ""),
            },
        ];
    }

    private static bool IsFirmwareState(string volumeId) => volumeId.Split(':')[^1] is "efidisk0" or "tpmstate0";

    private async Task<TimeSpan> GetUtcOffsetAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var node = cluster.Current.View.Nodes.FirstOrDefault(n => n is { Status: NodeStatus.Online, Missing: false });
        if (node is null)
        {
            return TimeSpan.Zero;
        }

        var result = await readers
            .For(cluster, CallerScope.Jarvis)
            .ReadInBackgroundAsync(
                BackupStatusReader.CacheDuration,
                client => client.GetNodeTimeAsync(node.Name, cancellationToken),
                cancellationToken
            );
        var minutes = result.Value is { } clock ? ((clock.LocalTime ?? clock.Time) - clock.Time) / 60 : 0;
        return TimeSpan.FromMinutes(Math.Clamp(minutes, -MaxUtcOffsetMinutes, MaxUtcOffsetMinutes));
    }
}
