using System.Net;
using System.Net.Sockets;

namespace Jarvis.Proxmox.Tests;

/// <summary>Passes bytes on to an endpoint until it falls silent, as a node that lost its power: connections stay open.</summary>
internal sealed class Relay : IDisposable
{
    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly Uri endpoint;
    private readonly CancellationTokenSource over = new();
    private volatile bool isSilent;

    public Relay(Uri endpoint)
    {
        this.endpoint = endpoint;
        listener.Start();
        _ = AcceptAsync();
    }

    public Uri Address => new($"https://{listener.LocalEndpoint}");

    public void Silence() => isSilent = true;

    public void Dispose()
    {
        over.Cancel();
        listener.Dispose();
        over.Dispose();
    }

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
            {
                _ = ServeAsync(await listener.AcceptTcpClientAsync(over.Token), over.Token);
            }
        }
        catch (Exception ended) when (ended is OperationCanceledException or SocketException or ObjectDisposedException)
        { }
    }

    private async Task ServeAsync(TcpClient near, CancellationToken stop)
    {
        using var far = new TcpClient();
        using (near)
        {
            try
            {
                await far.ConnectAsync(endpoint.Host, endpoint.Port, stop);
                await Task.WhenAny(
                    PassAsync(near.GetStream(), far.GetStream(), stop),
                    PassAsync(far.GetStream(), near.GetStream(), stop)
                );
            }
            catch (Exception ended) when (ended is OperationCanceledException or SocketException) { }
        }
    }

    private async Task PassAsync(NetworkStream from, NetworkStream to, CancellationToken stop)
    {
        var buffer = new byte[16 * 1024];
        while (await from.ReadAsync(buffer, stop) is var read and > 0)
        {
            if (!isSilent)
            {
                await to.WriteAsync(buffer.AsMemory(0, read), stop);
            }
        }
    }
}
