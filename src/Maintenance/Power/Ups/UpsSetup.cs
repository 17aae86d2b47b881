using Jarvis.Server.Clusters.Dependencies;
using Jarvis.Server.Hosts.Temperatures;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Telemetry;
using Jarvis.Server.Platform.Workers;
using Jarvis.Server.Search;
using Jarvis.Server.Ups.Nut;

namespace Jarvis.Server.Ups;

internal static class UpsSetup
{
    public static void AddUps(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddSingleton<UpsStore>()
            .AddSingleton<UpsRegistry>()
            .AddSingleton<IUpsStatusSource>(services => services.GetRequiredService<UpsRegistry>())
            .AddSingleton<IIntegrationStatus>(services => services.GetRequiredService<UpsRegistry>())
            .AddSingleton<ISimulatedSource>(services => services.GetRequiredService<UpsRegistry>())
            .AddSingleton<NutClient>()
            .AddSingleton<UpsConnectionTester>()
            .AddSingleton<UpsConnectionService>()
            .AddSingleton<UpsHistoryService>()
            .AddSingleton<IGaugeSource, UpsGaugeSource>()
            .AddSingleton<ISharedPowerSource, UpsPowerSource>()
            .AddSingleton<IDependencySource, UpsDependencySource>()
            .AddSingleton<UpsPoller>()
            .AddWorker<UpsMonitor>();
}
