using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Platform.Search;

namespace Jarvis.Integrations.Cameras;

/// <summary>Registers the Frigate camera integration.</summary>
internal static class CamerasSetup
{
    public static IHostApplicationBuilder AddCameras(this IHostApplicationBuilder builder)
    {
        builder.Services.Configure<EventsOptions>(o =>
            o.PersonalEventTypes.UnionWith(["camera.face", "camera.person"])
        );
        builder
            .Services.AddConnections(NvrSettings.Kind)
            .AddDocuments(CameraRules.Kind)
            .AddSingleton<NvrConnectionProvider>()
            .AddSingleton<VisitorAlertDebouncer>()
            .AddSingleton<MjpegStreamRegistry>()
            .AddSingleton<LiveVideoRegistry>()
            .AddSingleton<HlsStreamRegistry>()
            .AddSingleton<ClipCache>()
            .AddSingleton<CameraViewerAccess>()
            .AddSingleton<ISimulatedSource>(s => s.GetRequiredService<CameraMonitor>())
            .AddSingleton<CameraMediaEndpoints>()
            .AddSingleton<FrigateEditor>()
            .AddSingleton<CameraRulesService>()
            .AddSingleton<IIntegrationStatus, CameraIntegrationStatus>()
            .AddSingleton<CameraQueryService>();
        builder.Services.AddWorker<CameraImageStore>();
        builder.Services.AddWorker<CameraMonitor>();
        return builder;
    }
}
