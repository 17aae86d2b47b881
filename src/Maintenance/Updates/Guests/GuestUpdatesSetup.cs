using Jarvis.Server.Automation.GuestUpdates.Comparison;
using Jarvis.Server.Automation.GuestUpdates.Parts;
using Jarvis.Server.Automation.GuestUpdates.Planning;
using Jarvis.Server.Automation.GuestUpdates.RestorePoints;
using Jarvis.Server.Automation.RestorePoints;
using Jarvis.Server.Clusters.LongRuns;
using Jarvis.Server.Operations.Snapshots;
using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Automation.GuestUpdates;

internal static class GuestUpdatesSetup
{
    public static IHostApplicationBuilder AddGuestUpdates(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddClusterData<GuestUpdateStore>()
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
