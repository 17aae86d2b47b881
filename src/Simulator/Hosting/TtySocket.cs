using System.Globalization;
using System.Net.WebSockets;
using System.Text;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Hosting;

/// <summary>
/// A guest's console behind termproxy. As in Proxmox, it disconnects without a message when the guest stops.
/// </summary>
internal sealed class TtySocket(WebSocket socket, VirtualCluster cluster, int vmId)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    public async Task ServeAsync(byte[] buffer, CancellationToken cancellationToken)
    {
        var (tty, error, banner) = cluster.Read(c =>
        {
            var guest = c.FindGuest(vmId) ?? throw new IOException($"guest {vmId} no longer exists");
            var console = new GuestTty(c, guest);
            return console.GetError() is { } reason ? (console, reason, "") : (console, null, console.GetBanner());
        });
        await SendAsync(error ?? banner, cancellationToken);
        if (error is not null)
        {
            return;
        }

        using var sessionEnded = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var watchTask = WaitForGuestStopAsync(tty, sessionEnded.Token);
        var receiveTask = ReceiveInputAsync(tty, buffer, sessionEnded.Token);
        await Task.WhenAny(watchTask, receiveTask);
        await sessionEnded.CancelAsync();
        await Task.WhenAll(watchTask, receiveTask);
    }

    private async Task WaitForGuestStopAsync(GuestTty tty, CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(PollInterval, TimeProvider.System);
        while (cluster.Read(_ => tty.IsAlive))
        {
            await timer.WaitForNextTickAsync(cancellationToken);
        }
    }

    private async Task ReceiveInputAsync(GuestTty tty, byte[] buffer, CancellationToken cancellationToken)
    {
        while (
            await socket.ReceiveAsync(buffer.AsMemory(), cancellationToken)
                is { MessageType: not WebSocketMessageType.Close } received
        )
        {
            var frame = buffer.AsMemory(0, received.Count);
            if (ParseResize(frame.Span) is var (columns, rows))
            {
                tty.Columns = columns;
                tty.Rows = rows;
            }
            else if (
                ConsoleSocket.ParseInput(frame) is { Length: > 0 } input
                && cluster.Read(_ => tty.HandleInput(input.Span)) is { Length: > 0 } output
            )
            {
                await SendAsync(output, cancellationToken);
            }
        }
    }

    /// <summary>Parses a resize frame, <c>1:COLUMNS:ROWS:</c>.</summary>
    private static (int Columns, int Rows)? ParseResize(ReadOnlySpan<byte> frame) =>
        Encoding.ASCII.GetString(frame[..Math.Min(frame.Length, 20)]).Split(':') is ["1", var columns, var rows, ""]
        && int.TryParse(columns, NumberStyles.None, CultureInfo.InvariantCulture, out var width)
        && int.TryParse(rows, NumberStyles.None, CultureInfo.InvariantCulture, out var height)
            ? (width, height)
            : null;

    private async Task SendAsync(string text, CancellationToken cancellationToken) =>
        await socket.SendAsync(Encoding.UTF8.GetBytes(text), WebSocketMessageType.Binary, true, cancellationToken);
}
