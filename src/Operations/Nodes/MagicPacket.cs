using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Jarvis.Operations.Nodes;

/// <summary>The Wake-on-LAN magic packet: six 0xFF bytes followed by the MAC address repeated 16 times.</summary>
internal static class MagicPacket
{
    public static byte[] Create(PhysicalAddress macAddress) =>
        [
            .. Enumerable.Repeat(byte.MaxValue, 6),
            .. Enumerable.Repeat(macAddress.GetAddressBytes(), 16).SelectMany(bytes => bytes),
        ];

    /// <summary>Sends the packet. A limited broadcast goes out on every local network.</summary>
    /// <exception cref="SocketException">The packet could not be sent on any network.</exception>
    public static async Task SendAsync(
        PhysicalAddress macAddress,
        IPEndPoint destination,
        CancellationToken cancellationToken
    )
    {
        // The OS sends to 255.255.255.255 on only one interface, which the source address selects.
        IReadOnlyList<IPAddress> sourceAddresses = destination.Address.Equals(IPAddress.Broadcast)
            ? GetLocalAddresses()
            : [IPAddress.Any];
        var packet = Create(macAddress);
        var sent = 0;
        var lastError = new SocketException((int)SocketError.NetworkUnreachable);
        foreach (var address in sourceAddresses)
        {
            try
            {
                using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp)
                {
                    EnableBroadcast = true,
                };
                socket.Bind(new IPEndPoint(address, 0));
                await socket.SendToAsync(packet, destination, cancellationToken);
                sent++;
            }
            catch (SocketException e)
            {
                lastError = e;
            }
        }

        if (sent == 0)
        {
            throw lastError;
        }
    }

    private static IReadOnlyList<IPAddress> GetLocalAddresses() =>
        [
            .. from networkInterface in NetworkInterface.GetAllNetworkInterfaces()
            where
                networkInterface
                    is {
                        OperationalStatus: OperationalStatus.Up,
                        NetworkInterfaceType: not NetworkInterfaceType.Loopback
                    }
            from address in networkInterface.GetIPProperties().UnicastAddresses
            where address.Address.AddressFamily is AddressFamily.InterNetwork
            select address.Address,
        ];
}
