using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Registers the services and endpoints for alerts, incidents, remediation and health checks.</summary>
internal static class MonitoringSetup
{
    /// <summary>
    /// Registers only what turns the cluster state into alerts. The caller adds an <see cref="IAlertSilencePolicy"/>.
    /// </summary>
    public static IHostApplicationBuilder AddDetection(this IHostApplicationBuilder builder, AlertCheckSet checks)
    {
        builder
            .Services.AddOptions<MonitoringOptions>()
            .BindConfiguration(MonitoringOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder.Services.AddSingleton(s => new MonitorSettingsStore(
            s.GetRequiredService<Documents<MonitorSettings>>(),
            s.GetRequiredService<EventLog>(),
            s.GetRequiredService<IConfiguration>().GetSection(LimitOptions.Section[..^2]).Get<List<LimitOptions>>()
                ?? []
        ));
        builder
            .Services.AddSingleton(checks)
            .AddSingleton<RecordMigration>()
            .AddSingleton<AlertStore>()
            .AddDocuments(MonitorSettingsStore.Kind, (s, _) => s.GetRequiredService<MonitorSettingsStore>().Configured)
            .AddDocuments(RemediationRuleStore.AutonomyKind)
            .AddDocuments(RemediationRuleStore.WindowKind)
            .AddSingleton<RemediationRuleStore>()
            .AddDocuments(ServiceCheckRegistry.Kind)
            .AddSingleton<ServiceCheckRegistry>()
            .AddSingleton<JournalReader>()
            .AddSingleton<GuestStopAnalyzer>()
            .AddSingleton<GuestAgentTracker>()
            .AddSingleton<HealthDataReader>()
            .AddSingleton<IncidentStore>()
            .AddSingleton<AlertReconciler>()
            .AddSingleton<AlertWorkerServices>()
            .AddSingleton<FirstCheckTracker>()
            .AddClusterData<LastKnownStateStore>()
            .AddSingleton<MonitorStateRegistry>()
            .AddSingleton<EvaluationContextFactory>()
            .AddSingleton<ExpectedStorageStates>()
            .AddSingleton<StatusEvaluator>()
            .AddSingleton<CheckRunner>()
            .AddSingleton<MonitorCleanup>()
            .AddWorker<ClusterMonitor>();
        return builder;
    }

    public static IHostApplicationBuilder AddMonitoring(this IHostApplicationBuilder builder)
    {
        builder.AddDetection(new([.. ServerTypes.GetSubclasses<IAlertCheck>()]));
        builder
            .Services.AddSingleton<UnknownErrorTracker>()
            .AddSingleton<DuplicateFilter>()
            .AddSingleton<DeviceNameResolver>()
            .AddSingleton<ThresholdReplayer>()
            .AddSingleton<HealthSource>()
            .AddSingleton<ProblemService>()
            .AddSingleton<ProblemActions>()
            .AddSingleton<ProblemDependents>()
            .AddSingleton<IGaugeSource, ResourceGaugeSource>()
            .AddGuestData<GuestMonitoringCleanup>();
        builder
            .Services.AddSingleton<HealthScanReporter>()
            .AddWorker<HealthScanWorker>()
            .AddWorker<FirstHealthScanWorker>()
            .AddWorker<RecommendationRecheckWorker>()
            .AddClusterData<RecommendationCleanup>();
        foreach (var step in ServerTypes.GetSubclasses<IHealthScanStep>())
        {
            builder.Services.AddSingleton(typeof(IHealthScanStep), step);
        }

        builder.AddRemediation();
        builder.AddServiceChecks();
        builder.Services.AddHealthChecks().AddCheck<MonitoringHealthCheck>("monitoring");
        return builder;
    }

    public static void MapMonitoring(this WebApplication app)
    {
        app.MapProblemsApi();
        app.MapAlertsApi();
        app.MapRecommendationsApi();
        app.MapIncidentsApi();
        app.MapMonitorApi();
        app.MapRunbooksApi();
        app.MapServiceChecksApi();
        app.MapCustomRunbooksApi();
    }
}
