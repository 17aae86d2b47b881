using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>Lists backup jobs, and keeps the caches that depend on them current when a tool changes one.</summary>
internal sealed class BackupJobService(ClusterReaders readers, BackupStatusReader statusReader) : IDisposable
{
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(5);

    // Proxmox has no digest for jobs, so two edits of one guest list would overwrite each other.
    private readonly SemaphoreSlim _editLock = new(1, 1);

    public async Task<BackupJobList> ListAsync(IReadOnlyList<LiveCluster> clusters, CancellationToken cancellationToken)
    {
        var results = await Task.WhenAll(
            clusters.Select(cluster =>
                readers
                    .For(cluster, CallerScope.Current)
                    .ReadAsync(
                        CacheDuration,
                        client => client.GetBackupJobsNowAsync(cancellationToken),
                        cancellationToken
                    )
            )
        );
        List<BackupJobView> items = [];
        List<UnavailableBackupSource> unavailable = [];
        foreach (var (cluster, result) in clusters.Zip(results))
        {
            if (result.Value is { } jobs)
            {
                items.AddRange(jobs.Select(job => CreateView(cluster.Current.View, job)));
            }
            else
            {
                unavailable.Add(new(cluster.Key, null, result.Error!.Detail));
            }
        }

        return new(items, unavailable);
    }

    /// <summary>Runs one edit at a time.</summary>
    public async Task<T> EditAsync<T>(Func<Task<T>> edit, CancellationToken cancellationToken)
    {
        await _editLock.WaitAsync(cancellationToken);
        try
        {
            return await edit();
        }
        finally
        {
            _editLock.Release();
        }
    }

    public void Invalidate(LiveCluster cluster) => statusReader.Invalidate(cluster);

    public void Dispose() => _editLock.Dispose();

    private static BackupJobView CreateView(ClusterView view, BackupJob job)
    {
        var settings = BackupJobSettings.FromJob(job);
        return new()
        {
            Cluster = view.Key,
            Id = job.Id,
            Name = settings.Name,
            Enabled = settings.Enabled,
            Schedule = settings["schedule"] ?? "",
            NextRunAt =
                settings.Enabled && job.NextRun is > 0 and <= TimestampLimits.MaxUnixSeconds
                    ? DateTimeOffset.FromUnixTimeSeconds(job.NextRun.Value)
                    : null,
            Storage = settings["storage"],
            Mode = settings.Mode,
            OnlyRootCanRun = RootOnly.PreventsJobRun(job),
            OnlyRootCanEdit = RootOnly.PreventsJobChange(job.DumpDir),
            Node = settings["node"],
            All = settings.All,
            Pool = settings["pool"],
            Guests = settings.Guests,
            Exclude = settings.Exclude,
            GuestCount = settings.SelectGuests(view).Count,
            Retention = settings["prune-backups"],
            Comment = settings["comment"],
        };
    }
}
