using System.Net;
using System.Net.Sockets;

namespace Jarvis.Proxmox.Tests;

/// <summary>
/// Forwards TCP traffic to an endpoint. Can drop all traffic while connections stay open, like a node that lost power.
/// </summary>
internal sealed class TcpRelay : IDisposable
{
    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly Uri endpoint;
    private readonly CancellationTokenSource shutdown = new();
    private volatile bool isDropping;

    public TcpRelay(Uri endpoint)
    {
        this.endpoint = endpoint;
        listener.Start();
        _ = AcceptAsync();
    }

    public Uri Address => new($"https://{listener.LocalEndpoint}");

    public void DropAllTraffic() => isDropping = true;

    public void Dispose()
    {
        shutdown.Cancel();
        listener.Dispose();
        shutdown.Dispose();
    }

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
            {
                _ = ServeAsync(await listener.AcceptTcpClientAsync(shutdown.Token), shutdown.Token);
            }
        }
        catch (Exception exception)
            when (exception is OperationCanceledException or SocketException or ObjectDisposedException) { }
    }

    private async Task ServeAsync(TcpClient downstream, CancellationToken cancellationToken)
    {
        using var upstream = new TcpClient();
        using (downstream)
        {
            try
            {
                await upstream.ConnectAsync(endpoint.Host, endpoint.Port, cancellationToken);
                await Task.WhenAny(
                    ForwardAsync(downstream.GetStream(), upstream.GetStream(), cancellationToken),
                    ForwardAsync(upstream.GetStream(), downstream.GetStream(), cancellationToken)
                );
            }
            catch (Exception exception) when (exception is OperationCanceledException or SocketException) { }
        }
    }

    private async Task ForwardAsync(NetworkStream from, NetworkStream to, CancellationToken cancellationToken)
    {
        var buffer = new byte[16 * 1024];
        while (await from.ReadAsync(buffer, cancellationToken) is var read and > 0)
        {
            if (!isDropping)
            {
                await to.WriteAsync(buffer.AsMemory(0, read), cancellationToken);
            }
        }
    }
}
