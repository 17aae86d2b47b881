using Jarvis.Server.Events;
using Jarvis.Server.Home.HomeAssistant;
using Jarvis.Server.Home.Presence;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Workers;
using Jarvis.Server.Search;

namespace Jarvis.Server.Home;

/// <summary>Registers the Home Assistant integration and presence detection.</summary>
internal static class HomeSetup
{
    public static IHostApplicationBuilder AddHome(this IHostApplicationBuilder builder)
    {
        builder.Services.Configure<EventsOptions>(o => o.PersonalEventTypes.Add("home.presence"));
        HomeAssistantClient.AddHttpClient(builder.Services);
        builder
            .Services.AddSingleton<HomeSecrets>()
            .AddSingleton<HomeSettingsStore>()
            .AddSingleton<HomeAssistantClient>()
            .AddSingleton<HomeDeviceController>()
            .AddSingleton<HomeSettingsService>()
            .AddSingleton<IIntegrationStatus, HomeIntegrationStatus>()
            .AddSingleton<ISimulatedSource>(s => s.GetRequiredService<HomeAssistantStateWorker>());
        builder.Services.AddWorker<HomeAssistantStateWorker>();
        builder.Services.AddSingleton<PresenceStore>().AddSingleton<PhoneScanner>().AddWorker<PresenceTracker>();
        return builder;
    }
}
