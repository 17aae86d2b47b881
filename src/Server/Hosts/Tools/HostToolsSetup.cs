using Jarvis.Server.Clusters.Queries.Guests;

namespace Jarvis.Server.Hosts.Tools;

/// <summary>Registers the services that the tools for commands on nodes and guests share.</summary>
internal static class HostToolsSetup
{
    public static IHostApplicationBuilder AddHostTools(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton<GuestCommandRunner>();
        builder
            .Services.AddSingleton<NodeShellService>()
            .AddSingleton<ContainerBatchRunner>()
            .AddSingleton<IContainerMountReader, ContainerMountReader>()
            .AddSingleton<NodeStorageProbe>()
            .AddSingleton<ApiServiceRestarter>();
        return builder;
    }
}
