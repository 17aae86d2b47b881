using Jarvis.Integrations.Clusters;

namespace Jarvis.Operations.Networks;

internal static class NodeNetworksSetup
{
    public static IServiceCollection AddNodeNetworks(this IServiceCollection services) =>
        services
            .AddSingleton<INetworkProgram, NetworkProgram>()
            .AddSingleton<LockoutGuard>()
            .AddSingleton<NetworkChangeReconciler>()
            .AddSingleton<IRunReconciler>(provider => provider.GetRequiredService<NetworkChangeReconciler>());
}
