using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Updates;

internal static class GuestUpdatesSetup
{
    public static IHostApplicationBuilder AddGuestUpdates(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddDocuments(GuestUpdateStore.Kind)
            .AddSingleton<GuestUpdateStore>()
            .AddSingleton<GuestUpdateReporter>()
            .AddSingleton<GuestUpdatePlanner>()
            .AddSingleton<GuestUpdateObstacles>()
            .AddSingleton<GuestAptRunner>()
            .AddSingleton<GuestUpdateSteps>()
            .AddSingleton<GuestUpdater>()
            .AddSingleton<UpdatePartFactory>()
            .AddSingleton<DetachedGuestRunner>()
            .AddSingleton<GuestComparer>()
            .AddSingleton<GuestUpdateBackups>()
            .AddSingleton<GuestUpdateRollback>()
            .AddSingleton<RollbackRisks>()
            .AddSingleton<ComposeConfigReader>()
            .AddSingleton<IRollbackRecorder>(s => s.GetRequiredService<GuestUpdateStore>())
            .AddSingleton<GuestUpdateVerifier>()
            .AddSingleton<GuestUpdateRetention>()
            .AddSingleton<IRunReconciler, GuestUpdateReconciler>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, GuestUpdatesJson.Default)
        );
        return builder;
    }
}
