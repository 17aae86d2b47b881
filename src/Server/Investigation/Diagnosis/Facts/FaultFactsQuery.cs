using System.Collections.Concurrent;
using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Server.Clusters;
using Jarvis.Server.Clusters.History;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.Queries.Hardware;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Detection;
using NodeStatus = Jarvis.Server.Clusters.State.NodeStatus;
using NodeTime = Jarvis.Proxmox.Wire.NodeTime;
using StorageStatus = Jarvis.Server.Clusters.State.StorageStatus;

namespace Jarvis.Server.Investigation.Diagnosis.Facts;

/// <summary>
/// Reads the facts for one diagnosis. A source that fails or times out is recorded in
/// <see cref="FaultFacts.Sources"/>, and the other sources are still read.
/// </summary>
internal sealed class FaultFactsQuery(
    LiveCluster cluster,
    LookupService lookups,
    GuestStopAnalyzer stopAnalyzer,
    MetricHistory history,
    GuestFactsCache guestFacts,
    TimeProvider time
)
{
    public static readonly TimeSpan TaskHistory = TimeSpan.FromDays(7);

    private const int MaxNodes = 16;
    private const int MaxGuestsWithHistory = 200;
    private const int MaxTasks = 200;
    private const int MaxLogs = 5;
    private const int MaxLogLines = 5_000;
    private const int MaxJournalLines = 10_000;
    private static readonly TimeSpan SourceTimeout = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan AveragingPeriod = TimeSpan.FromMinutes(5);

    private readonly ClusterSnapshot _snapshot = cluster.Current;
    private readonly ConcurrentQueue<FactSource> _sources = new();

    /// <summary>Reads the cluster's state, and the tasks of one node or, if null, of all nodes.</summary>
    public async Task<FaultFacts> ReadTasksAsync(
        string? node,
        int? vmid,
        DateTimeOffset until,
        CancellationToken cancellationToken
    )
    {
        _sources.Enqueue(new("state of nodes, guests and storages", _snapshot.View.Header.Error));
        var lists = await Task.WhenAll(
            GetOnlineNodes(node)
                .SelectMany(name =>
                    new[]
                    {
                        ReadTaskListAsync(name, until, errorsOnly: false, cancellationToken),
                        ReadTaskListAsync(name, until, errorsOnly: true, cancellationToken),
                    }
                )
        );
        // The snapshot adds the running tasks of other nodes, such as an incoming migration.
        var tasks = lists
            .SelectMany(list => list ?? [])
            .Concat(_snapshot.View.Tasks.Select(ToFacts))
            .DistinctBy(task => task.Upid)
            .Where(task => cluster.CanSeeTask(task.Upid!))
            .OrderByDescending(task => task.StartedAt)
            .ToList();
        var withLogs = await Task.WhenAll(
            tasks
                .Where(task => task.StartedAt <= until && NeedsLog(task, node, vmid))
                .Take(MaxLogs)
                .Select(task => ReadLogAsync(task, cancellationToken))
        );
        return new()
        {
            Nodes = [.. _snapshot.View.Nodes.Where(n => !n.Missing).Select(ToFacts)],
            Guests = guestFacts.Get(_snapshot.View.Guests),
            Tasks = [.. withLogs.Concat(tasks).DistinctBy(task => task.Upid)],
            HasAllTasks = lists.Length > 0 && lists.All(list => list is not null) && cluster.CanSeeAll(),
        };
    }

    /// <summary>Adds the storages, the journals, and the hardware and load of the fault's node.</summary>
    public async Task<FaultFacts> ReadDetailsAsync(
        FaultFacts facts,
        FaultFocus focus,
        CancellationToken cancellationToken
    )
    {
        var storages = ReadStoragesAsync(focus.Node, cancellationToken);
        var nodes = Task.WhenAll(facts.Nodes.Select(node => ReadNodeAsync(node, focus, cancellationToken)));
        var guests = await ReadGuestsAsync(facts.Guests, focus, cancellationToken);
        return facts with
        {
            Nodes = await nodes,
            Guests = guests,
            Storages = await storages,
            Sources = [.. _sources.Distinct().OrderBy(source => source.Name, StringComparer.Ordinal)],
        };
    }

    /// <summary>Returns a node's UTC offset at the time of a fault, which daylight saving time may since have changed.</summary>
    internal static TimeSpan GetUtcOffset(NodeTime? clock, DateTimeOffset at)
    {
        if (clock?.TimeZone is { } name && TimeZoneInfo.TryFindSystemTimeZoneById(name, out var zone))
        {
            return zone.GetUtcOffset(at);
        }

        var minutes = clock is { LocalTime: { } local } ? (local - clock.Time) / 60 : 0;
        return TimeSpan.FromMinutes(Math.Clamp(minutes, -14 * 60, 14 * 60));
    }

    private static bool NeedsLog(TaskFacts task, string? node, int? vmid)
    {
        if (task is { Type: "vzdump", Vmid: null })
        {
            return (task.HasFailed || task.IsRunning) && (node is null || task.Node == node);
        }

        return task.HasFailed
            && (vmid is null ? task.Type is "vzdump" && (node is null || task.Node == node) : task.Vmid == vmid);
    }

    private IEnumerable<string> GetOnlineNodes(string? only) =>
        _snapshot
            .View.Nodes.Where(n => n.Status is NodeStatus.Online && (only is null || n.Name == only))
            .Select(n => n.Name)
            .Take(MaxNodes);

    private async Task<IEnumerable<TaskFacts>?> ReadTaskListAsync(
        string node,
        DateTimeOffset until,
        bool errorsOnly,
        CancellationToken cancellationToken
    )
    {
        var filter = new TaskFilter
        {
            Limit = MaxTasks,
            ErrorsOnly = errorsOnly,
            IncludeRunning = !errorsOnly,
            Since = errorsOnly ? until - TaskHistory : null,
        };
        var tasks = await QueryAsync(
            $"tasks of {node}",
            $"{errorsOnly} {filter.Since:O}",
            client => client.GetNodeTasksAsync(node, filter, CancellationToken.None),
            cancellationToken
        );
        return tasks?.Select(task => new TaskFacts(
            task.Type ?? "",
            task.Node ?? node,
            ParseVmid(task.Id),
            task.User ?? "",
            ToTime(task.StartTime) ?? until
        )
        {
            Upid = task.Upid,
            EndedAt = task.IsRunning ? null : ToTime(task.EndTime),
            Status = task.IsRunning ? null : task.Status,
        });
    }

    private async Task<TaskFacts> ReadLogAsync(TaskFacts task, CancellationToken cancellationToken)
    {
        if (!Upid.TryParse(task.Upid!, out var upid))
        {
            return task;
        }

        var lines = await QueryAsync(
            $"task logs of {task.Node}",
            task.Upid!,
            client => client.GetTaskLogTailAsync(upid, MaxLogLines, CancellationToken.None),
            cancellationToken
        );
        var texts = (lines ?? []).Select(line => line.T ?? "");
        return task with { Log = [.. texts.Select(text => text[..Math.Min(text.Length, JournalEntry.MaxLineLength)])] };
    }

    private async Task<IReadOnlyList<StorageFacts>> ReadStoragesAsync(string? node, CancellationToken cancellationToken)
    {
        var configs = await QueryAsync(
            "storage configuration",
            "",
            client => client.GetStorageConfigAsync(CancellationToken.None),
            cancellationToken
        );
        return
        [
            .. from storage in _snapshot.View.Storages
            let status = storage.Node is null && node is not null ? storage.StatusOn(node) : storage.Status
            where !storage.Missing && status is not null
            let config = configs?.FirstOrDefault(c => c.Storage == storage.Name)
            select new StorageFacts
            {
                Name = storage.Name,
                Node = storage.Node,
                Type = storage.Type,
                Content = storage.Content,
                Pool = config?.ThinPool is { } pool ? $"{config.VgName}/{pool}" : config?.Pool,
                Server = config?.Server,
                Path = config?.Path,
                UsedPercent = ToPercent(storage.Used, storage.Total),
                Available = status is StorageStatus.Unknown ? null : status is StorageStatus.Available,
            },
        ];
    }

    private async Task<NodeFacts> ReadNodeAsync(NodeFacts node, FaultFocus focus, CancellationToken cancellationToken)
    {
        var isFocus = node.Name == focus.Node;
        if (!isFocus && !(focus.NeedsAllJournals && GetOnlineNodes(null).Contains(node.Name)))
        {
            return node;
        }

        if (!node.Online || !cluster.CanSeeAll())
        {
            var reason = node.Online ? "They are outside your scope." : "The node is offline.";
            _sources.Enqueue(new($"journal and disks of {node.Name}", reason));
            return node;
        }

        var journal = ReadJournalAsync(node.Name, focus, cancellationToken);
        if (isFocus)
        {
            var load = ReadPastLoadAsync(node, focus.At, cancellationToken);
            var disks = QueryAsync(
                $"disk health of {node.Name}",
                "",
                client => client.GetDisksAsync(node.Name, withSmart: true, CancellationToken.None),
                cancellationToken
            );
            var zfsPools = QueryAsync(
                $"ZFS pools of {node.Name}",
                "",
                client => ZfsHealth.ListPoolsAsync(client, node.Name, CancellationToken.None),
                cancellationToken
            );
            var thinPools = await QueryAsync(
                $"thin pools of {node.Name}",
                "",
                client => client.GetThinPoolsAsync(node.Name, CancellationToken.None),
                cancellationToken
            );
            node = await load with
            {
                Disks = [.. (await disks ?? []).Select(disk => new DiskFacts(disk.DevPath, disk.Health))],
                ZfsPools = [.. (await zfsPools ?? []).Select(pool => new ZfsPoolFacts(pool.Name, pool.Health))],
                ThinPools =
                [
                    .. (thinPools ?? []).Select(pool => new ThinPoolFacts(
                        $"{pool.Vg}/{pool.Lv}",
                        ToPercent(pool.Used, pool.Size),
                        ToPercent(pool.MetadataUsed, pool.MetadataSize)
                    )),
                ],
            };
        }

        return node with
        {
            Journal = await journal,
        };
    }

    private async Task<IReadOnlyList<JournalEntry>> ReadJournalAsync(
        string node,
        FaultFocus focus,
        CancellationToken cancellationToken
    )
    {
        var nodeTime = QueryAsync(
            $"time zone of {node}",
            "",
            client => client.GetNodeTimeAsync(node, CancellationToken.None),
            cancellationToken
        );
        var lines = await QueryAsync<IReadOnlyList<string>>(
            $"journal of {node}",
            $"{focus.From:O} {focus.Until:O}",
            async client =>
                [
                    .. (
                        await client.GetJournalBetweenAsync(node, focus.From, focus.Until, CancellationToken.None)
                    ).TakeLast(MaxJournalLines),
                ],
            cancellationToken
        );
        lines ??= await ReadAsync(
            $"latest journal lines of {node}",
            async token =>
                (await stopAnalyzer.ReadJournalAsync(cluster, node, token), "Neither the API nor SSH returned them."),
            cancellationToken
        );
        var offset = GetUtcOffset(await nodeTime, focus.At);
        return JournalEntry.Parse(node, lines ?? [], focus.At.ToOffset(offset));
    }

    /// <summary>Replaces the present load with the load at the time of an earlier fault.</summary>
    private async Task<NodeFacts> ReadPastLoadAsync(
        NodeFacts node,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        var age = time.GetUtcNow() - at;
        if (age <= AveragingPeriod)
        {
            return node;
        }

        var span = age.TotalHours switch
        {
            < 1 => RrdSpan.Hour,
            < 24 => RrdSpan.Day,
            _ => RrdSpan.Week,
        };
        var points = await QueryAsync(
            $"load history of {node.Name}",
            $"{span}",
            client => client.GetNodeRrdAsync(node.Name, span, RrdFold.Average, CancellationToken.None),
            cancellationToken
        );
        var point = points?.FirstOrDefault(p => p.Time >= at.ToUnixTimeSeconds());
        return node with
        {
            CpuPercent = point?.Cpu * 100,
            IoWaitPercent = point?.IoWait * 100,
            MemoryPercent = ToPercent(point?.MemUsed, point?.MemTotal),
        };
    }

    private async Task<IReadOnlyList<GuestFacts>> ReadGuestsAsync(
        IReadOnlyList<GuestFacts> guests,
        FaultFocus focus,
        CancellationToken cancellationToken
    )
    {
        var isPast = time.GetUtcNow() - focus.At > AveragingPeriod;
        if (!isPast && focus.Vmid is null)
        {
            return guests;
        }

        var historyReads = 0;
        var result = new List<GuestFacts>(guests.Count);
        foreach (var listed in guests)
        {
            var guest = listed.Vmid == focus.Vmid ? await ReadConfigAsync(listed, cancellationToken) : listed;
            if (isPast)
            {
                guest =
                    guest.Node == focus.Node && historyReads++ < MaxGuestsWithHistory
                        ? await ReadPastLoadAsync(guest, focus.At, cancellationToken)
                        : guest with
                        {
                            CpuPercent = null,
                            DiskMbps = null,
                        };
            }

            result.Add(guest);
        }

        return result;
    }

    private async Task<GuestFacts> ReadConfigAsync(GuestFacts guest, CancellationToken cancellationToken)
    {
        var type = LookupService.GetApiGuestType(_snapshot.Guest(guest.Vmid)!);
        var config = await QueryAsync(
            $"configuration of {guest}",
            "",
            client => client.GetGuestConfigAsync(guest.Node, type, guest.Vmid, CancellationToken.None),
            cancellationToken
        );
        if (config is null)
        {
            return guest;
        }

        var storages = GuestVolume.From(config).Where(v => v.IsDisk).Select(v => v.Storage).OfType<string>();
        return guest with { Lock = config.Lock, Storages = [.. storages.Distinct()] };
    }

    private async Task<GuestFacts> ReadPastLoadAsync(
        GuestFacts guest,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        const string source = "load history of the guests";
        try
        {
            var series = await history.ReadAsync(
                cluster.Key,
                ResourceRef.Guest(guest.Vmid),
                [Metric.Cpu, Metric.DiskRead, Metric.DiskWrite],
                at - AveragingPeriod,
                at,
                30,
                cancellationToken
            );
            _sources.Enqueue(new(source));
            return guest with
            {
                CpuPercent = Average(Metric.Cpu) * 100,
                DiskMbps = (Average(Metric.DiskRead) + Average(Metric.DiskWrite)) / 1e6,
            };

            double? Average(Metric metric) => series.Values.GetValueOrDefault(metric)?.Average();
        }
        catch (HistoryUnavailableException e)
        {
            _sources.Enqueue(new(source, e.Message));
            return guest with { CpuPercent = null, DiskMbps = null };
        }
    }

    private Task<T?> QueryAsync<T>(
        string source,
        string variant,
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class =>
        ReadAsync(
            source,
            async token =>
            {
                var result = await lookups.QueryAsync(
                    cluster,
                    $"fault facts: {source} {variant}",
                    CacheDuration,
                    1,
                    query,
                    token
                );
                return (result.Value, result.Error?.Detail ?? "Proxmox returned no data.");
            },
            cancellationToken
        );

    private async Task<T?> ReadAsync<T>(
        string source,
        Func<CancellationToken, Task<(T? Value, string ErrorIfNull)>> read,
        CancellationToken cancellationToken
    )
        where T : class
    {
        using var timeout = new CancellationTokenSource(SourceTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            var (value, error) = await read(linked.Token);
            _sources.Enqueue(new(source, value is null ? error : null));
            return value;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            _sources.Enqueue(new(source, "The request timed out."));
            return null;
        }
    }

    private static NodeFacts ToFacts(NodeView node) =>
        new()
        {
            Name = node.Name,
            Online = node.Status is not NodeStatus.Offline,
            Cores = node.MaxCpu,
            CpuPercent = node.Cpu * 100,
            IoWaitPercent = node.IoWait * 100,
            MemoryPercent = ToPercent(node.MemoryWithoutArc(), node.MaxMemory),
            RootPercent = ToPercent(node.RootUsed, node.RootTotal),
        };

    private static TaskFacts ToFacts(TaskView task) =>
        new(task.Type, task.Node, ParseVmid(task.Target), task.User, task.StartedAt)
        {
            Upid = task.Upid,
            EndedAt = task.EndedAt,
            Status = task.ExitStatus,
        };

    private static DateTimeOffset? ToTime(long? seconds) =>
        seconds is > 0 and <= TimestampLimits.MaxUnixSeconds ? DateTimeOffset.FromUnixTimeSeconds(seconds.Value) : null;

    private static int? ParseVmid(string? id) =>
        int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid) ? vmid : null;

    private static double? ToPercent(double? used, double? total) => total > 0 ? 100 * used / total : null;
}

/// <summary>Where and when a fault happened. <c>From</c> and <c>Until</c> limit the journals.</summary>
internal sealed record FaultFocus(string? Node, int? Vmid, DateTimeOffset At, DateTimeOffset From, DateTimeOffset Until)
{
    /// <summary>The HA manager, which logs fencing, can run on any node.</summary>
    public bool NeedsAllJournals { get; init; }
}
