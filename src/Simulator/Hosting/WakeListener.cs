using System.Net;
using System.Net.Sockets;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Hosting;

/// <summary>Receives Wake-on-LAN packets on a loopback port, and boots the nodes that they name.</summary>
internal sealed class WakeListener : IAsyncDisposable
{
    private const int MacLength = 6;
    private const int PacketLength = 17 * MacLength;

    private readonly UdpClient socket;
    private readonly CancellationTokenSource stopping = new();
    private readonly Task receiveLoop;

    public WakeListener(VirtualCluster cluster, int port)
    {
        socket = new(new IPEndPoint(IPAddress.Loopback, port));
        Endpoint = (IPEndPoint)socket.Client.LocalEndPoint!;
        receiveLoop = ReceiveAsync(cluster, stopping.Token);
    }

    public IPEndPoint Endpoint { get; }

    public async ValueTask DisposeAsync()
    {
        await stopping.CancelAsync();
        await receiveLoop.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        socket.Dispose();
        stopping.Dispose();
    }

    private async Task ReceiveAsync(VirtualCluster cluster, CancellationToken cancellationToken)
    {
        while (true)
        {
            var packet = (await socket.ReceiveAsync(cancellationToken)).Buffer;
            if (ReadMac(packet) is { } mac)
            {
                cluster.Read(state => state.NodeLifecycle.Wake(mac));
            }
        }
    }

    /// <summary>A magic packet has six 0xFF bytes, followed by the address 16 times.</summary>
    private static string? ReadMac(byte[] packet)
    {
        if (packet.Length != PacketLength)
        {
            return null;
        }

        var groups = packet.Chunk(MacLength).Select(group => BitConverter.ToString(group)).ToList();
        return groups[0] == "FF-FF-FF-FF-FF-FF" && groups.Skip(1).All(group => group == groups[1]) ? groups[1] : null;
    }
}
