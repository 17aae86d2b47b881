using Jarvis.Server.Platform.Callers;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Automation.GuestUpdates;

internal static class GuestUpdatesSetup
{
    public static IHostApplicationBuilder AddGuestUpdates(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<GuestUpdateStore>()
            .AddSingleton<GuestUpdateTracker>()
            .AddSingleton<GuestUpdateGuard>()
            .AddSingleton<GuestUpdateVerifier>()
            .AddSingleton<IRunReconciler, GuestUpdateReconciler>()
            .AddSingleton<IClusterTable>(services => services.GetRequiredService<GuestUpdateStore>());
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, GuestUpdatesJson.Default)
        );
        return builder;
    }
}
