using Jarvis.Server.Platform.Callers;

namespace Jarvis.Server.Clusters.State;

/// <summary>Decides the visibility of records by where their target is now.</summary>
internal sealed class RecordVisibility(LiveClusters clusters) : IRecordVisibility
{
    public bool CanSee(string cluster, string? target) => clusters.Find(cluster)?.CanSeeRecordsOf(target) is true;
}
