using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

internal static class HostConfigSetup
{
    public static IHostApplicationBuilder AddHostConfig(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<HostConfigReader>()
            .AddSingleton<HostConfigStore>()
            .AddClusterData<HostConfigService>()
            .AddWorker<HostConfigWorker>();
        return builder;
    }
}
