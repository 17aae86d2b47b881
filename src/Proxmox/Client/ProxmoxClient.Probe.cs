using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>
    /// Performs a TLS handshake and returns the server's certificate. No credential or request is sent.
    /// </summary>
    public static async Task<CertificateProbe> ProbeAsync(
        Uri endpoint,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        Endpoint.ValidateAddress(endpoint);
        using var timeoutSource = new RequestTimeoutSource(timeout, TimeProvider.System, cancellationToken);
        try
        {
            using var socket = new TcpClient();
            await socket.ConnectAsync(endpoint.IdnHost, endpoint.Port, timeoutSource.Token);
            return await HandshakeAsync(socket.GetStream(), endpoint, timeoutSource.Token);
        }
        catch (OperationCanceledException timedOut) when (!cancellationToken.IsCancellationRequested)
        {
            throw CreateException(
                ProxmoxFailure.Timeout,
                $"no TLS response within {timeout.TotalSeconds:0.#} s",
                timedOut
            );
        }
        catch (AuthenticationException exception)
        {
            throw CreateException(ProxmoxFailure.Tls, exception.Message, exception);
        }
        catch (Exception exception) when (exception is SocketException or IOException)
        {
            throw CreateException(ProxmoxFailure.Unreachable, exception.Message, exception);
        }

        ProxmoxException CreateException(ProxmoxFailure kind, string message, Exception inner) =>
            new(kind, $"{endpoint.Authority}: {message}", inner) { Endpoint = endpoint };
    }

    /// <summary>
    /// Checks whether the server with this certificate responds to an unauthenticated request like Proxmox VE.
    /// </summary>
    public static async Task<bool> IsProxmoxAsync(
        Uri endpoint,
        string fingerprint,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        using var timeoutSource = new RequestTimeoutSource(timeout, TimeProvider.System, cancellationToken);
        using var connection = ConnectAnonymously(endpoint, fingerprint, timeout);
        try
        {
            // Try the login page first, because it responds immediately. The API's 401 also works behind a reverse
            // proxy, but Proxmox delays it by 3 s.
            foreach (var path in (string[])["/", "/api2/json/version"])
            {
                using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(endpoint, path));
                using var response = await connection.Reads.SendAsync(request, timeoutSource.Token);
                if (
                    response.Headers.Server.ToString().StartsWith("pve-api-daemon", StringComparison.Ordinal)
                    || (path != "/" && response.StatusCode == HttpStatusCode.Unauthorized)
                )
                {
                    return true;
                }
            }

            return false;
        }
        catch (Exception exception)
            when (exception is HttpRequestException or IOException
                || (exception is OperationCanceledException && !cancellationToken.IsCancellationRequested)
            )
        {
            return false;
        }
    }

    private static Endpoint ConnectAnonymously(Uri endpoint, string fingerprint, TimeSpan timeout)
    {
        var options = new ProxmoxOptions
        {
            Endpoints = [endpoint],
            Fingerprints = [fingerprint],
            Credential = new ProxmoxCredential.Token(static () => ""),
            ConnectTimeout = timeout,
        };
        return new Endpoint(endpoint, new CertificateTrust(options), options);
    }

    private static async Task<CertificateProbe> HandshakeAsync(
        Stream stream,
        Uri endpoint,
        CancellationToken cancellationToken
    )
    {
        CertificateProbe? result = null;
        await using var tls = new SslStream(stream);
        await tls.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions
            {
                TargetHost = endpoint.IdnHost,
                CertificateChainPolicy = new X509ChainPolicy
                {
                    RevocationMode = X509RevocationMode.NoCheck,
                    DisableCertificateDownloads = true,
                },
                RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                {
                    result = certificate is X509Certificate2 leaf ? CreateProbeResult(leaf, chain, errors) : null;
                    return result is not null;
                },
            },
            cancellationToken
        );
        return result ?? throw new AuthenticationException("no certificate was presented");
    }

    private static CertificateProbe CreateProbeResult(X509Certificate2 leaf, X509Chain? chain, SslPolicyErrors errors)
    {
        var problems = chain
            ?.ChainStatus.Select(status => status.StatusInformation.Trim())
            .Where(text => text.Length > 0)
            ?? [];
        return new CertificateProbe
        {
            Fingerprint = CertificateTrust.GetFingerprint(leaf),
            Subject = leaf.Subject,
            Issuer = leaf.Issuer,
            Names =
            [
                .. leaf
                    .Extensions.OfType<X509SubjectAlternativeNameExtension>()
                    .SelectMany(names =>
                        names
                            .EnumerateDnsNames()
                            .Concat(names.EnumerateIPAddresses().Select(address => address.ToString()))
                    ),
            ],
            NotBefore = leaf.NotBefore,
            NotAfter = leaf.NotAfter,
            IsTrusted = errors == SslPolicyErrors.None,
            Problems =
            [
                .. problems.Distinct(),
                .. errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch)
                    ? ["The certificate was issued for a different host name."]
                    : (string[])[],
            ],
        };
    }
}
