using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Updates;

/// <summary>Registers the updates of nodes, guests, clusters and Jarvis itself.</summary>
internal static class UpdatesSetup
{
    public static void AddUpdates(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton(new AptLimits())
            .AddSingleton<AptRunner>()
            .AddSingleton<PackageUpgrader>()
            .AddSingleton<PendingUpdateCache>()
            .AddSingleton<UpgradeHistory>()
            .AddSingleton<MaintenanceRunner>()
            .AddSingleton(s => new AptPackageReader(
                "/",
                AppContext.BaseDirectory,
                s.GetRequiredService<TimeProvider>()
            ))
            .AddWorker<InstalledUpdateWorker>();
        builder.AddRollingUpdates();
        builder.AddGuestUpdates();
    }
}
