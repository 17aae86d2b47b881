using Jarvis.Server.Events;

namespace Jarvis.Server.SmartHome;

/// <summary>What the house tells and does beside the cluster; each part registers itself in a setup of its own.</summary>
internal static class SmartHomeSetup
{
    public static IHostApplicationBuilder AddSmartHome(this IHostApplicationBuilder builder)
    {
        builder.Services.Configure<EventsOptions>(o =>
            o.Personal.UnionWith(["camera.face", "camera.person", "home.presence"])
        );
        return builder.AddHome().AddCameras();
    }

    public static void MapSmartHome(this WebApplication app)
    {
        app.MapHome();
        app.MapCameras();
    }
}
