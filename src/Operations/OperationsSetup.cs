using Jarvis.Integrations.Clusters;
using Jarvis.Operations.FormOptions;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Nodes;
using Jarvis.Operations.ProxmoxSettings;
using Jarvis.Operations.Storages;
using Jarvis.Platform.Core;

namespace Jarvis.Operations;

/// <summary>Registers the services that the tools for guests and nodes share.</summary>
internal static class OperationsSetup
{
    public static IHostApplicationBuilder AddOperations(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton<DeviceChangeRunner>().AddSingleton<AddressOwnerFinder>();
        builder.Services.AddSingleton<ContainerAccessProgram>().AddSingleton<ContainerAccessPlanner>();
        builder.Services.AddSingleton<NewContainerAccessChecker>();
        builder.Services.AddSingleton<GuestMigrator>().AddSingleton<HaMoveWatcher>();
        builder.Services.AddSingleton<TargetAssigner>().AddSingleton<MigrationSequencer>();
        builder.Services.AddSingleton<DrainPlanner>().AddSingleton<NodeDrainer>().AddSingleton<EvacuationLog>();
        builder
            .Services.AddSingleton<IHaManagerCommand, HaManagerCommand>()
            .AddSingleton<HaMaintenanceMode>()
            .AddWorker<HaMaintenanceCleanupWorker>();
        builder.Services.AddSingleton<GuestPowerService>();
        builder.Services.AddSingleton<SettingWriter>();
        builder.Services.AddSingleton<SettingChanger>().AddSingleton<SettingEditReader>();
        builder.Services.AddSingleton<IApiWriteCatalog, SettingTable>();
        builder
            .Services.AddSingleton<NewGuestFinisher>()
            .AddSingleton<CopySeparator>()
            .AddSingleton<InterruptedCopyFinisher>()
            .AddSingleton<DownloadUrlChecker>();
        builder.Services.AddSingleton<ProvisioningChoicesReader>();
        builder.Services.AddSingleton<IsoUploader>();
        builder.Services.AddSingleton<NodeWaker>();
        builder.Services.AddSingleton<NodeRebootRunner>().AddSingleton<OwnNodeRules>();
        builder.Services.AddSingleton<CephRebootGuard>().AddSingleton<QDeviceRebootGuard>();
        builder.Services.AddSingleton<MaintenanceFlagLog>();
        builder
            .Services.AddSingleton<SafetySnapshotService>()
            .AddSingleton<SnapshotCreator>()
            .AddSingleton<SpaceBreakdownReader>()
            .AddGuestData<ManagedSnapshotStore>()
            .AddSingleton<ManagedSnapshotService>()
            .AddSingleton<PrivilegeCheck>()
            .AddSingleton<ConfigEditRunner>()
            .AddSingleton<DiskResizer>()
            .AddClusterTable("DELETE FROM managed_snapshots WHERE cluster = @cluster", description: null);
        builder.Services.AddSingleton<IReadOnlyList<WakeOptions>>(s =>
            s.GetRequiredService<IConfiguration>().GetSection(WakeOptions.Section[..^2]).Get<List<WakeOptions>>() ?? []
        );
        builder
            .Services.AddSingleton<GuestSnapshotLock>()
            .AddSingleton<GuestLockWaiter>()
            .AddSingleton<GuestSequence>();
        builder.Services.AddSingleton<GuestSpaceReader>().AddSingleton<FileSystemGrower>().AddSingleton<GuestTrimmer>();
        builder.Services.AddSingleton<ShutdownProtection>().AddWorker<RestorePointExpiryWorker>();
        builder.Services.AddNodeNetworks();
        return builder;
    }
}
