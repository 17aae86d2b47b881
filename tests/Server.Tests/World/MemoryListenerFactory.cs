using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Connections;

namespace Jarvis.Server.Tests.World;

/// <summary>A Kestrel transport that listens both on a real socket and in the <see cref="MemoryNetwork"/>.</summary>
/// <param name="sockets">The real transport.</param>
/// <param name="ports">The ports of the test that built the server.</param>
/// <param name="certificates">The certificates of those TLS listeners whose handshake may be skipped.</param>
internal sealed class MemoryListenerFactory(
    IConnectionListenerFactory sockets,
    ReservedPorts ports,
    IReadOnlyDictionary<IPEndPoint, X509Certificate2>? certificates
) : IConnectionListenerFactory
{
    public async ValueTask<IConnectionListener> BindAsync(
        EndPoint endpoint,
        CancellationToken cancellationToken = default
    )
    {
        // The simulator, which supplies the certificates, has already chosen its port.
        if (
            endpoint is IPEndPoint { AddressFamily: AddressFamily.InterNetwork } requested
            && (requested.Port == 0 || certificates is not null)
        )
        {
            endpoint = ports.Reserve(requested);
        }

        var listener = await sockets.BindAsync(endpoint, cancellationToken);
        return listener.EndPoint is IPEndPoint address
            ? new MemoryListener(listener, address, certificates?.GetValueOrDefault(address))
            : listener;
    }
}
