using System.Globalization;
using System.Net.WebSockets;
using System.Text;

namespace Jarvis.Simulator.Hosting;

/// <summary>A guest's console behind termproxy. As the real one it hangs up without a word when the guest stops.</summary>
internal sealed class TtySocket(WebSocket socket, VirtualCluster cluster, int vmId)
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(100);

    public async Task ServeAsync(byte[] buffer, CancellationToken cancellationToken)
    {
        var (tty, trouble, greeting) = cluster.Read(c =>
        {
            var guest = c.FindGuest(vmId) ?? throw new IOException($"{vmId} is gone");
            var made = new GuestTty(c, guest);
            return made.Trouble() is { } why ? (made, why, "") : (made, null, made.Greet());
        });
        await SayAsync(trouble ?? greeting, cancellationToken);
        if (trouble is not null)
        {
            return;
        }

        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var watching = WatchAsync(tty, over.Token);
        var listening = ListenAsync(tty, buffer, over.Token);
        await Task.WhenAny(watching, listening);
        await over.CancelAsync();
        await Task.WhenAll(watching, listening);
    }

    private async Task WatchAsync(GuestTty tty, CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(LookEvery, TimeProvider.System);
        while (cluster.Read(_ => tty.Lives))
        {
            await timer.WaitForNextTickAsync(cancellationToken);
        }
    }

    private async Task ListenAsync(GuestTty tty, byte[] buffer, CancellationToken cancellationToken)
    {
        while (
            await socket.ReceiveAsync(buffer.AsMemory(), cancellationToken)
                is { MessageType: not WebSocketMessageType.Close } got
        )
        {
            var frame = buffer.AsMemory(0, got.Count);
            if (Size(frame.Span) is var (columns, rows))
            {
                (tty.Columns, tty.Rows) = (columns, rows);
            }
            else if (
                ConsoleSocket.Input(frame) is { Length: > 0 } typed
                && cluster.Read(_ => tty.Type(typed.Span)) is { Length: > 0 } said
            )
            {
                await SayAsync(said, cancellationToken);
            }
        }
    }

    /// <summary>Of <c>1:COLUMNS:ROWS:</c>.</summary>
    private static (int Columns, int Rows)? Size(ReadOnlySpan<byte> frame) =>
        Encoding.ASCII.GetString(frame[..Math.Min(frame.Length, 20)]).Split(':') is ["1", var columns, var rows, ""]
        && int.TryParse(columns, NumberStyles.None, CultureInfo.InvariantCulture, out var width)
        && int.TryParse(rows, NumberStyles.None, CultureInfo.InvariantCulture, out var height)
            ? (width, height)
            : null;

    private async Task SayAsync(string text, CancellationToken cancellationToken) =>
        await socket.SendAsync(Encoding.UTF8.GetBytes(text), WebSocketMessageType.Binary, true, cancellationToken);
}
