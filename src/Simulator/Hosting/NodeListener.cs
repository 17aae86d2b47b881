using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;

namespace Jarvis.Simulator.Hosting;

/// <summary>A node's listener. It can stop listening and drop its connections to simulate a power loss.</summary>
internal sealed class NodeListener(
    IConnectionListenerFactory sockets,
    IPEndPoint address,
    IConnectionListener initialListener
) : IConnectionListener
{
    private readonly ConcurrentDictionary<ConnectionContext, byte> connections = new();
    private readonly SemaphoreSlim gate = new(1, 1);
    private IConnectionListener? current = initialListener;
    private TaskCompletionSource resumed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool closed;

    public EndPoint EndPoint => address;

    public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default)
    {
        while (!closed)
        {
            var listener = current;
            var resumedTask = resumed.Task;
            if (listener is null)
            {
                await resumedTask.WaitAsync(cancellationToken);
                continue;
            }

            try
            {
                if (await listener.AcceptAsync(cancellationToken) is { } connection)
                {
                    return Track(connection);
                }
            }
            catch (SocketException) when (current != listener) { }
            catch (ObjectDisposedException) when (current != listener) { }
        }

        return null;
    }

    /// <summary>Starts or stops listening. Stopping resets the open connections.</summary>
    public async Task SetListeningAsync(bool listening, CancellationToken cancellationToken)
    {
        await gate.WaitAsync(cancellationToken);
        try
        {
            if (closed || listening == (current is not null))
            {
                return;
            }

            if (listening)
            {
                current = await sockets.BindAsync(address, cancellationToken);
                Interlocked
                    .Exchange(ref resumed, new(TaskCreationOptions.RunContinuationsAsynchronously))
                    .TrySetResult();
                return;
            }

            var old = Interlocked.Exchange(ref current, null);
            await old!.UnbindAsync(cancellationToken);
            await old.DisposeAsync();
            DropConnections("the node lost power");
        }
        finally
        {
            gate.Release();
        }
    }

    public void DropConnections(string reason)
    {
        foreach (var connection in connections.Keys)
        {
            connection.Abort(new ConnectionAbortedException(reason));
        }
    }

    public async ValueTask UnbindAsync(CancellationToken cancellationToken = default)
    {
        closed = true;
        resumed.TrySetResult();
        if (current is { } listener)
        {
            await listener.UnbindAsync(cancellationToken);
        }
    }

    public async ValueTask DisposeAsync()
    {
        closed = true;
        resumed.TrySetResult();
        if (current is { } listener)
        {
            await listener.DisposeAsync();
        }

        gate.Dispose();
    }

    private ConnectionContext Track(ConnectionContext connection)
    {
        connections[connection] = 0;
        connection.ConnectionClosed.Register(() => connections.TryRemove(connection, out _));
        return connection;
    }
}
