using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Auth.Sessions;
using Jarvis.Server.Cameras.Frigate;
using Jarvis.Server.Cameras.Streaming;
using Jarvis.Server.Gate;
using Jarvis.Server.Hosts.Ssh;
using Jarvis.Server.Mcp;
using Jarvis.Server.Monitoring.ServiceChecks.Probes;
using Jarvis.Server.Notifications;
using Microsoft.AspNetCore.Authentication;

namespace Jarvis.Server.Composition;

/// <summary>
/// Registers the adapters between features that may not depend on each other. The consuming feature declares the
/// interface, and the adapter in this folder implements it.
/// </summary>
internal static class AdaptersSetup
{
    public static void AddAdapters(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddSingleton<IHomeDeviceDirectory, HomeDeviceDirectory>()
            .AddSingleton<IToolImageSource, CameraToolImageSource>()
            .AddSingleton<IMcpTokenValidator, McpTokenValidator>()
            .PostConfigure<AuthenticationSchemeOptions>(
                SessionAuthenticationHandler.Scheme,
                McpTokenValidator.ForwardAccessTokens
            )
            .AddSingleton<INodeDirectory, ClusterNodeDirectory>()
            .AddSingleton<ISimulatedHosts, SimulatedHosts>()
            .AddSingleton<ISimulatedServices, SimulatedServices>()
            .AddSingleton<ISimulatedNvr, SimulatedNvr>()
            .AddSingleton<ISimulatedSources, SimulatedSources>()
            .AddSingleton<ICameraViewerAccess, CameraViewerAccess>()
            .AddSingleton<IProposedFixSource, ProposedFixSource>();
}
