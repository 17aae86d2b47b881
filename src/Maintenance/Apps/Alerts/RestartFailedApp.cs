using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Incidents;

namespace Jarvis.Server.Apps.Alerts;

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
