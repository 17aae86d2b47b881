using Jarvis.Server.Platform.Realtime;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Clusters.Hubs;

internal static class ClusterHubSetup
{
    public static void AddClusterHub(this IHostApplicationBuilder builder) =>
        builder.Services.AddWorker<ClusterBroadcaster>();

    public static void MapClusterHub(this WebApplication app) => app.MapWebSocketHub<ClusterHub>("/hubs/cluster");
}
