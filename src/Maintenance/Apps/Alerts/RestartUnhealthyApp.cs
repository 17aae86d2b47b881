using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Incidents;

namespace Jarvis.Server.Apps.Alerts;

internal sealed class RestartUnhealthyApp(
    AppReader reader,
    LiveClusters clusters,
    IncidentStore incidents,
    TimeProvider time
) : RestartBrokenApp(reader, clusters, incidents, time)
{
    public override string Name => "restart-unhealthy-app";

    public override string Summary => "Restarts a Docker or Podman container whose health check fails.";

    public override string AlertKind => AlertKinds.AppUnhealthy;
}
