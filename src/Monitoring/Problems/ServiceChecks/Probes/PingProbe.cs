using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Sends one ICMP echo request. It prefers an ICMP datagram socket, because the packaged service has no capabilities,
/// and <see cref="Ping"/> would then start the ping program for every run.
/// </summary>
internal static class PingProbe
{
    private const byte EchoRequestV4 = 8;
    private const byte EchoRequestV6 = 128;
    private static readonly ProbeResult Replied = ProbeResult.Pass("The host replied.");

    public static async Task<ProbeResult> RunAsync(ServiceCheckSettings settings, CancellationToken cancellationToken)
    {
        var address = (await AddressGuard.ResolveAsync(settings.Target, cancellationToken))[0];
        using (var socket = TryOpen(address, SocketType.Dgram))
        {
            if (socket is not null)
            {
                // The kernel sets the identifier and checksum, and delivers only the echo replies for this socket.
                byte[] packet = [IsV4(address) ? EchoRequestV4 : EchoRequestV6, 0, 0, 0, 0, 0, 0, 1];
                await socket.ConnectAsync(address, 0, cancellationToken);
                await socket.SendAsync(packet, cancellationToken);
                await socket.ReceiveAsync(packet, cancellationToken);
                return Replied;
            }
        }

        using (var raw = TryOpen(address, SocketType.Raw))
        {
            if (raw is null)
            {
                return ProbeResult.Unknown(
                    "Jarvis is not allowed to send pings. Add its group to the sysctl net.ipv4.ping_group_range."
                );
            }
        }

        return await SendOverRawSocketAsync(address, TimeSpan.FromSeconds(settings.TimeoutSeconds), cancellationToken);
    }

    private static async Task<ProbeResult> SendOverRawSocketAsync(
        IPAddress address,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        try
        {
            using var ping = new Ping();
            var reply = await ping.SendPingAsync(address, timeout, cancellationToken: cancellationToken);
            return reply.Status is IPStatus.Success ? Replied : ProbeResult.Fail("The host did not reply.");
        }
        catch (PingException)
        {
            return ProbeResult.Fail("The host is unreachable.");
        }
    }

    private static bool IsV4(IPAddress address) => address.AddressFamily is AddressFamily.InterNetwork;

    private static Socket? TryOpen(IPAddress address, SocketType type)
    {
        try
        {
            return new(address.AddressFamily, type, IsV4(address) ? ProtocolType.Icmp : ProtocolType.IcmpV6);
        }
        catch (SocketException)
        {
            return null;
        }
    }
}
