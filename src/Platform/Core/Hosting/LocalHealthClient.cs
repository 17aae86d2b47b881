using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;

namespace Jarvis.Platform.Core;

/// <summary>Requests a health endpoint from the Jarvis server on this machine, over a new connection each time.</summary>
internal static class LocalHealthClient
{
    public const string LivePath = "/api/health/live";
    public const string ReadyPath = "/api/health/ready";

    [Limit("Time in which the server must answer `jarvis health`")]
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <param name="listener">The address and port that the server listens on. The address may be a wildcard.</param>
    /// <param name="useTls">Whether the server uses TLS there.</param>
    /// <param name="path">The endpoint.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <exception cref="HttpRequestException">The connection failed, or the server did not respond in time.</exception>
    public static async Task<HttpStatusCode> GetStatusAsync(
        IPEndPoint listener,
        bool useTls,
        string path,
        CancellationToken cancellationToken
    )
    {
        using var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            ConnectCallback = (_, token) => ConnectAsync(listener, token),
            SslOptions = new()
            {
                // The request stays on this machine and carries no secret, and the certificate need not name localhost.
                RemoteCertificateValidationCallback = (_, certificate, _, _) => certificate is not null,
                CertificateChainPolicy = new()
                {
                    DisableCertificateDownloads = true,
                    RevocationMode = X509RevocationMode.NoCheck,
                    TrustMode = X509ChainTrustMode.CustomRootTrust,
                },
            },
        };
        using var client = new HttpClient(handler, disposeHandler: false).WithoutTimeout();
        using var timeout = OutboundTransport.Default.StartTimeout(Timeout, cancellationToken);
        var url = new UriBuilder(useTls ? "https" : "http", "localhost", listener.Port, path).Uri;
        try
        {
            using var response = await client.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, timeout.Token);
            return response.StatusCode;
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            throw new HttpRequestException($"No response within {Durations.FormatSeconds(Timeout)}.", e);
        }
    }

    private static async ValueTask<Stream> ConnectAsync(IPEndPoint listener, CancellationToken cancellationToken)
    {
        // A listener on :: also accepts IPv4, and ::1 does not exist where IPv6 is disabled.
        var isWildcard = listener.Address.Equals(IPAddress.Any) || listener.Address.Equals(IPAddress.IPv6Any);
        var target = isWildcard ? IPAddress.Loopback : listener.Address;
        var source = target.AddressFamily == AddressFamily.InterNetworkV6 ? IPAddress.IPv6Loopback : IPAddress.Loopback;
        var socket = new Socket(target.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            // Behind a reverse proxy, the server accepts direct requests only from a loopback source address.
            socket.Bind(new IPEndPoint(source, 0));
            await socket.ConnectAsync(target, listener.Port, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
