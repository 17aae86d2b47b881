using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

internal static class ClusterHubSetup
{
    public static void AddClusterHub(this IHostApplicationBuilder builder) =>
        builder.Services.AddWorker<ClusterBroadcaster>();

    public static void MapClusterHub(this WebApplication app) => app.MapWebSocketHub<ClusterHub>("/hubs/cluster");
}
