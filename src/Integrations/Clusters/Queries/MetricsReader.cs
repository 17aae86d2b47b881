using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Reads a target's metrics from the local history if it covers the range, otherwise from Proxmox's RRD data.
/// </summary>
internal sealed class MetricsReader(MetricHistory history, ClusterReaders readers, TimeProvider clock)
{
    /// <summary>The duration of each named range.</summary>
    public static readonly IReadOnlyDictionary<string, TimeSpan> Ranges = new Dictionary<string, TimeSpan>(
        StringComparer.Ordinal
    )
    {
        ["hour"] = TimeSpan.FromHours(1),
        ["day"] = TimeSpan.FromDays(1),
        ["week"] = TimeSpan.FromDays(7),
        ["month"] = TimeSpan.FromDays(30),
        ["year"] = TimeSpan.FromDays(365),
    };

    private const int MaxPoints = 720;
    private static readonly TimeSpan OneMinute = TimeSpan.FromMinutes(1);

    /// <summary>Returns null if the cluster has the target, otherwise an error message.</summary>
    public static string? ValidateTarget(ClusterSnapshot snapshot, string target) =>
        ResourceRef.Parse(target) switch
        {
            { NodeName: { } name } => snapshot.Node(name) is null ? $"There is no node '{name}'." : null,
            { Vmid: { } vmid } when snapshot.Guest(vmid) is not null => null,
            { Kind: ResourceKind.Guest, Id: var id } => $"There is no guest '{id}'.",
            { StorageId: { } id } => snapshot.Storage(id) is null ? $"There is no storage '{id}'." : null,
            _ => "The target must be node/NAME, guest/VMID or storage/ID.",
        };

    public async Task<Result<MetricsResponse, ApiError>> ReadAsync(
        LiveCluster cluster,
        string target,
        string range,
        CancellationToken cancellationToken
    )
    {
        var now = clock.GetUtcNow();
        var from = now - Ranges[range];
        var local = await ReadLocalAsync(cluster.Key, target, from, now, cancellationToken);
        // Use the local history if it covers most of the range. On a new installation, Proxmox has the longer history.
        if (local?.FirstKnownTime is { } firstKnown && firstKnown - from < Ranges[range] / 10)
        {
            return ToResponse(cluster, target, range, local);
        }

        var result = await ReadFromProxmoxAsync(cluster, target, range, cancellationToken);
        return result.Value is null && local?.FirstKnownTime is not null
            ? ToResponse(cluster, target, range, local)
            : result;
    }

    /// <summary>Reads Proxmox's RRD data, cached for as long as it cannot contain a new point.</summary>
    private async Task<Result<MetricsResponse, ApiError>> ReadFromProxmoxAsync(
        LiveCluster cluster,
        string target,
        string range,
        CancellationToken cancellationToken
    )
    {
        if (CreateRrdQuery(cluster, target, range) is not { } query)
        {
            return new ApiError(
                StatusCodes.Status502BadGateway,
                "NO_NODE",
                "No node is online to provide the metrics."
            );
        }

        var start = history.GetStart(cluster.Key, target);
        return await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(
                range is "hour" or "day" ? OneMinute : OneMinute * 10,
                async client =>
                {
                    var points = TrimToRange(await query(client), Ranges[range]);
                    return ToResponse(cluster, target, range, [.. points.Where(point => point.Time >= start)]);
                },
                cancellationToken
            );
    }

