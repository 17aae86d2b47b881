using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

internal static class ProxmoxTransports
{
    public static ProxmoxTransport ForProxmox(this OutboundTransport transport) =>
        new() { TimeoutClock = transport.TimeoutClock, ConfigureHandler = transport.ConfigureHandler };
}
