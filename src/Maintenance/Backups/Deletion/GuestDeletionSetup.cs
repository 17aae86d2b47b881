using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

internal static class GuestDeletionSetup
{
    public static IHostApplicationBuilder AddGuestDeletion(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<DeletedGuestStore>()
            .AddClusterTable<DeletedGuestEntity>("The list of recently deleted guests, but not their final backups")
            .AddSingleton<DeletedGuestLister>()
            .AddSingleton<DeletionPlanner>()
            .AddSingleton<DeletionRunner>()
            .AddSingleton<DeletionRecorder>()
            .AddSingleton<IRunReconciler, DeletionReconciler>();
        return builder;
    }
}
