namespace Jarvis.Integrations.Clusters;

/// <summary>
/// A cluster in the REST API. CPU is a fraction, sizes are in bytes and uptime is in seconds. Null means unknown.
/// <c>unreachableSince</c> is the time since which the cluster has been unreachable. <c>error</c> is the current error, or
/// null.
/// </summary>
public sealed record ClusterResponse(
    string Key,
    string Name,
    long Sequence,
    DateTimeOffset? ObservedAt,
    bool IsUnreachable,
    DateTimeOffset? UnreachableSince,
    string? Error,
    bool? Quorate,
    string? Version,
    AccessView? Access,
    IReadOnlyList<NodeResponse> Nodes,
    IReadOnlyList<GuestResponse> Guests,
    IReadOnlyList<StorageResponse> Storages
)
{
    public static ClusterResponse From(ClusterSnapshot snapshot)
    {
        var view = snapshot.View;
        var header = snapshot.View.Header;
        var observedAt = header.ObservedAt;
        return new(
            view.Key,
            header.Name,
            snapshot.Sequence,
            observedAt,
            header.UnreachableSince is not null || observedAt is null,
            header.UnreachableSince,
            header.Error,
            header.Quorate,
            header.Version,
            header.Access,
            [.. view.Nodes.Select(n => NodeResponse.From(n, observedAt))],
            [.. view.Guests.Select(g => GuestResponse.From(g, observedAt))],
            [.. view.Storages.Select(StorageResponse.From)]
        );
    }
}

public sealed record NodeResponse(
    string Name,
    bool Online,
    NodeStatus Status,
    double? Cpu,
    int? MaxCpu,
    long? Memory,
    long? MaxMemory,
    long? RootUsed,
    long? RootTotal,
    long? Uptime,
    double? Temperature,
    IReadOnlyList<double>? Load,
    string? Version,
    string? Kernel,
    bool Missing,
    DateTimeOffset ObservedAt
)
{
    public static NodeResponse From(NodeView node, DateTimeOffset? observedAt) =>
        new(
            node.Name,
            node.Status is NodeStatus.Online,
            node.Status,
            node.Cpu,
            node.MaxCpu,
            node.Memory,
            node.MaxMemory,
            node.RootUsed,
            node.RootTotal,
            UptimeCalculator.GetSeconds(node.StartedAt, observedAt),
            node.Temperature,
            node.Load,
            node.Version,
            node.Kernel,
            node.Missing,
            node.ObservedAt
        );
}

public sealed record GuestResponse(
    int Vmid,
    string Name,
    string Node,
    GuestType Type,
    GuestStatus Status,
    string? Halt,
    double? Cpu,
    double? MaxCpu,
    long? Memory,
    long? MaxMemory,
    long? MemoryHost,
    long? Disk,
    long? MaxDisk,
    double? NetIn,
    double? NetOut,
    double? DiskRead,
    double? DiskWrite,
    long? Uptime,
    IReadOnlyList<string> Tags,
    string? Pool,
    string? Lock,
    string? HaState,
    bool Template,
    bool Missing
)
{
    public static GuestResponse From(GuestView guest, DateTimeOffset? observedAt) =>
        new(
            guest.Vmid,
            guest.Name,
            guest.Node,
            guest.Type,
            guest.Status,
            guest.Halt,
            guest.Cpu,
            guest.MaxCpu,
            guest.Memory,
            guest.MaxMemory,
            guest.MemoryHost,
            guest.Disk,
            guest.MaxDisk,
            guest.NetIn,
            guest.NetOut,
            guest.DiskRead,
            guest.DiskWrite,
            UptimeCalculator.GetSeconds(guest.StartedAt, observedAt),
            guest.Tags,
            guest.Pool,
            guest.Lock,
            guest.HaState,
            guest.Template,
            guest.Missing
        );
}

public sealed record StorageResponse(
    string Id,
    string Name,
    string? Node,
    bool Shared,
    string Type,
    long? Used,
    long? Total,
    bool Active,
    StorageStatus Status,
    IReadOnlyList<string> Content,
    bool Missing
)
{
    public static StorageResponse From(StorageView storage) =>
        new(
            storage.Id,
            storage.Name,
            storage.Node,
            storage.Shared,
            storage.Type,
            storage.Used,
            storage.Total,
            storage.Status is StorageStatus.Available,
            storage.Status,
            storage.Content,
            storage.Missing
        );
}

/// <summary>A cluster in the list of clusters.</summary>
public sealed record ClusterListing(
    string Key,
    string Name,
    DateTimeOffset? ObservedAt,
    bool IsUnreachable,
    bool? Quorate,
    int Nodes,
    int Guests,
    bool Paused,
    ClusterOrigin Origin
)
{
    public static ClusterListing From(LiveCluster cluster)
    {
        var ((key, name, paused, origin), view) = (cluster.Entry, cluster.Current.View);
        var unreachable = !paused && (view.Header.UnreachableSince is not null || view.Header.ObservedAt is null);
        return new(
            key,
            name,
            view.Header.ObservedAt,
            unreachable,
            view.Header.Quorate,
            view.Nodes.Count,
            view.Guests.Count,
            paused,
            origin
        );
    }
}

/// <summary>A guest with its tasks.</summary>
public sealed record GuestDetail(string Cluster, GuestResponse Guest, IReadOnlyList<TaskView> Tasks);

/// <summary>A node with its guests, storages and tasks.</summary>
public sealed record NodeDetail(
    string Cluster,
    NodeResponse Node,
    IReadOnlyList<GuestResponse> Guests,
    IReadOnlyList<StorageResponse> Storages,
    IReadOnlyList<TaskView> Tasks
);

/// <summary>The Proxmox API calls for one cluster in the last minute, in total and by path.</summary>
public sealed record ApiUsageResponse(
    string Cluster,
    int Calls,
    int Failures,
    long Bytes,
    double AnswerMilliseconds,
    int BudgetPerMinute,
    IReadOnlyList<ApiPathUsage> Paths
);

public sealed record ApiPathUsage(
    string Method,
    string Path,
    int Calls,
    int Failures,
    long Bytes,
    double MeanMilliseconds,
    double MaxMilliseconds
);

/// <summary>
/// The metric history of a target: one array per metric, each as long as <c>Times</c> (epoch seconds).
/// </summary>
public sealed record MetricsResponse(
    string Cluster,
    string Target,
    string Range,
    double StepSeconds,
    string Source,
    IReadOnlyList<long> Times,
    IReadOnlyDictionary<string, IReadOnlyList<double?>> Series
);

internal static class UptimeCalculator
{
    public static long? GetSeconds(DateTimeOffset? start, DateTimeOffset? observedAt) =>
        start is { } s && observedAt is { } t ? Math.Max(0, (long)(t - s).TotalSeconds) : null;
}
