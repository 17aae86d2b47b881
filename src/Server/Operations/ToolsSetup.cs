using Jarvis.Safety;
using Jarvis.Server.Assistant.Tools;
using Jarvis.Server.Cameras.Tools;
using Jarvis.Server.Clusters.Tools;
using Jarvis.Server.Events.Tools;
using Jarvis.Server.Home.Tools;
using Jarvis.Server.Hosts.Tools;
using Jarvis.Server.Monitoring.Tools;
using Jarvis.Server.Notifications.Tools;
using Jarvis.Server.Operations.Backups;
using Jarvis.Server.Operations.Migration;
using Jarvis.Server.Operations.Nodes;
using Jarvis.Server.Operations.Packages;
using Jarvis.Server.Operations.Power;
using Jarvis.Server.Operations.Provisioning;
using Jarvis.Server.Operations.Snapshots;

namespace Jarvis.Server.Operations;

/// <summary>Registers the tool classes and builds the tool catalog, which is the only way to invoke them.</summary>
internal static class ToolsSetup
{
    public static IHostApplicationBuilder AddTools(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<EgressOptions>()
            .BindConfiguration(EgressOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder.Services.AddSingleton(HostResolver.Default).AddSingleton<PublicWebClient>();
        builder
            .Services.AddSingleton<TargetResolver>()
            .AddSingleton<TargetRefresher>()
            .AddSingleton<ProxmoxTaskRunner>();
        builder
            .Services.AddSingleton<ClusterTools>()
            .AddSingleton<GuestTools>()
            .AddSingleton<PowerTools>()
            .AddSingleton<SnapshotTools>()
            .AddSingleton<BulkTools>();
        builder
            .Services.AddSingleton<FanOutQuery>()
            .AddSingleton<HardwareTools>()
            .AddSingleton<NodeSystemTools>()
            .AddSingleton<ClusterServiceTools>();
        builder
            .Services.AddSingleton<TaskTools>()
            .AddSingleton<StorageTools>()
            .AddSingleton<MetricsTools>()
            .AddSingleton<ResourceTools>()
            .AddSingleton<EventTools>()
            .AddSingleton<SpendTools>()
            .AddSingleton<MemoryTools>()
            .AddSingleton<IncidentTools>()
            .AddSingleton<NotificationTools>()
            .AddSingleton<HomeTools>()
            .AddSingleton<ReminderTools>();
        builder
            .Services.AddSingleton<CameraTools>()
            .AddSingleton<WebSearchClient>()
            .AddSingleton<WebExfiltrationGuard>()
            .AddSingleton<WebTools>();
        builder
            .Services.AddSingleton<BackupTools>()
            .AddSingleton<InstallMediaTools>()
            .AddSingleton<GuestConfigTools>()
            .AddSingleton<GuestMigrator>()
            .AddSingleton<MigrateAndCloneTools>()
            .AddSingleton<EvacuationTools>()
            .AddSingleton<CreateGuestTools>()
            .AddSingleton<UnlockTools>()
            .AddSingleton<CephRebootGuard>()
            .AddSingleton<QDeviceRebootGuard>()
            .AddSingleton<RebootTools>()
            .AddSingleton<ForbiddenTools>();
        builder.Services.AddSingleton(s =>
            ActivatorUtilities.CreateInstance<WakeTools>(
                s,
                s.GetRequiredService<IConfiguration>().GetSection(WakeOptions.Section[..^2]).Get<List<WakeOptions>>()
                    ?? []
            )
        );
        builder
            .Services.AddSingleton<NodeShellService>()
            .AddSingleton<ShellTools>()
            .AddSingleton<ServiceTools>()
            .AddSingleton<PackageTools>()
            .AddSingleton<PackageUpgrader>()
            .AddSingleton<UpgradeTools>()
            .AddSingleton<MaintenanceTools>()
            .AddSingleton<TemperatureTools>()
            .AddSingleton<GuestCommandTools>()
            .AddSingleton<FileTools>();
        builder.Services.AddSingleton(s =>
            ToolCatalogue.Of(
                s.GetRequiredService<PathPolicy>(),
                [
                    s.GetRequiredService<ClusterTools>(),
                    s.GetRequiredService<ResourceTools>(),
                    s.GetRequiredService<GuestTools>(),
                    s.GetRequiredService<HardwareTools>(),
                    s.GetRequiredService<NodeSystemTools>(),
                    s.GetRequiredService<ClusterServiceTools>(),
                    s.GetRequiredService<StorageTools>(),
                    s.GetRequiredService<TaskTools>(),
                    s.GetRequiredService<MetricsTools>(),
                    s.GetRequiredService<EventTools>(),
                    s.GetRequiredService<SpendTools>(),
                    s.GetRequiredService<MemoryTools>(),
                    s.GetRequiredService<IncidentTools>(),
                    s.GetRequiredService<NotificationTools>(),
                    s.GetRequiredService<HomeTools>(),
                    s.GetRequiredService<ReminderTools>(),
                    s.GetRequiredService<CameraTools>(),
                    s.GetRequiredService<WebTools>(),
                    s.GetRequiredService<PowerTools>(),
                    s.GetRequiredService<SnapshotTools>(),
                    s.GetRequiredService<BulkTools>(),
                    s.GetRequiredService<BackupTools>(),
                    s.GetRequiredService<InstallMediaTools>(),
                    s.GetRequiredService<GuestConfigTools>(),
                    s.GetRequiredService<MigrateAndCloneTools>(),
                    s.GetRequiredService<EvacuationTools>(),
                    s.GetRequiredService<CreateGuestTools>(),
                    s.GetRequiredService<UnlockTools>(),
                    s.GetRequiredService<RebootTools>(),
                    s.GetRequiredService<WakeTools>(),
                    s.GetRequiredService<ShellTools>(),
                    s.GetRequiredService<ServiceTools>(),
                    s.GetRequiredService<PackageTools>(),
                    s.GetRequiredService<UpgradeTools>(),
                    s.GetRequiredService<MaintenanceTools>(),
                    s.GetRequiredService<TemperatureTools>(),
                    s.GetRequiredService<GuestCommandTools>(),
                    s.GetRequiredService<FileTools>(),
                    s.GetRequiredService<ForbiddenTools>(),
                ]
            )
        );
        return builder;
    }
}
