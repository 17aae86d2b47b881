using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Updates;

internal static class RollingUpdatesSetup
{
    public static IHostApplicationBuilder AddRollingUpdates(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddDocuments(RollingUpdateStore.Kind)
            .AddSingleton<RollingUpdateStore>()
            .AddSingleton<RollingUpdateReporter>()
            .AddSingleton<RollingUpdateChecks>()
            .AddSingleton<RollingUpdatePlanner>()
            .AddSingleton<RollingUpdateSteps>()
            .AddSingleton<RollingUpdatePackageSteps>()
            .AddSingleton<RollingUpdateRunner>()
            .AddSingleton<IRunReconciler, RollingUpdateReconciler>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, RollingUpdatesJson.Default)
        );
        return builder;
    }
}
