using Jarvis.Server.Cameras.Frigate;
using Jarvis.Server.Cameras.Streaming;
using Jarvis.Server.Cameras.Visitors;
using Jarvis.Server.Events;

namespace Jarvis.Server.Cameras;

/// <summary>Registers the Frigate camera integration.</summary>
internal static class CamerasSetup
{
    public static IHostApplicationBuilder AddCameras(this IHostApplicationBuilder builder)
    {
        builder.Services.Configure<EventsOptions>(o =>
            o.PersonalEventTypes.UnionWith(["camera.face", "camera.person"])
        );
        builder
            .Services.AddSingleton<CameraSettingsStore>()
            .AddSingleton<CameraSecrets>()
            .AddSingleton<NvrConnectionProvider>()
            .AddSingleton<VisitorAlertDebouncer>()
            .AddSingleton<MjpegStreamRegistry>()
            .AddSingleton<LiveVideoRegistry>()
            .AddSingleton<HlsStreamRegistry>()
            .AddSingleton<ClipCache>()
            .AddSingleton<CameraMediaEndpoints>()
            .AddSingleton<CameraSettingsService>()
            .AddSingleton<CameraQueryService>();
        builder
            .Services.AddSingleton<CameraImageStore>()
            .AddHostedService(s => s.GetRequiredService<CameraImageStore>());
        builder.Services.AddSingleton<CameraMonitor>().AddHostedService(s => s.GetRequiredService<CameraMonitor>());
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, CamerasJson.Default)
        );
        return builder;
    }
}
