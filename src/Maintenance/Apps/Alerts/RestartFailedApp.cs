using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Apps;

internal sealed class RestartFailedApp(
    AppReader reader,
    LiveClusters clusters,
    IncidentStore incidents,
    TimeProvider time
) : RestartBrokenApp(reader, clusters, incidents, time)
{
    public override string Name => "restart-failed-app";

    public override string Summary => "Restarts a container or service inside a guest that has exited with an error.";

    public override string AlertKind => AlertKinds.AppFailed;
}
