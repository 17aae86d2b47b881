using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>Decides the visibility of records by where their target is now.</summary>
internal sealed class RecordVisibility(LiveClusters clusters) : IRecordVisibility
{
    public bool CanSee(string cluster, string? target, DateTimeOffset? at) =>
        clusters.Find(cluster)?.CanSeeRecordsOf(target, at) is true;

    public DateTimeOffset? GetStart(string? cluster, string? target) =>
        (cluster is null ? clusters.Only : clusters.Find(cluster))
            ?.Ledger.Find(ResourceRef.Parse(target).Vmid)
            ?.RecordsSince;
}
