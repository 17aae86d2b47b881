using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Gate.Hosting;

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
            .AddSingleton<ProtectionReader>()
            .AddSingleton<IProtectionReader>(services => services.GetRequiredService<ProtectionReader>())
            .AddSingleton<TaskRunReconciler>()
            .AddSingleton<JobHost>()
            .AddSingleton<Func<SafetyKernel>>(services => services.GetRequiredService<SafetyKernel>)
            .AddClusterData<ClusterApprovalCleanup>()
            .AddGuestData<GuestGrantCleanup>()
            .AddAccountData<AccountRequestCleanup>()
            .AddAccountData<KeyRestriction>()
            .AddSingleton<ImpactAnalyzer>()
            .AddSingleton<PlanSurveyor>()
            .AddSingleton<DependentsSurveyor>()
            .AddSingleton<RunningWorkSurveyor>()
            .AddSingleton<SafetyEventPublisher>()
            .AddSingleton<ProposedFixSource>()
            .AddSingleton<FixApprovals>()
            .AddSingleton<TwoPersonRules>()
            .AddSingleton<PolicyEditor>()
            .AddSingleton<ApiKeyCallerFactory>()
            .AddSingleton<PassphraseStatusService>()
            .AddSingleton(services => services.GetRequiredService<SafetyKernel>().KeyTurns);
        foreach (var toolClass in ToolDiscovery.ToolClasses)
        {
            builder.Services.AddSingleton(toolClass);
        }

        // A tool class and its services are constructed for its first call.
        builder.Services.AddSingleton(services =>
            ToolCatalogue.Of(
                services.GetRequiredService<PathPolicy>(),
                ToolDiscovery.ToolClasses.Select(type =>
                    (type, (Func<object>)(() => services.GetRequiredService(type)))
                )
            )
        );
        builder.Services.AddSingleton(services =>
            SafetyOptionsMapper.Map(services.GetRequiredService<IOptions<GateOptions>>().Value)
        );
        builder.Services.AddSingleton(services =>
        {
            var callers = services.GetRequiredService<CallerFactory>();
            var targets = services.GetRequiredService<TargetStateProvider>();
            var folder = services.GetRequiredService<DataFolder>();
            var guard = services.GetRequiredService<StorageGuard>();
            TryCreateFolder(folder);
            var catalog = services.GetRequiredService<ToolCatalogue>();
            return new SafetyKernel(
                catalog,
                new()
                {
                    Find = targets.FindAsync,
                    ListGuests = targets.ListGuests,
                    RoleOf = callers.GetCurrentRoleAsync,
                    ScopeOf = callers.GetCurrentScopeAsync,
                    AccountIdOf = callers.GetAccountIdAsync,
                    AllowsScoped = (tool, scope) => catalog.Find(tool)?.Scope.Allows(scope) is true,
                    IsSimulatedCluster = services.GetRequiredService<DemoSimulator>().Simulates,
                    FindOnlyCluster = () => services.GetRequiredService<LiveClusters>().Only?.Key,
                    StaysInSimulator = tool => ToolFacts.Get(tool).Has(ToolTraits.StaysInSimulator),
                    Foresee = services.GetRequiredService<ImpactAnalyzer>().AnalyzeAsync,
                    Survey = services.GetRequiredService<PlanSurveyor>().SurveyAsync,
                    ShareReads = LiveStateReader.ShareReads,
                    Snapshot = targets.SnapshotAsync,
                    Reconcile = (run, cancellationToken) =>
                        services.GetServices<IRunReconciler>().FirstOrDefault(r => r.Handles(run.Tool)) is { } owner
                            ? owner.ReconcileAsync(run, cancellationToken)
                            : services.GetRequiredService<TaskRunReconciler>().ReconcileAsync(run, cancellationToken),
                    FindFreeVmid = services.GetRequiredService<JobHost>().FindFreeVmidAsync,
                    Describe = JobHost.Describe,
                    ReadUndoFacts = (calls, token) =>
                        services.GetRequiredService<IUndoStateSource>().ReadFactsAsync(calls, token),
                    FindReverse = (tool, args) =>
                        services.GetRequiredService<IUndoStateSource>().FindReverse(tool, args),
                    Protect = services.GetRequiredService<SecretProtector>().Protect,
                    Unprotect = services.GetRequiredService<SecretProtector>().Unprotect,
                    EndsWithTask = tool => ToolFacts.Get(tool).Has(ToolTraits.EndsWithTask),
                    FindFailure = ToolCommandResult.FindFailure,
                    Tell = services.GetRequiredService<SafetyEventPublisher>().Publish,
                    BeforeStoreOpen = () => guard.BeforeOpen(DataFiles.Safety),
                    AfterStoreOpen = () => guard.AfterOpen(DataFiles.Safety),
                },
                services.GetRequiredService<SafetyOptions>(),
                folder.Path,
                services.GetRequiredService<TimeProvider>()
            );
        });
        builder
            .Services.AddWorker<RunReconciliationWorker>()
            .AddWorker<PassphraseResetWatcher>()
            .AddWorker<SelfProtectionWorker>()
            .AddWorker<AuditRetentionWorker>()
            .AddWorker<ConfigurationWarningService>();
        builder.Services.AddSingleton(new SchemaTarget(DataFiles.Safety, "safety", SafetyKernel.StoreVersion));
        builder.Services.AddOAuthServer();
        builder.Services.AddHealthChecks().AddCheck<GateHealthCheck>("safety");
        builder.Services.AddSingleton<LostSecretStore>().AddHealthChecks().AddCheck<SecretsHealthCheck>("secrets");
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
        app.MapAuditActionsApi();
        app.MapPassphraseApi();
        app.MapBreakGlassApi();
        app.MapApiKeysApi();
        app.MapOAuthServer();
        app.MapPolicyApi();
        app.MapScopesApi();
        app.MapConfigurationWarningsApi();
    }
}
