using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;

namespace Jarvis.Maintenance.Apps;

internal static class AppsSetup
{
    public static void AddApps(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddDocuments(AppDiscoveryStore.Kind, (services, cluster) =>
                AppDiscoveryStore.CreateDefault(services.GetRequiredService<SimulatedHosts>(), cluster)
            )
            .AddClusterData<AppDiscoveryStore>()
            .AddSingleton<IIntegrationStatus>(s => s.GetRequiredService<AppDiscoveryStore>())
            .AddSingleton<GuestAppsStore>()
            .AddClusterData<AppInventory>()
            .AddGuestData<AppInventory>()
            .AddSingleton<GuestInspector>()
            .AddSingleton<IProjectFolderSource, ProjectFolderSource>()
            .AddSingleton<GuestFactsReader>()
            .AddSingleton<AppRefresher>()
            .AddSingleton<RefreshLimiter>()
            .AddSingleton<RegistryClient>()
            .AddSingleton<ImageChecker>()
            .AddSingleton<ImageUpdateSource>()
            .AddWorker<ImageCheckWorker>()
            .AddSingleton<AppReader>()
            .AddSingleton<OnDemandAppReader>()
            .AddSingleton<AppLogReader>()
            .AddSingleton<AppRestarter>()
            .AddSingleton<IDependencySource, AppDependencySource>()
            .AddSingleton<AppNameSource>()
            .AddSingleton<IGuestContentSource>(s => s.GetRequiredService<AppNameSource>())
            .AddSingleton<ICheckTrial, CheckTrial>()
            .AddSingleton<CheckSuggester>()
            .AddWorker<AppAlertWorker>()
            .AddWorker<AppDiscoveryWorker>();
}
