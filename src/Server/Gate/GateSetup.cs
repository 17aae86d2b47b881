using Jarvis.Safety;
using Jarvis.Server.Gate.Endpoints;
using Jarvis.Server.Gate.Targets;
using Jarvis.Server.Platform.Callers;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Gate;

/// <summary>Registers the safety kernel and maps its HTTP endpoints.</summary>
internal static class GateSetup
{
    public static IHostApplicationBuilder AddGate(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<GateOptions>()
            .BindConfiguration(GateOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder
            .Services.AddSingleton<CallerFactory>()
            .AddSingleton<ICallerResolver, CallerResolver>()
            .AddSingleton<TargetStateProvider>()
            .AddSingleton<ImpactAnalyzer>()
            .AddSingleton<SafetyEventPublisher>()
            .AddSingleton<FixApprovals>()
            .AddSingleton<TwoPersonRules>()
            .AddSingleton<ApiKeyCallerFactory>()
            .AddSingleton<KeywordStatusService>()
            .AddSingleton<KeyTurns>();
        builder.Services.AddSingleton(services =>
        {
            var (callers, targets) = (
                services.GetRequiredService<CallerFactory>(),
                services.GetRequiredService<TargetStateProvider>()
            );
            var folder = services.GetRequiredService<DataFolder>();
            var guard = services.GetRequiredService<StorageGuard>();
            TryCreateFolder(folder);
            return new SafetyKernel(
                services.GetRequiredService<ToolCatalogue>(),
                new()
                {
                    Find = targets.FindAsync,
                    RoleOf = callers.GetCurrentRoleAsync,
                    Foresee = services.GetRequiredService<ImpactAnalyzer>().AnalyzeAsync,
                    Snapshot = targets.SnapshotAsync,
                    Reconcile = targets.ReconcileAsync,
                    Tell = services.GetRequiredService<SafetyEventPublisher>().Publish,
                    BeforeStoreOpen = () => guard.BeforeOpen(DataFiles.Safety),
                    AfterStoreOpen = () => guard.AfterOpen(DataFiles.Safety),
                },
                SafetyOptionsMapper.Map(services.GetRequiredService<IOptions<GateOptions>>().Value),
                folder.Path,
                services.GetRequiredService<TimeProvider>()
            );
        });
        builder
            .Services.AddHostedService<RunReconciliationWorker>()
            .AddHostedService<KeywordResetWatcher>()
            .AddHostedService<SelfProtectionWorker>()
            .AddSingleton<ConfigurationWarningService>()
            .AddHostedService(services => services.GetRequiredService<ConfigurationWarningService>());
        builder.Services.AddSingleton(new SchemaTarget(DataFiles.Safety, "safety", SafetyKernel.StoreVersion));
        builder.Services.AddHealthChecks().AddCheck<GateHealthCheck>("safety");
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, GateJson.Default)
        );
        return builder;
    }

    // The server starts even without a data folder. The kernel then refuses calls that it cannot record.
    private static void TryCreateFolder(DataFolder folder)
    {
        try
        {
            folder.EnsureExists();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The kernel reports that its store is unavailable.
        }
    }

    public static void MapGate(this WebApplication app)
    {
        app.MapToolsApi();
        app.MapFileExportApi();
        app.MapApprovalsApi();
        app.MapKillSwitchApi();
        app.MapAuditApi();
        app.MapKeywordApi();
        app.MapBreakGlassApi();
        app.MapApiKeysApi();
        app.MapPolicyApi();
        app.MapConfigurationWarningsApi();
    }
}

/// <summary>Periodically determines the outcome of runs whose completion was not observed.</summary>
internal sealed partial class RunReconciliationWorker(
    SafetyKernel kernel,
    TimeProvider time,
    ILogger<RunReconciliationWorker> log
) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await kernel.ReconcileAsync(stoppingToken);
            }
            catch (Exception e) when (!stoppingToken.IsCancellationRequested)
            {
                LogFailed(e.Message);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not determine the outcome of unfinished runs: {Reason}")]
    private partial void LogFailed(string reason);
}

/// <summary>Reports whether the audit log is writable and intact, and whether the kill switch is on.</summary>
internal sealed class GateHealthCheck(SafetyKernel kernel) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    ) =>
        Task.FromResult(
            kernel.Audit.Trouble is { } problem
                ? HealthCheckResult.Degraded($"Changes are blocked because safety.db is unavailable: {problem}")
            : kernel.Audit.Damage is not null ? HealthCheckResult.Degraded("The audit log is damaged; verify it.")
            : kernel.KillSwitch.State.Active ? HealthCheckResult.Healthy("the kill switch is on")
            : HealthCheckResult.Healthy()
        );
}
