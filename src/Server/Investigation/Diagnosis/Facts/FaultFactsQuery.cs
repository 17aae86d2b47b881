using Jarvis.Proxmox;
using Jarvis.Server.Clusters.History;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.Queries.Hardware;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Clusters.State;
using NodeStatus = Jarvis.Server.Clusters.State.NodeStatus;
using StorageStatus = Jarvis.Server.Clusters.State.StorageStatus;

namespace Jarvis.Server.Investigation.Diagnosis.Facts;

/// <summary>Reads the state of nodes, guests and storages for one diagnosis. A source that fails does not stop the others.</summary>
internal sealed class FaultFactsQuery(
    FactReader reader,
    JournalQuery journals,
    MetricHistory history,
    GuestFactsCache guestFacts,
    TimeProvider time
)
{
    private const int MaxGuestsWithHistory = 200;
    private static readonly TimeSpan AveragingPeriod = TimeSpan.FromMinutes(5);

    private readonly ClusterSnapshot _snapshot = reader.Snapshot;

    /// <summary>Returns the polled state, without a request.</summary>
    public FaultFacts ReadState()
    {
        reader.AddSource(new("state of nodes, guests and storages", _snapshot.View.Header.ErrorDescription));
        return new()
        {
            Quorate = _snapshot.View.Header.Quorate,
            Nodes = [.. _snapshot.View.Nodes.Where(n => !n.Missing).Select(ToFacts)],
            Guests = guestFacts.Get(_snapshot.View.Guests),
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
        return facts with { Nodes = await nodes, Guests = guests, Storages = await storages };
    }

    private IEnumerable<string> GetOnlineNodes() =>
        _snapshot
            .View.Nodes.Where(n => n.Status is NodeStatus.Online)
            .Select(n => n.Name)
            .Take(TaskFactsQuery.MaxNodes);

    /// <summary>A node that reports lists an inactive storage as unknown.</summary>
    private bool? IsAvailable(StorageStatus? status, string? node)
    {
        var isReported = status is not StorageStatus.Unknown || _snapshot.Node(node ?? "")?.Status is NodeStatus.Online;
        return isReported ? status is StorageStatus.Available : null;
    }

    private async Task<IReadOnlyList<StorageFacts>> ReadStoragesAsync(string? node, CancellationToken cancellationToken)
    {
        var configs = await reader.QueryAsync(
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
                Pool = config?.ThinPool is { } pool ? $"{config.VgName}/{pool}" : config?.Pool ?? config?.VgName,
                Server = config?.Server,
                Path = config?.Path,
                UsedPercent = ToPercent(storage.Used, storage.Total),
                Available = IsAvailable(status, storage.Node ?? node),
            },
        ];
    }

    private async Task<NodeFacts> ReadNodeAsync(NodeFacts node, FaultFocus focus, CancellationToken cancellationToken)
    {
        var isFocus = node.Name == focus.Node;
        if (!isFocus && !(focus.NeedsAllJournals && GetOnlineNodes().Contains(node.Name)))
        {
            return node;
        }

        if (!node.Online || !reader.Cluster.CanSeeAll())
        {
            var reason = node.Online ? "They are outside your scope." : "The node is offline.";
            reader.AddSource(new($"journal and disks of {node.Name}", reason));
            return node;
        }

        var request = new JournalRequest(node.Name, focus.At, focus.From, focus.Until)
        {
            IncludesHistory = isFocus && focus.NeedsHistory,
            BootedAt = isFocus ? node.BootedAt : null,
            Vmid = focus.Vmid,
        };
        var journal = journals.ReadAsync(request, cancellationToken);
        if (isFocus)
        {
            var load = ReadPastLoadAsync(node, focus.At, cancellationToken);
            var disks = reader.QueryAsync(
                $"disk health of {node.Name}",
                "",
                client => client.GetDisksAsync(node.Name, withSmart: true, CancellationToken.None),
                cancellationToken
            );
            var zfsPools = reader.QueryAsync(
                $"ZFS pools of {node.Name}",
                "",
                client => ZfsHealth.ListPoolsAsync(client, node.Name, CancellationToken.None),
                cancellationToken
            );
            var thinPools = await reader.QueryAsync(
                $"thin pools of {node.Name}",
                "",
                client => client.GetThinPoolsAsync(node.Name, CancellationToken.None),
                cancellationToken
            );
            node = await load with
            {
                Disks = [.. (await disks ?? []).Select(disk => new DiskFacts(disk.DevPath, disk.Health))],
                ZfsPools = [.. (await zfsPools ?? []).Select(pool => new ZfsPoolFacts(pool.Name, pool.Health))],
                HasZfsPoolList = await zfsPools is not null,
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
        var points = await reader.QueryAsync(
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
        var config = await reader.QueryAsync(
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
                reader.Cluster.Key,
                ResourceRef.Guest(guest.Vmid),
                [Metric.Cpu, Metric.DiskRead, Metric.DiskWrite],
                at - AveragingPeriod,
                at,
                30,
                cancellationToken
            );
            reader.AddSource(new(source));
            return guest with
            {
                CpuPercent = Average(Metric.Cpu) * 100,
                DiskMbps = (Average(Metric.DiskRead) + Average(Metric.DiskWrite)) / 1e6,
            };

            double? Average(Metric metric) => series.Values.GetValueOrDefault(metric)?.Average();
        }
        catch (HistoryUnavailableException e)
        {
            reader.AddSource(new(source, e.Message));
            return guest with { CpuPercent = null, DiskMbps = null };
        }
    }

    private static NodeFacts ToFacts(NodeView node) =>
        new()
        {
            Name = node.Name,
            Online = node.Status is not NodeStatus.Offline,
            IsReporting = node.Status is not NodeStatus.Unknown,
            BootedAt = node.StartedAt,
            Cores = node.MaxCpu,
            CpuPercent = node.Cpu * 100,
            IoWaitPercent = node.IoWait * 100,
            MemoryPercent = ToPercent(node.MemoryWithoutArc(), node.MaxMemory),
            RootPercent = ToPercent(node.RootUsed, node.RootTotal),
        };

    private static double? ToPercent(double? used, double? total) => total > 0 ? 100 * used / total : null;
}

/// <summary>Where and when a fault happened. <c>From</c> and <c>Until</c> limit the journals.</summary>
internal sealed record FaultFocus(string? Node, int? Vmid, DateTimeOffset At, DateTimeOffset From, DateTimeOffset Until)
{
    /// <summary>The HA manager, which logs fencing, can run on any node.</summary>
    public bool NeedsAllJournals { get; init; }

    /// <summary>False for a failed task, whose time is known.</summary>
    public bool NeedsHistory { get; init; }
}
