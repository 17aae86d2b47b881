using Jarvis.Integrations.Clusters;

namespace Jarvis.Integrations.Hosts;

/// <summary>Registers the services that the tools for commands on nodes and guests share.</summary>
internal static class HostToolsSetup
{
    public static IHostApplicationBuilder AddHostTools(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<GuestCommandRunner>()
            .AddSingleton<GuestShellService>()
            .AddSingleton<GuestScriptRunner>()
            .AddSingleton<GuestPathPolicies>()
            .AddSingleton<GuestFileReader>()
            .AddSingleton<GuestTextSearch>()
            .AddSingleton<GuestPortProber>();
        builder
            .Services.AddSingleton<NodeShellService>()
            .AddSingleton<ContainerBatchRunner>()
            .AddSingleton<IRootProgramRunner, RootProgramRunner>()
            .AddSingleton<IContainerMountReader, ContainerMountReader>()
            .AddSingleton<NodeStorageProbe>()
            .AddSingleton<ApiServiceRestarter>();
        return builder;
    }
}
