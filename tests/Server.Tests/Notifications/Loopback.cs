using System.Net;
using System.Net.Sockets;

namespace Jarvis.Server.Tests.Notifications;

/// <summary>Loopback ports for programs that cannot pick a free port themselves.</summary>
internal static class Loopback
{
    public static int FreePort() => TestPorts.Next();

    public static async Task WaitForListenerAsync(int port)
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        for (var remaining = 1_200; ; remaining--)
        {
            try
            {
                using var client = new TcpClient();
                await client.ConnectAsync(IPAddress.Loopback, port, cancellationToken);
                return;
            }
            catch (SocketException) when (remaining > 0)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(25), TimeProvider.System, cancellationToken);
            }
        }
    }
}
