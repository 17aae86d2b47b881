using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Watchers;

/// <summary>
/// The composition root of <c>jarvis watch</c>: the server's polling, detection and delivery, without a listener, the
/// safety gate, tools or runbooks.
/// </summary>
internal static class StandbySetup
{
    /// <summary>Ends before the next check-in is due.</summary>
    private static readonly TimeSpan CheckInTimeout = WatchProtocol.CheckInInterval - TimeSpan.FromSeconds(1);

    /// <param name="settings">The only configuration: the data folder, the key of the secrets and logging.</param>
    /// <param name="pairing">The watcher's pairing.</param>
    public static HostApplicationBuilder CreateBuilder(
        IEnumerable<KeyValuePair<string, string?>> settings,
        Pairing pairing
    )
    {
        var builder = Host.CreateEmptyApplicationBuilder(new() { ContentRootPath = AppContext.BaseDirectory });
        builder.Configuration.AddInMemoryCollection(settings);
        builder.Logging.AddConfiguration(builder.Configuration.GetSection("Logging"));
        builder.Logging.AddSimpleConsole(console => console.SingleLine = true);
        UnrestrictedHost.AddTo(builder.Services);
        builder.Services.AddSingleton<IHostLifetime, PassiveLifetime>();
        builder.Services.AddSingleton(OutboundTransport.Default);

        builder.AddPersistence();
        builder.AddEvents();
        builder.AddCluster();

        // The other checks need privileges, backup servers, tools or a history that a watcher does not have.
        builder.AddDetection(
            new([
                typeof(CertificateCheck),
                typeof(DiskHealthCheck),
                typeof(NodeServiceCheck),
                typeof(PoolHealthCheck),
                typeof(QDeviceCheck),
            ])
        );
        builder.AddDelivery();

        // Only the main instance knows whether hard disks may be woken.
        builder.Services.Configure<MonitoringOptions>(options => options.SmartOfHardDisks = false);

        // The demo is never started.
        builder.Services.AddSingleton<DemoSimulator>();
        builder
            .Services.AddSingleton(pairing)
            .AddSingleton(s => new MainInstanceClient(
                pairing.Address,
                pairing.AuthorityPem,
                CheckInTimeout,
                s.GetRequiredService<OutboundTransport>()
            ))
            .AddSingleton<WatcherFiles>()
            .AddSingleton<WatchStateStore>()
            .AddSingleton<CopiedClusterRules>()
            .AddSingleton<IAlertSilencePolicy>(s => s.GetRequiredService<CopiedClusterRules>())
            .AddSingleton<IExpectedStorageStateSource>(s => s.GetRequiredService<CopiedClusterRules>())
            .AddSingleton<WatchedClusters>()
            .AddSingleton<SettingsCopy>()
            .AddSingleton<WatcherMessenger>()
            .AddSingleton<OutageReporter>()
            .AddSingleton<AlertRelay>()
            .AddSingleton<TakeoverCoordinator>()
            .AddSingleton<WatcherFaultReader>()
            .AddWorker<CheckInWorker>()
            .AddWorker<WatcherReminderWorker>();
        return builder;
    }
}
