using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Capacity;

public sealed record StorageOutlookList(IReadOnlyList<StorageOutlook> Items);

/// <summary>A storage's usage forecast and its status on each node. The figures are null unless it is growing.</summary>
public sealed record StorageOutlook(
    string Id,
    StorageTrend Trend,
    double? GrowthBytesPerDay,
    double? DaysUntilFull,
    IReadOnlyList<StorageNodeStatus> Nodes
);

public sealed record StorageNodeStatus(string Node, StorageStatus Status);

public enum StorageTrend
{
    /// <summary>The storage's usage is unknown, or its history is too short.</summary>
    Unknown,

    /// <summary>The history shows no steady growth.</summary>
    Stable,
    Growing,
}
