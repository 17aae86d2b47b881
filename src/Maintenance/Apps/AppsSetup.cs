using Jarvis.Server.Apps.Alerts;
using Jarvis.Server.Apps.Commands;
using Jarvis.Server.Apps.Discovery;
using Jarvis.Server.Apps.Images;
using Jarvis.Server.Apps.Inside;
using Jarvis.Server.Apps.Storage;
using Jarvis.Server.Apps.Suggestions;
using Jarvis.Server.Clusters.Dependencies;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Hosts.Guests;
using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Workers;
using Jarvis.Server.Search;

namespace Jarvis.Server.Apps;

internal static class AppsSetup
{
    public static void AddApps(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddClusterData<AppDiscoveryStore>()
            .AddGuestData<AppDiscoveryStore>()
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
            .AddSingleton<AppIncidentUpdater>()
            .AddWorker<AppAlertWorker>()
            .AddWorker<AppDiscoveryWorker>();
}
