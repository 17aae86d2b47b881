using Jarvis.Safety;
using Jarvis.Server.Platform.Callers;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Automation.RollingUpdates;

internal static class RollingUpdatesSetup
{
    public static IHostApplicationBuilder AddRollingUpdates(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<RollingUpdateStore>()
            .AddClusterTable<RollingUpdateEntity>("Rolling update history")
            .AddSingleton<RollingUpdateTracker>()
            .AddSingleton<RollingUpdateReporter>()
            .AddSingleton<RollingUpdateGuard>()
            .AddSingleton<RollingUpdateChecks>()
            .AddSingleton<RollingUpdatePlanner>()
            .AddSingleton<RollingUpdateSteps>()
            .AddSingleton<RollingUpdatePackageSteps>()
            .AddSingleton<RollingUpdateRunner>()
            .AddSingleton<Func<SafetyKernel>>(services => services.GetRequiredService<SafetyKernel>)
            .AddSingleton<IRunReconciler, RollingUpdateReconciler>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, RollingUpdatesJson.Default)
        );
        return builder;
    }
}
