using Jarvis.Server.Automation.GuestChanges.Files;
using Jarvis.Server.Automation.GuestChanges.History;
using Jarvis.Server.Automation.GuestChanges.Planning;
using Jarvis.Server.Automation.GuestChanges.Running;
using Jarvis.Server.Clusters.LongRuns;
using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Automation.GuestChanges;

internal static class GuestChangesSetup
{
    public static IHostApplicationBuilder AddGuestChanges(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddClusterData<GuestChangeStore>()
            .AddGuestData<GuestChangeStore>()
            .AddSingleton<FileWritePlanner>()
            .AddSingleton<GuestChangePlanner>()
            .AddSingleton<GuestChangeShell>()
            .AddSingleton<GuestChangeChecker>()
            .AddSingleton<GuestChangeRunner>()
            .AddSingleton<GuestChangeRetention>()
            .AddSingleton<IRunReconciler, GuestChangeReconciler>()
            .AddWorker<PasswordExpiryWorker>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, GuestChangesJson.Default)
        );
        return builder;
    }
}
