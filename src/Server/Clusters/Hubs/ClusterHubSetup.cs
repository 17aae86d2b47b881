using Jarvis.Server.Platform.Realtime;

namespace Jarvis.Server.Clusters.Hubs;

internal static class ClusterHubSetup
{
    public static void AddClusterHub(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddSingleton<ClusterBroadcaster>()
            .AddHostedService(s => s.GetRequiredService<ClusterBroadcaster>());

    public static void MapClusterHub(this WebApplication app) => app.MapWebSocketHub<ClusterHub>("/hubs/cluster");
}
