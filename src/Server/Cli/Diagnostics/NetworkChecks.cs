using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>Checks the server's listening port and TLS certificates.</summary>
internal static class NetworkChecks
{
    private static readonly TimeSpan CertificateExpiryWarning = TimeSpan.FromDays(14);
    private static readonly TimeSpan CaExpiryWarning = TimeSpan.FromDays(90);

    public static IEnumerable<CheckResult> Run(IConfiguration configuration, DataFolder data, bool running)
    {
        var server = configuration.GetSection("Server").Get<ServerOptions>() ?? new();
        var tls = configuration.GetSection("Tls").Get<TlsOptions>() ?? new();
        yield return CheckPort(server, running);
        if (tls.HasCertificateFile)
        {
            yield return CheckCertificate(
                tls.CertificateFile,
                "renew the certificate; the server reloads the files automatically",
                CertificateExpiryWarning
            );
        }

        if (File.Exists(data.File("tls/ca.pem")))
        {
            yield return CheckCertificate(
                data.File("tls/ca.pem"),
                $"stop the server, delete {data.File("tls")}, start the server, and install the new ca.pem "
                    + $"wherever the old one is trusted",
                CaExpiryWarning
            );
        }

        if (File.Exists(data.File("tls/server.pem")))
        {
            yield return CheckCertificate(
                data.File("tls/server.pem"),
                "start the server; it renews its own certificate 30 days before expiry",
                CertificateExpiryWarning
            );
        }
    }

    private static CheckResult CheckPort(ServerOptions server, bool running)
    {
        var name = $"Port: {new IPEndPoint(server.Listen ?? IPAddress.Loopback, server.Port)}";
        if (server.Port == 0)
        {
            return new(CheckStatus.Ok, "Port: any free port");
        }

        try
        {
            using var listener = new TcpListener(server.Listen ?? IPAddress.Loopback, server.Port);
            if (IPAddress.IPv6Any.Equals(server.Listen))
            {
                listener.Server.DualMode = true;
            }

            listener.Start();
            return running
                ? new(
                    CheckStatus.Warn,
                    $"{name} is free, but a server is using this data folder",
                    "that server listens on another address or port; run doctor with its settings"
                )
                : new(CheckStatus.Ok, $"{name} is free");
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            return running
                ? new(CheckStatus.Ok, $"{name} is in use, and a server is using this data folder")
                : new(
                    CheckStatus.Fail,
                    $"{name} is in use by another program",
                    "stop that program (find it with ss -ltnp), or change Server:Port"
                );
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.AccessDenied && running)
        {
            // The service may have CAP_NET_BIND_SERVICE, which this command lacks.
            return new(CheckStatus.Ok, $"{name} needs a privilege, and a server is using this data folder");
        }
        catch (SocketException e)
        {
            return new(
                CheckStatus.Fail,
                $"{name} cannot be bound: {e.Message}",
                "set Server:Address to an address of this machine (see 'ip address'), and Server:Port to a port above 1023"
            );
        }
    }

    private static CheckResult CheckCertificate(string file, string fix, TimeSpan warningPeriod)
    {
        try
        {
            using var certificate = X509Certificate2.CreateFromPem(PemFile.ReadCertificates(file));
            var expiresAt = certificate.NotAfter.ToUniversalTime();
            var remaining = expiresAt - TimeProvider.System.GetUtcNow();
            var text = $"Certificate {file}: valid until {Timestamps.FormatExact(expiresAt)}";
            if (remaining <= TimeSpan.Zero)
            {
                return new(CheckStatus.Fail, $"Certificate {file}: expired {Timestamps.FormatExact(expiresAt)}", fix);
            }

            return remaining > warningPeriod ? new(CheckStatus.Ok, text) : new(CheckStatus.Warn, text, fix);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or CryptographicException)
        {
            return new(CheckStatus.Fail, $"Certificate {file}: {e.Message}", fix);
        }
    }
}
