using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Proxmox;
using static Jarvis.Assistant.Investigation.FaultFactsQuery;
using RrdPoint = Jarvis.Proxmox.Wire.RrdPoint;

namespace Jarvis.Assistant.Investigation;

/// <summary>Reads the journal of a node and, for the fault's own node, its load, clock and storage hardware.</summary>
internal sealed class NodeFactsQuery(
    FactReader reader,
    JournalQuery journals,
    NodeStorageProbe probe,
    TimeProvider time
)
{
    public static NodeFacts ToFacts(NodeView node) =>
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
            SwapPercent = ToPercent(node.Swap, node.MaxSwap),
            RootPercent = ToPercent(node.RootUsed, node.RootTotal),
            LoadAverage = node.Load is [var load, ..] ? load : null,
        };

    /// <summary>Replaces the load with that of a point in the node's history.</summary>
    public static NodeFacts WithLoad(NodeFacts node, RrdPoint? point) =>
        node with
        {
            CpuPercent = point?.Cpu * 100,
            IoWaitPercent = point?.IoWait * 100,
            LoadAverage = point?.LoadAvg,
            MemoryPercent = ToPercent(point?.MemUsed - (point?.ArcSize ?? 0), point?.MemTotal),
            ArcPercent = ToPercent(point?.ArcSize, point?.MemTotal),
            SwapPercent = ToPercent(point?.SwapUsed, point?.SwapTotal),
            RootPercent = node.RootPercent ?? ToPercent(point?.RootUsed, point?.RootTotal),
            TrafficMbps = (point?.NetIn + point?.NetOut) / 1e6,
            Pressure = new(point?.PressureCpuSome, point?.PressureIoSome, point?.PressureMemorySome),
        };

    public async Task<NodeFacts> ReadAsync(NodeFacts node, FaultFocus focus, CancellationToken cancellationToken)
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

        var request = new JournalWindow(node.Name, focus.At, focus.From, focus.Until)
        {
            IncludesHistory = isFocus && focus.NeedsHistory,
            BootedAt = isFocus ? node.BootedAt : null,
            Vmid = focus.Vmid,
        };
        var journal = journals.ReadAsync(request, cancellationToken);
        if (!isFocus)
        {
            return node with { Journal = await journal };
        }

        var clock = ReadClockAsync(node.Name, cancellationToken);
        node = await ReadStorageAsync(ReadLoadAsync(node, focus.At, cancellationToken), node.Name, cancellationToken);
        var entries = await journal;
        var volumes = entries.Exists(entry => entry.Program is "kernel" && DeviceNames.NamesVolume(entry.Message))
            ? await probe.ReadVolumeNamesAsync(reader.Cluster, node.Name, cancellationToken)
            : null;
        return node with
        {
            Journal = entries,
            ClockOffset = await clock,
            DeviceNames = new(node.Layout?.Disks ?? [], volumes ?? []),
        };
    }

    private IEnumerable<string> GetOnlineNodes() =>
        reader
            .Snapshot.View.Nodes.Where(n => n.Status is NodeStatus.Online)
            .Select(n => n.Name)
            .Take(TaskFactsQuery.MaxNodes);

    /// <summary>Never cached, because the time would be old by its next use.</summary>
    private async Task<TimeSpan?> ReadClockAsync(string node, CancellationToken cancellationToken)
    {
        var (clock, _) = await reader.TryQueryAsync(
            ReadPolicy.Uncached,
            client => client.GetNodeTimeAsync(node, cancellationToken),
            cancellationToken
        );
        return clock is null ? null : DateTimeOffset.FromUnixTimeSeconds(clock.Time) - time.GetUtcNow();
    }

    private async Task<NodeFacts> ReadStorageAsync(
        Task<NodeFacts> load,
        string name,
        CancellationToken cancellationToken
    )
    {
        var disks = reader.QueryAsync(
            $"disk health of {name}",
            client => client.GetDisksAsync(name, withSmart: true, cancellationToken),
            cancellationToken
        );
        var zfsPools = reader.QueryAsync(
            $"ZFS pools of {name}",
            client => ZfsHealth.ListPoolsAsync(client, name, cancellationToken),
            cancellationToken
        );
        var layout = reader.QueryAsync(
            $"pool layout of {name}",
            client => StorageLayout.ReadAsync(client, name, cancellationToken),
            cancellationToken
        );
        var thinPools = await reader.QueryAsync(
            $"thin pools of {name}",
            client => client.GetThinPoolsAsync(name, cancellationToken),
            cancellationToken
        );
        return await load with
        {
            Disks = [.. (await disks ?? []).Select(disk => new DiskFacts(disk.DevPath, disk.Health))],
            ZfsPools = [.. (await zfsPools ?? []).Select(pool => new ZfsPoolFacts(pool.Name, pool.Health))],
            HasZfsPoolList = await zfsPools is not null,
            Layout = await layout,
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

    /// <summary>Reads the load at the time of the fault. The poller may have had no budget for the present one.</summary>
    private async Task<NodeFacts> ReadLoadAsync(NodeFacts node, DateTimeOffset at, CancellationToken cancellationToken)
    {
        var age = time.GetUtcNow() - at;
        var span = age.TotalHours switch
        {
            < 1 => RrdSpan.Hour,
            < 24 => RrdSpan.Day,
            _ => RrdSpan.Week,
        };
        var history = reader.QueryAsync(
            $"load history of {node.Name}",
            client => client.GetNodeRrdAsync(node.Name, span, RrdFold.Average, cancellationToken),
            cancellationToken
        );
        if (age > AveragingPeriod)
        {
            return WithLoad(node, (await history)?.FirstOrDefault(p => p.Time >= at.ToUnixTimeSeconds()));
        }

        var status = await reader.QueryAsync(
            $"status of {node.Name}",
            client => client.GetNodeStatusAsync(node.Name, cancellationToken),
            cancellationToken
        );
        var latest = (await history)?.LastOrDefault(p =>
            p.Cpu is not null && p.Time >= (at - AveragingPeriod).ToUnixTimeSeconds()
        );
        var arcSize = latest?.ArcSize ?? reader.Snapshot.Node(node.Name)?.ArcSize ?? 0;
        return WithLoad(node, latest) with
        {
            CpuPercent = node.CpuPercent,
            CpuMhz = status?.CpuInfo?.Mhz,
            LoadAverage = status?.LoadAvg is [var load, ..] ? load : node.LoadAverage,
            IoWaitPercent = status?.Wait * 100 ?? node.IoWaitPercent,
            MemoryPercent = ToPercent(status?.Memory?.Used - arcSize, status?.Memory?.Total) ?? node.MemoryPercent,
            SwapPercent = ToPercent(status?.Swap?.Used, status?.Swap?.Total) ?? node.SwapPercent,
        };
    }
}
