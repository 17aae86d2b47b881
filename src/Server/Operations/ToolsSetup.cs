using Jarvis.Safety;
using Jarvis.Server.Operations.Migration;
using Jarvis.Server.Operations.Nodes;
using Jarvis.Server.Operations.Packages;
using Jarvis.Server.Operations.Pickers;
using Jarvis.Server.Operations.Provisioning;

namespace Jarvis.Server.Operations;

/// <summary>
/// Registers the services of the cluster operations and every feature's tool classes, and builds the tool catalog,
/// which is the only way to invoke a tool.
/// </summary>
internal static class ToolsSetup
{
    public static IHostApplicationBuilder AddTools(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<TargetResolver>()
            .AddSingleton<TargetRefresher>()
            .AddSingleton<ProxmoxTaskRunner>();
        builder.Services.AddSingleton<FanOutQuery>();
        builder.Services.AddSingleton<GuestMigrator>();
        builder.Services.AddSingleton<NewGuestFinisher>().AddSingleton<DownloadUrlChecker>();
        builder.Services.AddSingleton<ProvisioningChoicesReader>();
        builder.Services.AddSingleton<CephRebootGuard>().AddSingleton<QDeviceRebootGuard>();
        builder.Services.AddSingleton<PackageUpgrader>();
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
