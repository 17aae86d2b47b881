using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.Clusters;

/// <summary>The clusters as configured.</summary>
internal sealed class ConfiguredClusters
{
    public List<ClusterOptions> Clusters { get; } = [];
}

internal static class ClusterSetup
{
    public static IHostApplicationBuilder AddCluster(this IHostApplicationBuilder builder)
    {
        builder.AddMetricHistory();
        builder.AddKnownErrors();
        builder.Services.AddSingleton(
            new SchemaTarget(DataFiles.History, HistoryStore.Schema.Owner, HistoryStore.Schema.Steps.Count)
        );
        builder
            .Services.AddOptions<ConfiguredClusters>()
            .Configure<IConfiguration>((o, c) => c.GetSection("Clusters").Bind(o.Clusters))
            .Validate(
                o => o.Clusters.DistinctBy(c => c.Key, StringComparer.Ordinal).Count() == o.Clusters.Count,
                "Clusters: two clusters have the same Key. Each key must be unique."
            )
            .ValidateOnStart();
        builder.Services.AddSingleton<IReadOnlyList<ClusterOptions>>(s =>
            s.GetRequiredService<IOptions<ConfiguredClusters>>().Value.Clusters
        );
        builder.Services.AddOptions<DemoOptions>().BindConfiguration("Demo");
        builder
            .Services.AddSingleton<LiveClusters>()
            .AddSingleton<IRecordVisibility, RecordVisibility>()
            .AddSingleton<ScopeMatcher>()
            .AddSingleton<IScopeMatcher, ScopeMatcher>()
            .AddSingleton<ReferenceService>()
            .AddConnections(ClusterStore.Kind)
            .AddDocuments(ClusterStore.PausedKind)
            .AddSingleton<ClusterStore>()
            .AddSingleton<ClusterConnectionTester>();
        builder
            .Services.AddSingleton<ClusterMeters>()
            .AddSingleton<ClusterClients>()
            .AddSingleton<ClusterStateHistory>()
            .AddClusterData<ChangeRecorder>()
            .AddClusterData<VmidRecordStore>()
            // Lazy, so that a feature's services are not constructed until data has to be deleted.
            .AddSingleton(services => new Lazy<IEnumerable<IClusterData>>(services.GetServices<IClusterData>))
            .AddSingleton(services => new Lazy<IEnumerable<IGuestData>>(services.GetServices<IGuestData>))
            .AddSingleton<GuestDataCleaner>()
            .AddWorker<GuestTracker>()
            .AddSingleton<PollerSupervisor>();
        builder
            .Services.AddSingleton<ClusterResponseWriter>()
            .AddSingleton<ClusterReaders>()
            .AddSingleton<GuestSystemReader>()
            .AddSingleton<GuestAddressCache>()
            .AddSingleton<MetricsReader>()
            .AddSingleton<LiveStateReader>()
            .AddSingleton<CheckPacing>()
            .AddSingleton<GuestFileSystems>()
            .AddSingleton(_ => LocalMachine.Read())
            .AddSingleton<SelfLocator>()
            .AddSingleton<HaReplicaReader>()
            .AddSingleton<CephLocator>()
            .AddSingleton<UncheckedItems>()
            .AddDocuments(SettingFamilies.Kind)
            .AddSingleton<SettingFamilies>()
            .AddSingleton<WriteAccess>();
        builder
            .Services.AddSingleton<ClusterRepository>()
            .AddSingleton<ClusterActivator>()
            .AddSingleton<ConnectionChangeVerifier>()
            .AddSingleton<ClusterCleanup>()
            .AddSingleton<ClusterRegistry>()
            .AddWorker<ClusterLoader>();
        builder
            .Services.AddSingleton<TargetResolver>()
            .AddSingleton<TargetRefresher>()
            .AddSingleton<ProxmoxTaskRunner>()
            .AddSingleton<LongRunTracker>()
            .AddSingleton<RunningWorkReader>()
            .AddSingleton<DependencyMapReader>()
            .AddSingleton<DependencyService>()
            .AddSingleton<SharedVolumeCheck>()
            .AddSingleton<RunTasks>()
            .AddSingleton<ActionRecordReader>()
            .AddSingleton<ActionHistory>()
            .AddSingleton<ActivityRowFactory>()
            .AddSingleton<ActivityFeed>()
            .AddSingleton<NodeJournalReader>()
            .AddSingleton<JournalRateLimiter>()
            .AddSingleton<FanOutQuery>();
        builder.Services.AddSingleton<ApiSchemaSource>().AddSingleton<ApiReader>().AddSingleton<ApiSearch>();
        builder.Services.AddHealthChecks().AddCheck<ClusterHealthCheck>("clusters");
        return builder;
    }

    public static void MapCluster(this WebApplication app)
    {
        app.MapClusterApi();
        app.MapClusterRegistryApi();
        app.MapReferencesApi();
        app.MapLookupApi();
        app.MapJournalApi();
        app.MapGuestDetailApi();
        app.MapDependenciesApi();
        app.MapProxmoxLinkApi();
        app.MapActivityApi();
    }
}
