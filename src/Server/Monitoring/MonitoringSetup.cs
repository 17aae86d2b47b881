using Jarvis.Server.Clusters.State;
using Jarvis.Server.Events;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Capacity;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Monitoring.HealthChecks;
using Jarvis.Server.Monitoring.Incidents;
using Jarvis.Server.Monitoring.Remediation;
using Jarvis.Server.Monitoring.Runbooks;
using Jarvis.Server.Monitoring.Runbooks.Custom;
using Jarvis.Server.Monitoring.ServiceChecks;
using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Telemetry;

namespace Jarvis.Server.Monitoring;

/// <summary>Registers the services and endpoints for alerts, incidents, remediation and health checks.</summary>
internal static class MonitoringSetup
{
    public static IHostApplicationBuilder AddMonitoring(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<MonitoringOptions>()
            .BindConfiguration(MonitoringOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder.Services.AddSingleton(s => new MonitorSettingsStore(
            s.GetRequiredService<AppDb>(),
            s.GetRequiredService<EventLog>(),
            s.GetRequiredService<IConfiguration>().GetSection(LimitOptions.Section[..^2]).Get<List<LimitOptions>>()
                ?? []
        ));
        builder
            .Services.AddSingleton<AlertStore>()
            .AddSingleton<IncidentStore>()
            .AddSingleton<AlertReconciler>()
            .AddSingleton<ThresholdReplayer>()
            .AddSingleton<StorageOutlookService>()
            .AddSingleton<FirstCheckTracker>()
            .AddSingleton<IHealthSource, HealthSource>()
            .AddSingleton<IGaugeSource, ResourceGaugeSource>()
            .AddSingleton<LastKnownStateStore>()
            .AddSingleton<IClusterTable>(s => s.GetRequiredService<LastKnownStateStore>())
            .AddSingleton<MonitorStateRegistry>()
            .AddSingleton<EvaluationContextFactory>()
            .AddSingleton<MonitorErrorHandler>()
            .AddSingleton<StatusEvaluator>()
            .AddSingleton<CheckRunner>()
            .AddSingleton<MonitorCleanup>()
            .AddSingleton<ClusterMonitor>()
            .AddHostedService(s => s.GetRequiredService<ClusterMonitor>());
        builder
            .Services.AddSingleton<HealthScanReporter>()
            .AddSingleton<HealthScanWorker>()
            .AddHostedService(s => s.GetRequiredService<HealthScanWorker>());
        builder.AddRemediation();
        builder.AddServiceChecks();
        builder.Services.AddHealthChecks().AddCheck<MonitoringHealthCheck>("monitoring");
        builder.Services.ConfigureHttpJsonOptions(o =>
        {
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, MonitoringJson.Default);
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, CapacityJson.Default);
        });
        return builder;
    }

    public static void MapMonitoring(this WebApplication app)
    {
        app.MapAlertsApi();
        app.MapFindingsApi();
        app.MapIncidentsApi();
        app.MapMonitorApi();
        app.MapRunbooksApi();
        app.MapServiceChecksApi();
        app.MapCustomRunbooksApi();
        app.MapStorageOutlookApi();
    }
}
