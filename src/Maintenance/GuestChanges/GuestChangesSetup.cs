using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.GuestChanges;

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
            .AddSingleton<IRollbackRecorder, GuestChangeRollbackRecorder>()
            .AddSingleton<IRunReconciler, GuestChangeReconciler>()
            .AddWorker<ExternalRollbackWorker>()
            .AddWorker<PasswordExpiryWorker>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, GuestChangesJson.Default)
        );
        return builder;
    }
}
