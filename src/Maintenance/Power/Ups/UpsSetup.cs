using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;

namespace Jarvis.Maintenance.Power;

internal static class UpsSetup
{
    public static void AddUps(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddConnections(UpsConnection.Kind)
            .AddDocuments(StoredUpsMemory.Kind)
            .AddSingleton<UpsRegistry>()
            .AddSingleton<IUpsStatusSource>(services => services.GetRequiredService<UpsRegistry>())
            .AddSingleton<IIntegrationStatus>(services => services.GetRequiredService<UpsRegistry>())
            .AddSingleton<ISimulatedSource>(services => services.GetRequiredService<UpsRegistry>())
            .AddSingleton<NutClient>()
            .AddSingleton<UpsConnectionTester>()
            .AddSingleton<UpsEditor>()
            .AddSingleton<UpsHistoryService>()
            .AddSingleton<IGaugeSource, UpsGaugeSource>()
            .AddSingleton<ISharedPowerSource, UpsPowerSource>()
            .AddSingleton<IDependencySource, UpsDependencySource>()
            .AddSingleton<UpsPoller>()
            .AddWorker<UpsMonitor>();
}
