using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Platform.Search;

namespace Jarvis.Integrations.Home;

/// <summary>Registers the Home Assistant integration and presence detection.</summary>
internal static class HomeSetup
{
    public static IHostApplicationBuilder AddHome(this IHostApplicationBuilder builder)
    {
        builder.Services.Configure<EventsOptions>(o => o.PersonalEventTypes.Add("home.presence"));
        HomeAssistantClient.AddHttpClient(builder.Services);
        HomeSettingsStore.Register(builder.Services);
        builder
            .Services.AddSingleton<HomeAssistantClient>()
            .AddSingleton<HomeAssistantEditor>()
            .AddSingleton<HomeDeviceController>()
            .AddSingleton<HomeSettingsService>()
            .AddSingleton<IIntegrationStatus, HomeIntegrationStatus>()
            .AddSingleton<ISimulatedSource>(s => s.GetRequiredService<HomeAssistantStateWorker>());
        builder.Services.AddWorker<HomeAssistantStateWorker>();
        builder.Services.AddSingleton<PresenceStore>().AddSingleton<PhoneScanner>().AddWorker<PresenceTracker>();
        return builder;
    }
}
