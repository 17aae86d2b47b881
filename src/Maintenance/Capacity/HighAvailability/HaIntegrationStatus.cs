using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Search;

namespace Jarvis.Maintenance.Capacity;

/// <summary>The search does not suggest HA and replication while there are only single nodes without HA.</summary>
internal sealed class HaIntegrationStatus(LiveClusters clusters) : IIntegrationStatus
{
    public Integration Integration => Integration.Ha;

    public bool IsConfigured =>
        clusters
            .All.Select(cluster => cluster.Unfiltered.View)
            .Any(view => view.Nodes.Count > 1 || view.Guests.Any(guest => guest.HaState is not null));
}
