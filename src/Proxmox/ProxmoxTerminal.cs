using System.Globalization;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;

namespace Jarvis.Proxmox;

/// <summary>An open terminal; dispose of it to hang up. One may read while others write. What it says must be read all the time:
/// Proxmox holds nothing back, but keeps in the memory of its node what nobody reads.</summary>
public sealed class ProxmoxTerminal : IDisposable
{
    // Proxmox takes websocket frames of up to 128 KiB, and none that are cut.
    private const int MostAtOnce = 64 * 1024;
    private readonly WebSocket socket;
    private readonly Call call;
    private readonly SemaphoreSlim sending = new(1, 1);
    private ReadOnlyMemory<byte> early;
    private volatile bool isOver;

    internal ProxmoxTerminal(WebSocket socket, Call call, ReadOnlyMemory<byte> early) =>
        (this.socket, this.call, this.early) = (socket, call, early);

    /// <summary>Waits for what it says next; 0 once Proxmox has hung up, which it does without a reason.</summary>
    /// <exception cref="ProxmoxException">The connection broke.</exception>
    public async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        if (early.Length > 0)
        {
            var first = early[..Math.Min(early.Length, buffer.Length)];
            first.CopyTo(buffer);
            early = early[first.Length..];
            return first.Length;
        }

        try
        {
            while (true)
            {
                var heard = await socket.ReceiveAsync(buffer, cancellationToken);
                if (heard.Count > 0 || heard.MessageType == WebSocketMessageType.Close)
                {
                    return heard.Count;
                }
            }
        }
        catch (Exception failure) when (IsEnd(failure))
        {
            return 0;
        }
        catch (Exception failure)
            when (failure is WebSocketException
                || failure is OperationCanceledException && !cancellationToken.IsCancellationRequested
            )
        {
            throw call.Failure(ProxmoxFailure.Unreachable, (failure.InnerException ?? failure).Message, failure);
        }
    }

    /// <summary>Types; of a terminal that is over nothing is told here, but to who reads.</summary>
    public async Task TypeAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        for (; bytes.Length > 0; bytes = bytes[Math.Min(bytes.Length, MostAtOnce)..])
        {
            var piece = bytes[..Math.Min(bytes.Length, MostAtOnce)];
            var head = Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"0:{piece.Length}:"));
            await SendAsync((byte[])[.. head, .. piece.Span], cancellationToken);
        }
    }

    public Task ResizeAsync(int columns, int rows, CancellationToken cancellationToken) =>
        SendAsync(
            Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"1:{columns}:{rows}:")),
            cancellationToken
        );

    public void Dispose()
    {
        isOver = true;
        socket.Dispose();
    }

    /// <summary>Hung up here, or by Proxmox, which closes the connection below the websocket.</summary>
    private bool IsEnd(Exception failure) =>
        isOver
            ? failure is WebSocketException or OperationCanceledException or ObjectDisposedException
            : failure
                is WebSocketException
                {
                    WebSocketErrorCode: WebSocketError.ConnectionClosedPrematurely,
                    InnerException: null
                        or IOException
                        {
                            InnerException: SocketException { SocketErrorCode: SocketError.ConnectionReset }
                        },
                };

    private async Task SendAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken)
    {
        await sending.WaitAsync(cancellationToken);
        try
        {
            await socket.SendAsync(frame, WebSocketMessageType.Binary, true, cancellationToken);
        }
        catch (Exception failure)
            when (failure is WebSocketException or ObjectDisposedException
                || isOver && failure is OperationCanceledException
            ) { }
        finally
        {
            sending.Release();
        }
    }
}
