using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Jarvis.Server.Tests.World;

/// <summary>
/// Keeps the ports of a test's servers bound until the test ends. The address of a stopped server then refuses
/// connections and can be used again, instead of being assigned to a server of another test.
/// </summary>
internal sealed class ReservedPorts
{
    private readonly ConcurrentQueue<Socket> _sockets = new();

    /// <summary>Binds a socket that never listens, and returns its address. A listener can share that address.</summary>
    public IPEndPoint Reserve(IPEndPoint address)
    {
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        _sockets.Enqueue(socket);
        socket.Bind(address);
        return (IPEndPoint)socket.LocalEndPoint!;
    }

    public void Release()
    {
        while (_sockets.TryDequeue(out var socket))
        {
            socket.Dispose();
        }
    }
}
