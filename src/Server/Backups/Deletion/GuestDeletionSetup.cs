using Jarvis.Server.Clusters.LongRuns;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Backups.Deletion;

internal static class GuestDeletionSetup
{
    public static IHostApplicationBuilder AddGuestDeletion(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<DeletedGuestStore>()
            .AddClusterTable<DeletedGuestEntity>("The list of recently deleted guests, but not their final backups")
            .AddSingleton<FormerGuestLoader>()
            .AddHostedService(services => services.GetRequiredService<FormerGuestLoader>())
            .AddSingleton<DeletionPlanner>()
            .AddSingleton<DeletionRunner>()
            .AddSingleton<DeletionRecorder>()
            .AddSingleton<IRunReconciler, DeletionReconciler>()
            // Lazy, because some of these services need the safety gate, which is built from the tools.
            .AddSingleton(services => new Lazy<IEnumerable<IGuestData>>(services.GetServices<IGuestData>));
        return builder;
    }
}
