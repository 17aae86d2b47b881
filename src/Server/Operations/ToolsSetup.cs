using Jarvis.Safety;
using Jarvis.Server.Assistant.Tools;
using Jarvis.Server.Automation.Tools.GuestUpdates;
using Jarvis.Server.Automation.Tools.RollingUpdates;
using Jarvis.Server.Hosts.Tools;
using Jarvis.Server.Monitoring.ServiceChecks.Probes;
using Jarvis.Server.Operations.Migration;
using Jarvis.Server.Operations.Nodes;
using Jarvis.Server.Operations.Packages;
using Jarvis.Server.Operations.Pickers;
using Jarvis.Server.Operations.Provisioning;

namespace Jarvis.Server.Operations;

/// <summary>
/// Registers the tool classes and the services that they share, and builds the tool catalog, which is the only way to
/// invoke them.
/// </summary>
internal static class ToolsSetup
{
    public static IHostApplicationBuilder AddTools(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<EgressOptions>()
            .BindConfiguration(EgressOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        PublicWebClient.AddHttpClient(builder.Services);
        builder.Services.AddSingleton(HostResolver.Default).AddSingleton<PublicWebClient>();
        builder
            .Services.AddSingleton<TargetResolver>()
            .AddSingleton<TargetRefresher>()
            .AddSingleton<ProxmoxTaskRunner>();
        builder.Services.AddSingleton<FanOutQuery>();
        builder.Services.AddSingleton<WebSearchClient>().AddSingleton<WebExfiltrationGuard>();
        builder.Services.AddSingleton<GuestMigrator>();
        builder.Services.AddSingleton<NewGuestFinisher>().AddSingleton<DownloadUrlChecker>();
        builder.Services.AddSingleton<ProvisioningChoicesReader>();
        builder.Services.AddSingleton<CephRebootGuard>().AddSingleton<QDeviceRebootGuard>();
        builder.Services.AddSingleton<GuestCommandRunner>();
        builder.Services.AddSingleton<IGuestProbeShell, GuestProbeShell>();
        builder.Services.AddSingleton<RollingUpdateChecks>().AddSingleton<RollingUpdatePlanner>();
        builder.Services.AddSingleton<RollingUpdateSteps>().AddSingleton<RollingUpdateRunner>();
        builder.Services.AddSingleton<GuestUpdatePlanner>().AddSingleton<GuestAptRunner>();
        builder.Services.AddSingleton<GuestUpdateSteps>().AddSingleton<GuestUpdater>();
        builder.Services.AddSingleton<NodeShellService>().AddSingleton<PackageUpgrader>();
        builder.Services.AddSingleton<IReadOnlyList<WakeOptions>>(s =>
            s.GetRequiredService<IConfiguration>().GetSection(WakeOptions.Section[..^2]).Get<List<WakeOptions>>() ?? []
        );
        foreach (var toolClass in ToolDiscovery.ToolClasses)
        {
            builder.Services.AddSingleton(toolClass);
        }

        builder.Services.AddSingleton(s =>
            ToolCatalogue.Of(s.GetRequiredService<PathPolicy>(), ToolDiscovery.ToolClasses.Select(s.GetRequiredService))
        );
        return builder;
    }
}
