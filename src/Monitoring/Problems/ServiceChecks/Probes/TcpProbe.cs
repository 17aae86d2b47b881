using System.Net;
using System.Net.Sockets;

namespace Jarvis.Monitoring.Problems;

internal static class TcpProbe
{
    public static async Task<ProbeResult> RunAsync(ServiceCheckSettings settings, CancellationToken cancellationToken)
    {
        var addresses = await AddressGuard.ResolveAsync(settings.Target, cancellationToken);
        using var socket = await ConnectAsync(addresses, settings.Port!.Value, cancellationToken);
        return ProbeResult.Pass("The port accepts connections.");
    }

    /// <summary>Connects to the first address that accepts.</summary>
    public static async Task<Socket> ConnectAsync(IPAddress[] addresses, int port, CancellationToken cancellationToken)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(addresses, port, cancellationToken);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
