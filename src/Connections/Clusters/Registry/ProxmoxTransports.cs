using Jarvis.Proxmox;
using Jarvis.Server.Platform.Outbound;

namespace Jarvis.Server.Clusters.Registry;

internal static class ProxmoxTransports
{
    public static ProxmoxTransport ForProxmox(this OutboundTransport transport) =>
        new() { TimeoutClock = transport.TimeoutClock, ConfigureHandler = transport.ConfigureHandler };
}
