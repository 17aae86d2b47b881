using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Jarvis.Server.Tools;

/// <summary>What a network card listens for while its machine is off: six bytes of ones, and its own address sixteen times.</summary>
internal static class MagicPacket
{
    public static byte[] For(PhysicalAddress card) =>
        [
            .. Enumerable.Repeat(byte.MaxValue, 6),
            .. Enumerable.Repeat(card.GetAddressBytes(), 16).SelectMany(bytes => bytes),
        ];

    /// <summary>Sends it; from every network of this machine when it is for all that hear it.</summary>
    /// <exception cref="SocketException">No network took it.</exception>
    public static async Task SendAsync(PhysicalAddress card, IPEndPoint to, CancellationToken cancellationToken)
    {
        // The system sends to 255.255.255.255 on one network alone, which the sender's own address chooses.
        IReadOnlyList<IPAddress> from = to.Address.Equals(IPAddress.Broadcast) ? Own() : [IPAddress.Any];
        var (packet, sent, trouble) = (For(card), 0, new SocketException((int)SocketError.NetworkUnreachable));
        foreach (var address in from)
        {
            try
            {
                using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp)
                {
                    EnableBroadcast = true,
                };
                socket.Bind(new IPEndPoint(address, 0));
                await socket.SendToAsync(packet, to, cancellationToken);
                sent++;
            }
            catch (SocketException e)
            {
                trouble = e;
            }
        }

        if (sent == 0)
        {
            throw trouble;
        }
    }

    private static IReadOnlyList<IPAddress> Own() =>
        [
            .. from card in NetworkInterface.GetAllNetworkInterfaces()
            where
                card
                    is {
                        OperationalStatus: OperationalStatus.Up,
                        NetworkInterfaceType: not NetworkInterfaceType.Loopback
                    }
            from address in card.GetIPProperties().UnicastAddresses
            where address.Address.AddressFamily is AddressFamily.InterNetwork
            select address.Address,
        ];
}
