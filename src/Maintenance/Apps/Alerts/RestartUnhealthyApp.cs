using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Apps;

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
