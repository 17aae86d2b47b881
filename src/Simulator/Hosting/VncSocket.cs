using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using Jarvis.Simulator.Api;
using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Vnc;

namespace Jarvis.Simulator.Hosting;

/// <summary>
/// A graphical console behind vncproxy. As in Proxmox, it disconnects without a message when the guest or its task
/// stops.
/// </summary>
internal sealed class VncSocket(WebSocket socket, ApiCall call, ConsolePorts.Reservation reservation)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    public async Task ServeAsync(CancellationToken cancellationToken)
    {
        // The simulator has no node consoles to draw.
        var guest = call.Path.ContainsKey("vmid") ? call.Cluster.Read(c => c.FindGuest(call.VmId)) : null;
        if (guest is null)
        {
            await socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, cancellationToken);
            return;
        }

        var tty = call.Cluster.Read(c => new GuestTty(c, guest, isDisplay: true));
        await using var stream = WebSocketStream.Create(socket, WebSocketMessageType.Binary);
        var hasEnded = await RunUntilFirstEndsAsync(
            token => WaitForStopAsync(tty, token),
            token =>
                call.Context.Consoles.VncServer is { } server
                    ? ForwardAsync(stream, server, token)
                    : new RfbServer(stream, call.Cluster, tty).ServeAsync(reservation.VncPassword!, token),
            cancellationToken
        );
        if (hasEnded && socket.State is WebSocketState.Open or WebSocketState.CloseReceived)
        {
            await socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, cancellationToken);
        }
    }

    private static async Task ForwardAsync(
        WebSocketStream client,
        IPEndPoint server,
        CancellationToken cancellationToken
    )
    {
        using var tcp = new TcpClient { NoDelay = true };
        await tcp.ConnectAsync(server, cancellationToken);
        var remote = tcp.GetStream();
        await RunUntilFirstEndsAsync(
            token => client.CopyToAsync(remote, token),
            token => remote.CopyToAsync(client, token),
            cancellationToken
        );
    }

    /// <summary>Returns false if the first operation to end failed, which means that a peer disconnected.</summary>
    private static async Task<bool> RunUntilFirstEndsAsync(
        Func<CancellationToken, Task> first,
        Func<CancellationToken, Task> second,
        CancellationToken cancellationToken
    )
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Task[] tasks = [first(ended.Token), second(ended.Token)];
        var completed = await Task.WhenAny(tasks);
        await ended.CancelAsync();
        await Task.WhenAll(tasks).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return completed.IsCompletedSuccessfully;
    }

    private async Task WaitForStopAsync(GuestTty tty, CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(PollInterval, TimeProvider.System);
        while (call.Cluster.Read(_ => tty.IsAlive && reservation.Worker.Running))
        {
            await timer.WaitForNextTickAsync(cancellationToken);
        }
    }
}
