using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Notices that a copy of disks is about to fill an LVM-thin pool, which would damage the file systems of all guests on
/// it. A plan cannot refuse such a copy, because Proxmox does not report how much of a VM's disk holds data.
/// </summary>
internal sealed class ThinPoolGuard(ProxmoxClient client, IReadOnlyList<StorageView> pools, TimeProvider time)
{
    /// <summary>The share of a pool that stays free for the running guests.</summary>
    [Limit("Free space of a thin pool below which Jarvis stops a copy to it")]
    private const double Reserve = 0.01;

    /// <summary>One interval passes until the next reading, and Proxmox needs time to stop the task.</summary>
    private const int IntervalsAhead = 3;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);
    private static readonly string[] CopyTaskTypes =
    [
        "qmclone",
        "vzclone",
        "qmrestore",
        "vzrestore",
        "qmmove",
        "move_volume",
        "qmigrate",
        "vzmigrate",
    ];

    private readonly Dictionary<string, long> _lastUsed = [];

    /// <summary>Guards the thin pools of whose free space the plan has warned. Other tasks cause no calls.</summary>
    public static ThinPoolGuard Create(
        LiveCluster cluster,
        ProxmoxClient client,
        Plan? plan,
        Upid task,
        TimeProvider time
    )
    {
        var warnings = CopyTaskTypes.Contains(task.Type) ? plan?.WarningDetails : null;
        var pools =
            from warning in warnings ?? []
            where warning.Storage is not null && warning.Severity is not WarningSeverity.Note
            let storage = cluster.Current.Storage(warning.Storage!)
            where storage is { Type: "lvmthin", Node: not null }
            select storage;
        return new(client, [.. pools.DistinctBy(pool => pool.Id)], time);
    }

    /// <summary>Returns why the task must be stopped, or null once it has ended or if there is no pool to guard.</summary>
    public async Task<string?> WatchAsync(Task task, CancellationToken cancellationToken)
    {
        while (pools.Count > 0 && !task.IsCompleted && !cancellationToken.IsCancellationRequested)
        {
            foreach (var pool in pools)
            {
                if (await FindShortageAsync(pool, cancellationToken) is { } shortage)
                {
                    return task.IsCompleted ? null : shortage;
                }
            }

            await Task.WhenAny(task, Task.Delay(Interval, time, cancellationToken));
        }

        return null;
    }

    private async Task<string?> FindShortageAsync(StorageView pool, CancellationToken cancellationToken)
    {
        LiveStorageStatus status;
        try
        {
            status = await client.GetStorageNowAsync(pool.Node!, pool.Name, cancellationToken);
        }
        catch (Exception e) when (e is ProxmoxException or OperationCanceledException)
        {
            // The growth since an older reading would overstate the rate.
            _lastUsed.Remove(pool.Id);
            return null;
        }

        if (status is not { Total: > 0 and var total, Used: { } used })
        {
            _lastUsed.Remove(pool.Id);
            return null;
        }

        var growth = used - _lastUsed.GetValueOrDefault(pool.Id, used);
        _lastUsed[pool.Id] = used;
        var free = Math.Max(0, total - used);
        return free < Math.Max(Reserve * total, IntervalsAhead * growth)
            ? $"Jarvis stopped the task, because {pool.Id} had only {Sizes.FormatGib(free)} left, and a full thin pool "
                + "damages the guests on it. Free up space, or choose another storage."
            : null;
    }
}
