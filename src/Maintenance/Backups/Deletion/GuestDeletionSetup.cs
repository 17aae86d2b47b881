using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

internal static class GuestDeletionSetup
{
    public static IHostApplicationBuilder AddGuestDeletion(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddDocuments(DeletedGuestStore.Kind)
            .AddSingleton<DeletedGuestStore>()
            .AddSingleton<DeletedGuestLister>()
            .AddSingleton<DeletionPlanner>()
            .AddSingleton<DeletionRunner>()
            .AddSingleton<DeletionRecorder>()
            .AddSingleton<IRunReconciler, DeletionReconciler>();
        return builder;
    }
}
