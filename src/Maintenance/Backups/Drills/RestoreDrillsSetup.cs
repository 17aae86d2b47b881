using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

internal static class RestoreDrillsSetup
{
    public static IHostApplicationBuilder AddRestoreDrills(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<RestoreDrillsOptions>()
            .BindConfiguration("RestoreDrills")
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder
            .Services.AddClusterData<RestoreDrillStore>()
            .AddGuestData<RestoreDrillStore>()
            .AddSingleton<DrillVmidPicker>()
            .AddSingleton<DrillPlanner>()
            .AddSingleton<DrillRecorder>()
            .AddSingleton<DrillBootChecker>()
            .AddSingleton<DrillCleaner>()
            .AddSingleton<DrillRunner>()
            .AddSingleton<StrayBackupRecommendation>()
            .AddSingleton<IRunReconciler, DrillReconciler>()
            // Lazy, because the kernel is built from the tools, which use the cleaner.
            .AddSingleton(services => new Lazy<KillSwitch>(() =>
                services.GetRequiredService<SafetyKernel>().KillSwitch
            ))
            .AddWorker<DrillCleanupWorker>();
        return builder;
    }
}
