using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Threading.Channels;
using Microsoft.AspNetCore.Connections;

namespace Jarvis.Server.Tests.World;

/// <summary>Accepts the connections of a real socket and those made in memory to its address.</summary>
internal sealed class MemoryListener : IConnectionListener
{
    private readonly Channel<ConnectionContext> _arrived = Channel.CreateUnbounded<ConnectionContext>();
    private readonly IConnectionListener _socket;
    private readonly IPEndPoint _address;

    public MemoryListener(IConnectionListener socket, IPEndPoint address, X509Certificate2? certificate)
    {
        (_socket, _address, Certificate) = (socket, address, certificate);
        MemoryNetwork.Add(address, this);
        _ = AcceptSocketsAsync();
    }

    public EndPoint EndPoint => _address;

    /// <summary>The certificate that a TLS handshake would present, or null if it is not known.</summary>
    public X509Certificate2? Certificate { get; }

    /// <summary>Returns the client's end of a new connection, or null if the listener has stopped.</summary>
    public Stream? Connect(bool skipsTls)
    {
        var connection = new MemoryConnection(_address, skipsTls);
        return _arrived.Writer.TryWrite(connection) ? connection.Client : null;
    }

    public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default) =>
        await _arrived.Reader.WaitToReadAsync(cancellationToken) && _arrived.Reader.TryRead(out var connection)
            ? connection
            : null;

    public ValueTask UnbindAsync(CancellationToken cancellationToken = default)
    {
        Stop();
        return _socket.UnbindAsync(cancellationToken);
    }

    public ValueTask DisposeAsync()
    {
        Stop();
        return _socket.DisposeAsync();
    }

    private void Stop()
    {
        MemoryNetwork.Remove(_address, this);
        _arrived.Writer.TryComplete();
        while (_arrived.Reader.TryRead(out var waiting))
        {
            waiting.Abort();
        }
    }

    private async Task AcceptSocketsAsync()
    {
        while (await _socket.AcceptAsync() is { } connection)
        {
            if (!_arrived.Writer.TryWrite(connection))
            {
                connection.Abort();
            }
        }
    }
}
