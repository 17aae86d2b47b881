using Jarvis.Server.Hosts.ConfigFiles;
using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Backups.HostConfig;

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
