using System.Globalization;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;

namespace Jarvis.Proxmox;

/// <summary>
/// An open terminal. Dispose it to disconnect. Supports one reader and concurrent writers. Read the output
/// continuously: Proxmox applies no backpressure and buffers unread output in the node's memory.
/// </summary>
public sealed class ProxmoxTerminal : IDisposable
{
    // Proxmox accepts WebSocket frames of up to 128 KiB and does not support fragmentation.
    internal const int MaxChunkBytes = 64 * 1024;
    private readonly WebSocket socket;
    private readonly RequestContext call;
    private readonly SemaphoreSlim sendLock = new(1, 1);
    private ReadOnlyMemory<byte> initialOutput;
    private volatile bool isDisposed;

    internal ProxmoxTerminal(WebSocket socket, RequestContext requestContext, ReadOnlyMemory<byte> initialOutput)
    {
        this.socket = socket;
        this.call = requestContext;
        this.initialOutput = initialOutput;
    }

    /// <summary>
    /// Reads the next terminal output. Returns 0 once Proxmox has closed the terminal, for which it gives no reason.
    /// </summary>
    /// <exception cref="ProxmoxException">The connection was lost.</exception>
    public async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        if (initialOutput.Length > 0)
        {
            var first = initialOutput[..Math.Min(initialOutput.Length, buffer.Length)];
            first.CopyTo(buffer);
            initialOutput = initialOutput[first.Length..];
            return first.Length;
        }

        try
        {
            while (true)
            {
                var received = await socket.ReceiveAsync(buffer, cancellationToken);
                if (received.Count > 0 || received.MessageType == WebSocketMessageType.Close)
                {
                    return received.Count;
                }
            }
        }
        catch (Exception failure) when (IsNormalClose(failure))
        {
            return 0;
        }
        catch (Exception failure)
            when (failure is WebSocketException
                || failure is OperationCanceledException && !cancellationToken.IsCancellationRequested
            )
        {
            throw call.CreateException(
                ProxmoxFailure.Unreachable,
                (failure.InnerException ?? failure).Message,
                failure
            );
        }
    }

    /// <summary>Sends keyboard input. Does not fail on a closed terminal; only reads report that.</summary>
    public async Task TypeAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        for (; bytes.Length > 0; bytes = bytes[Math.Min(bytes.Length, MaxChunkBytes)..])
        {
            var chunk = bytes[..Math.Min(bytes.Length, MaxChunkBytes)];
            var header = Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"0:{chunk.Length}:"));
            await SendAsync((byte[])[.. header, .. chunk.Span], cancellationToken);
        }
    }

    public Task ResizeAsync(int columns, int rows, CancellationToken cancellationToken) =>
        SendAsync(
            Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"1:{columns}:{rows}:")),
            cancellationToken
        );

    public void Dispose()
    {
        isDisposed = true;
        socket.Dispose();
    }

    /// <summary>
    /// Whether the terminal was closed locally or by Proxmox, which closes the TCP connection without a WebSocket close
    /// frame.
    /// </summary>
    private bool IsNormalClose(Exception failure) =>
        isDisposed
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

    internal async Task SendAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken)
    {
        await sendLock.WaitAsync(cancellationToken);
        try
        {
            await socket.SendAsync(frame, WebSocketMessageType.Binary, true, cancellationToken);
        }
        catch (Exception failure)
            when (failure is WebSocketException or ObjectDisposedException
                || isDisposed && failure is OperationCanceledException
            ) { }
        finally
        {
            sendLock.Release();
        }
    }
}
