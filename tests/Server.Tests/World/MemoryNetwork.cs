using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Net.WebSockets;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.Http.Connections.Client;

namespace Jarvis.Server.Tests.World;

/// <summary>
/// Connects HTTP clients to the web servers of this process without a socket. Data in transit is then queued work of
/// the thread pool, which a step of the <see cref="TestClock"/> waits for.
/// </summary>
internal static class MemoryNetwork
{
    private static readonly ConcurrentDictionary<IPEndPoint, MemoryListener> Listeners = new();

    public static void Add(IPEndPoint address, MemoryListener listener) => Listeners[address] = listener;

    public static void Remove(IPEndPoint address, MemoryListener listener) =>
        Listeners.TryRemove(KeyValuePair.Create(address, listener));

    public static SocketsHttpHandler CreateHandler(SocketsHttpHandler? handler = null)
    {
        handler ??= new();
        Configure(handler);
        return handler;
    }

    /// <summary>Makes the handler connect in memory. Other addresses are still reached through a socket.</summary>
    public static void Configure(SocketsHttpHandler handler)
    {
        var connect = handler.ConnectCallback;
        // The handler measures this timeout in real time.
        handler.ConnectTimeout = TestTimeout.Hang;
        handler.ConnectCallback = async (context, cancellationToken) =>
        {
            if (connect is null)
            {
                return TryConnect(ParseAddress(context.DnsEndPoint), handler, context)
                    ?? await ConnectSocketAsync(context.DnsEndPoint, cancellationToken);
            }

            // The handler's own callback decides where it may connect.
            using var work = ExternalWork.Begin();
            var stream = await connect(context, cancellationToken);
            if (
                TryConnect((stream as NetworkStream)?.Socket.RemoteEndPoint as IPEndPoint, handler, context)
                is not { } memory
            )
            {
                return stream;
            }

            await stream.DisposeAsync();
            return memory;
        };
    }

    /// <summary>Makes a hub client open its WebSocket in memory.</summary>
    public static void Configure(HttpConnectionOptions options)
    {
        options.SkipNegotiation = true;
        options.Transports = HttpTransportType.WebSockets;
        options.WebSocketFactory = async (context, cancellationToken) =>
        {
            var socket = new ClientWebSocket();
            foreach (var (name, value) in options.Headers)
            {
                socket.Options.SetRequestHeader(name, value);
            }

            using var http = new HttpMessageInvoker(CreateHandler(new() { UseCookies = false }));
            await socket.ConnectAsync(context.Uri, http, cancellationToken);
            return socket;
        };
    }

    private static IPEndPoint? ParseAddress(DnsEndPoint endpoint) =>
        IPAddress.TryParse(endpoint.Host is "localhost" ? "127.0.0.1" : endpoint.Host, out var address)
            ? new(address, endpoint.Port)
            : null;

    private static Stream? TryConnect(
        IPEndPoint? address,
        SocketsHttpHandler handler,
        SocketsHttpConnectionContext context
    )
    {
        if (address is { Address.IsIPv4MappedToIPv6: true })
        {
            address = new(address.Address.MapToIPv4(), address.Port);
        }

        if (address is null || !Listeners.TryGetValue(address, out var listener))
        {
            return null;
        }

        // Handshakes would take half of the tests' CPU time. A client that has not pinned the certificate gets a real one.
        var skipsTls =
            context.InitialRequestMessage.RequestUri!.Scheme is "https" or "wss"
            && listener.Certificate is { } certificate
            && handler.SslOptions.RemoteCertificateValidationCallback is { } validate
            && validate(handler, certificate, null, SslPolicyErrors.RemoteCertificateChainErrors);
        var stream = listener.Connect(skipsTls);
        return skipsTls && stream is not null ? new SkippedTlsStream(stream) : stream;
    }

    private static async Task<Stream> ConnectSocketAsync(DnsEndPoint endpoint, CancellationToken cancellationToken)
    {
        using var work = ExternalWork.Begin();
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(endpoint, cancellationToken);
            return new MarkedSocketStream(socket, TestWork.Current);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
