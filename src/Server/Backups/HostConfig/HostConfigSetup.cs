using Jarvis.Server.Hosts.ConfigFiles;

namespace Jarvis.Server.Backups.HostConfig;

internal static class HostConfigSetup
{
    public static IHostApplicationBuilder AddHostConfig(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<HostConfigReader>()
            .AddSingleton<HostConfigStore>()
            .AddSingleton<HostConfigService>()
            .AddHostedService<HostConfigWorker>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, HostConfigJson.Default)
        );
        return builder;
    }
}
