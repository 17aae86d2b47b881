using System.Net;
using System.Net.Sockets;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>Loopback ports for programs that cannot pick a free port themselves.</summary>
internal static class Loopback
{
    public static int FreePort() => TestPorts.Next();

    public static async Task WaitForListenerAsync(int port)
    {
        using var work = ExternalWork.Begin();
        await Polling.UntilAsync($"a listener on port {port}", async () =>
        {
            try
            {
                using var client = new TcpClient();
                await client.ConnectAsync(IPAddress.Loopback, port, TestContext.Current.CancellationToken);
                return true;
            }
            catch (SocketException)
            {
                return false;
            }
        });
    }
}
