using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Options;

namespace Jarvis.Simulator.Hosting;

/// <summary>Kestrel's socket transport with listeners that can be switched off one by one.</summary>
internal sealed class NodeListenerFactory(ILoggerFactory loggers) : IConnectionListenerFactory, IDisposable
{
    private readonly ConcurrentDictionary<IPEndPoint, NodeListener> listeners = new();
    private readonly List<Socket> reserved = [];

    /// <summary>The underlying transport. It can be replaced until the server starts.</summary>
    public IConnectionListenerFactory Sockets { get; set; } =
        new SocketTransportFactory(Options.Create(new SocketTransportOptions { IOQueueCount = 0 }), loggers);

    /// <summary>The certificate of each address that uses TLS.</summary>
    public Dictionary<IPEndPoint, X509Certificate2> Certificates { get; } = [];

    /// <summary>
    /// Binds the same port on all addresses. For port 0, retries until it finds a port that is free on all of them.
    /// </summary>
    /// <remarks>
    /// These sockets never listen, and stay bound until disposal. Linux lets a node's listener share the address, but
    /// does not assign the port to another socket while the node is off.
    /// </remarks>
    public IReadOnlyList<IPEndPoint> Reserve(IReadOnlyList<IPAddress> addresses, int port)
    {
        for (var attempt = 0; ; attempt++)
        {
            var bound = new List<Socket>();
            try
            {
                foreach (var address in addresses)
                {
                    bound.Add(Bind(new IPEndPoint(address, port == 0 && bound.Count > 0 ? Port(bound[0]) : port)));
                }

                reserved.AddRange(bound);
                return bound.ConvertAll(s => (IPEndPoint)s.LocalEndPoint!);
            }
            catch (SocketException) when (port == 0 && attempt < 50)
            {
                bound.ForEach(s => s.Dispose());
            }
            catch (SocketException)
            {
                bound.ForEach(s => s.Dispose());
                throw;
            }
        }
    }

    public async ValueTask<IConnectionListener> BindAsync(
        EndPoint endpoint,
        CancellationToken cancellationToken = default
    )
    {
        var address = (IPEndPoint)endpoint;
        var listener = await Sockets.BindAsync(address, cancellationToken);
        return listeners[address] = new NodeListener(Sockets, address, listener);
    }

    public NodeListener this[IPEndPoint address] => listeners[address];

    public void Dispose() => reserved.ForEach(s => s.Dispose());

    private static int Port(Socket socket) => ((IPEndPoint)socket.LocalEndPoint!).Port;

    private static Socket Bind(IPEndPoint endpoint)
    {
        var socket = new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(endpoint);
        return socket;
    }
}
