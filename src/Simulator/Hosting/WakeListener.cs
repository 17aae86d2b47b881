using System.Net;
using System.Net.Sockets;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Hosting;

/// <summary>Receives Wake-on-LAN packets on a loopback port, and boots the nodes that they name.</summary>
internal sealed class WakeListener : IAsyncDisposable
{
    private const int MacLength = 6;
    private const int PacketLength = 17 * MacLength;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly UdpClient socket;
    private readonly CancellationTokenSource stopping = new();
    private readonly Task receiveLoop;

    public WakeListener(VirtualCluster cluster, int port, TimeProvider clock)
    {
        socket = new(new IPEndPoint(IPAddress.Loopback, port));
        Endpoint = (IPEndPoint)socket.Client.LocalEndPoint!;
        receiveLoop = ReceiveAsync(cluster, clock, stopping.Token);
    }

    public IPEndPoint Endpoint { get; }

    public async ValueTask DisposeAsync()
    {
        await stopping.CancelAsync();
        await receiveLoop.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        socket.Dispose();
        stopping.Dispose();
    }

    /// <summary>Polls, so that the clock alone decides when a node wakes.</summary>
    private async Task ReceiveAsync(VirtualCluster cluster, TimeProvider clock, CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(PollInterval, clock);
        while (await timer.WaitForNextTickAsync(cancellationToken))
        {
            while (socket.Client.Poll(TimeSpan.Zero, SelectMode.SelectRead))
            {
                var packet = (await socket.ReceiveAsync(cancellationToken)).Buffer;
                if (ReadMac(packet) is { } mac)
                {
                    cluster.Read(state => state.NodeLifecycle.Wake(mac));
                }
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
