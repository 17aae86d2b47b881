using System.ComponentModel.DataAnnotations;
using System.Security.Cryptography;

namespace Jarvis.Platform.Core;

/// <summary>
/// The server's TLS certificate. If none is configured, a server that listens on the network creates a CA in the data
/// folder's <c>tls</c> directory and issues its own certificates.
/// </summary>
public sealed class TlsOptions : IValidatableObject
{
    /// <summary>
    /// PEM file with the certificate and its intermediate certificates. Reloaded when it changes. If set, loopback also
    /// uses HTTPS.
    /// </summary>
    public string CertificateFile { get; set; } = "";

    /// <summary>
    /// PEM file with the unencrypted private key of <c>Tls:CertificateFile</c>. Only the server should be able to read
    /// it.
    /// </summary>
    public string KeyFile { get; set; } = "";

    /// <summary>
    /// Additional host names and IP addresses for certificates from the built-in CA. This machine's names and
    /// <c>Server:AllowedHosts</c> are always included. A name that is added later may need a new CA.
    /// </summary>
    public List<string> Names { get; set; } = [];

    internal bool HasCertificateFile => CertificateFile.Length > 0;

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (HasCertificateFile != KeyFile.Length > 0)
        {
            yield return new(
                $"this setting requires {(HasCertificateFile ? "Tls:KeyFile" : "Tls:CertificateFile")}. "
                    + $"Set both, or neither to use the built-in CA.",
                [HasCertificateFile ? nameof(CertificateFile) : nameof(KeyFile)]
            );
        }
        else if (HasCertificateFile && GetCertificateError() is { } error)
        {
            yield return new(error, [nameof(CertificateFile)]);
        }

        if (HasCertificateFile && Names.Count > 0)
        {
            yield return new(
                "this setting only applies to certificates from the built-in CA. Remove it when Tls:CertificateFile is set.",
                [nameof(Names)]
            );
        }

        foreach (var name in Names.Where(n => Uri.CheckHostName(n) == UriHostNameType.Unknown))
        {
            yield return new($"'{name}' is invalid: expected a host name or IP address.", [nameof(Names)]);
        }
    }

    private string? GetCertificateError()
    {
        try
        {
            using var pair = CertificatePair.Read(CertificateFile, KeyFile);
            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return $"cannot read the file: {e.Message}";
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            return $"Tls:CertificateFile and Tls:KeyFile must contain a certificate and its unencrypted key in "
                + $"PEM format: {e.Message}";
        }
    }
}
