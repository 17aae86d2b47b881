using Jarvis.Server.Cameras;
using Jarvis.Server.Events;

namespace Jarvis.Server.Home;

/// <summary>Registers the smart home features: Home Assistant and cameras.</summary>
internal static class SmartHomeSetup
{
    public static IHostApplicationBuilder AddSmartHome(this IHostApplicationBuilder builder)
    {
        builder.Services.Configure<EventsOptions>(o =>
            o.PersonalEventTypes.UnionWith(["camera.face", "camera.person", "home.presence"])
        );
        return builder.AddHome().AddCameras();
    }

    public static void MapSmartHome(this WebApplication app)
    {
        app.MapHome();
        app.MapCameras();
    }
}