    private async Task<HistorySeries?> ReadLocalAsync(
        string cluster,
        string target,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await history.ReadAsync(
                cluster,
                target,
                Enum.GetValues<Metric>(),
                from,
                to,
                MaxPoints,
                cancellationToken
            );
        }
        catch (HistoryUnavailableException)
        {
            return null;
        }
    }

    private static Func<ProxmoxClient, Task<IReadOnlyList<RrdPoint>>>? CreateRrdQuery(
        LiveCluster cluster,
        string target,
        string range
    )
    {
        var timeframe = Enum.Parse<RrdSpan>(range, ignoreCase: true);
        var snapshot = cluster.Current;
        var resource = ResourceRef.Parse(target);
        switch (resource.Kind)
        {
            case ResourceKind.Node:
                return client =>
                    client.GetNodeRrdAsync(resource.Id!, timeframe, RrdFold.Average, CancellationToken.None);
            case ResourceKind.Guest:
                var guest = snapshot.Guest(resource.Vmid!.Value)!;
                return client =>
                    client.GetGuestRrdAsync(
                        guest.Node,
                        guest.GetApiType(),
                        guest.Vmid,
                        timeframe,
                        RrdFold.Average,
                        CancellationToken.None
                    );
            default:
                var storage = snapshot.Storage(resource.StorageId!)!;
                // A shared storage may be restricted to some nodes, and only those have its history.
                var node = storage.Node
                    ?? snapshot
                        .View.Nodes.Where(n => n.Status is NodeStatus.Online)
                        .OrderByDescending(n => n.Name == storage.QueryNode)
                        .FirstOrDefault()
                        ?.Name;
                return node is null
                    ? null
                    : client =>
                        client.GetStorageRrdAsync(
                            node,
                            storage.Name,
                            timeframe,
                            RrdFold.Average,
                            CancellationToken.None
                        );
        }
    }

    private static MetricsResponse ToResponse(LiveCluster cluster, string target, string range, HistorySeries series) =>
        new(
            cluster.Key,
            target,
            range,
            series.Step.TotalSeconds,
            "history",
            [.. series.Times.Select(t => t.ToUnixTimeSeconds())],
            series
                .Values.Where(v => v.Value.Any(n => n is not null))
                .ToDictionary(v => GetSeriesName(v.Key), v => v.Value)
        );

    private static MetricsResponse ToResponse(
        LiveCluster cluster,
        string target,
        string range,
        IReadOnlyList<RrdPoint> points
    )
    {
        var series = new Dictionary<string, IReadOnlyList<double?>>();
        Add(Metric.Cpu, p => p.Cpu);
        Add(Metric.Memory, p => p.MemUsed ?? p.Mem);
        // Proxmox does not measure a VM's disk usage and records a constant 0.
        if (!IsVm(cluster.Current, target))
        {
            Add(Metric.Disk, p => p.Used ?? p.RootUsed ?? p.Disk);
        }

        Add(Metric.NetIn, p => p.NetIn);
        Add(Metric.NetOut, p => p.NetOut);
        Add(Metric.DiskRead, p => p.DiskRead);
        Add(Metric.DiskWrite, p => p.DiskWrite);
        var step = points.Count > 1 ? points[^1].Time - points[^2].Time : 60;
        return new(cluster.Key, target, range, step, "proxmox", [.. points.Select(p => p.Time)], series);

        void Add(Metric metric, Func<RrdPoint, double?> value)
        {
            if (points.Any(p => value(p) is not null))
            {
                series[GetSeriesName(metric)] = [.. points.Select(value)];
            }
        }
    }

    /// <summary>
    /// Before version 9, Proxmox returns 70 points whatever the range: 35 hours for a day. Measured from the last
    /// point, as clocks may differ.
    /// </summary>
    internal static IReadOnlyList<RrdPoint> TrimToRange(IReadOnlyList<RrdPoint> points, TimeSpan range) =>
        [.. points.Where(p => points[^1].Time - p.Time <= range.TotalSeconds)];

    private static bool IsVm(ClusterSnapshot snapshot, string target) =>
        ResourceRef.Parse(target).Vmid is { } vmid && snapshot.Guest(vmid) is { Type: GuestType.Vm };

    public static string GetSeriesName(Metric metric) => char.ToLowerInvariant($"{metric}"[0]) + $"{metric}"[1..];
}
