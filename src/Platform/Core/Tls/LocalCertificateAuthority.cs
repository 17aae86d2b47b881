using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>
/// The server's built-in certificate authority, stored in files. Users install <c>ca.pem</c> once to trust every
/// certificate that the server issues for itself. The CA can certify only the names that the server had when it was
/// created, and private addresses.
/// </summary>
internal sealed class LocalCertificateAuthority(string folder, SecretProtector protector, TimeProvider time)
{
    private const string ServerAuthOid = "1.3.6.1.5.5.7.3.1";

    // The maximum that browsers accept from a public CA. A longer lifetime has no benefit, because renewal is
    // automatic.
    private static readonly TimeSpan LeafLifetime = TimeSpan.FromDays(397);
    private static readonly TimeSpan AuthorityLifetime = TimeSpan.FromDays(3650);

    [Limit("Time before its expiry at which the built-in CA renews the server's certificate")]
    private static readonly TimeSpan RenewBefore = TimeSpan.FromDays(30);
    private static readonly TimeSpan ClockSkew = TimeSpan.FromDays(1);

    public string CertificateFile => Path.Combine(folder, "ca.pem");

    private string KeyFile => Path.Combine(folder, "ca.key");
    private string LeafFile => Path.Combine(folder, "server.pem");
    private string LeafKeyFile => Path.Combine(folder, "server.key");

    /// <summary>
    /// Returns the stored certificate. Issues a new one if it expires soon, lacks a name, or was issued by another CA.
    /// Names that the CA cannot certify are left out, because clients would reject the whole certificate.
    /// </summary>
    /// <exception cref="IOException">The folder cannot be read or written.</exception>
    /// <exception cref="UnauthorizedAccessException">The folder cannot be read or written.</exception>
    /// <exception cref="CryptographicException">A file has invalid content.</exception>
    public CertificatePair GetOrCreateCertificate(IReadOnlyCollection<string> names)
    {
        // The key is written first, so a certificate without it is a loss and not an interrupted first start.
        if (System.IO.File.Exists(CertificateFile) && !System.IO.File.Exists(KeyFile))
        {
            throw new IOException(
                $"{KeyFile} is missing. Restore it from a backup, or delete {folder} to create a new certificate authority."
            );
        }

        if (!System.IO.File.Exists(CertificateFile))
        {
            CreateAuthority(names);
        }

        ConstrainEarlierAuthority(names);
        using var authority = ReadAuthority();
        names = [.. names.Where(name => CanCertify(authority, name))];
        if (TryRead() is { } existing)
        {
            if (HasIssuer(existing, authority) && IsUsable(existing.Leaf, authority, names))
            {
                return existing;
            }

            existing.Dispose();
        }

        IssueCertificate(authority, names);
        return ReadLeaf();
    }

    public static bool CanCertify(X509Certificate2 authority, string name) =>
        !IsBuiltIn(authority) || NameConstraints.Read(authority)?.Permits(name) is not false;

    // An operator may have put another CA into the folder.
    private static bool IsBuiltIn(X509Certificate2 authority) =>
        authority.Subject == authority.Issuer && authority.Subject.Contains("CN=Jarvis on ", StringComparison.Ordinal);

    private static bool HasIssuer(CertificatePair pair, X509Certificate2 authority) =>
        pair.Chain.Any(issuer => issuer.RawDataMemory.Span.SequenceEqual(authority.RawDataMemory.Span));

    private X509Certificate2 ReadAuthority() =>
        X509Certificate2.CreateFromPem(System.IO.File.ReadAllText(CertificateFile), protector.ReadText(KeyFile));

    // The key and the subject stay, so devices and watchers that trust the earlier certificate keep working.
    private void ConstrainEarlierAuthority(IReadOnlyCollection<string> names)
    {
        using var authority = ReadAuthority();
        using var key = authority.GetECDsaPrivateKey();
        if (key is not null && IsBuiltIn(authority) && NameConstraints.Read(authority) is null)
        {
            WriteAuthority(authority.SubjectName, key, names, authority.NotBefore, authority.NotAfter);
        }
    }

    private CertificatePair ReadLeaf() =>
        CertificatePair.FromPem(PemFile.ReadCertificates(LeafFile), protector.ReadText(LeafKeyFile));

    private CertificatePair? TryRead()
    {
        try
        {
            return ReadLeaf();
        }
        catch (Exception e) when (e is IOException or CryptographicException or ArgumentException)
        {
            return null;
        }
    }

    private bool IsUsable(X509Certificate2 leaf, X509Certificate2 authority, IEnumerable<string> names)
    {
        var now = time.GetUtcNow();
        var expiresSoon = leaf.NotAfter.ToUniversalTime() - now < RenewBefore && leaf.NotAfter < authority.NotAfter;
        // Browsers refuse a certificate that was issued while the clock was ahead.
        var isPostdated = leaf.NotBefore.ToUniversalTime() > now && authority.NotBefore.ToUniversalTime() <= now;
        if (expiresSoon || isPostdated)
        {
            return false;
        }

        var coveredNames = leaf
            .Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(e => e.EnumerateDnsNames().Concat(e.EnumerateIPAddresses().Select(a => a.ToString())))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        return names.All(coveredNames.Contains);
    }

    private void CreateAuthority(IReadOnlyCollection<string> names)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var subject = new X500DistinguishedName($"CN=Jarvis on {Environment.MachineName}, O=Jarvis");
        var now = time.GetUtcNow();
        Write(KeyFile, key.ExportPkcs8PrivateKeyPem(), isSecret: true);
        WriteAuthority(subject, key, names, now - ClockSkew, now + AuthorityLifetime);
    }

    private void WriteAuthority(
        X500DistinguishedName subject,
        ECDsa key,
        IReadOnlyCollection<string> names,
        DateTimeOffset notBefore,
        DateTimeOffset notAfter
    )
    {
        var request = new CertificateRequest(subject, key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(NameConstraints.Create(names).ToExtension());
        // The name constraints do not cover certificates for email or code signing.
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(ServerAuthOid)], critical: false));
        request.CertificateExtensions.Add(
            new X509BasicConstraintsExtension(
                certificateAuthority: true,
                hasPathLengthConstraint: true,
                0,
                critical: true
            )
        );
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, critical: true)
        );
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        using var authority = request.CreateSelfSigned(notBefore, notAfter);
        Write(CertificateFile, authority.ExportCertificatePem(), isSecret: false);
    }

    private void IssueCertificate(X509Certificate2 authority, IReadOnlyCollection<string> names)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=Jarvis", key, HashAlgorithmName.SHA256);
        var alternativeNames = new SubjectAlternativeNameBuilder();
        foreach (var name in names)
        {
            if (IPAddress.TryParse(name, out var address))
            {
                alternativeNames.AddIpAddress(address);
            }
            else
            {
                alternativeNames.AddDnsName(name);
            }
        }

        request.CertificateExtensions.Add(alternativeNames.Build());
        request.CertificateExtensions.Add(
            new X509BasicConstraintsExtension(
                certificateAuthority: false,
                hasPathLengthConstraint: false,
                0,
                critical: true
            )
        );
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true)
        );
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(ServerAuthOid)], critical: false));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        request.CertificateExtensions.Add(
            X509AuthorityKeyIdentifierExtension.CreateFromCertificate(
                authority,
                includeKeyIdentifier: true,
                includeIssuerAndSerial: false
            )
        );
        var now = time.GetUtcNow();
        var notAfter =
            now + LeafLifetime is var fullLifetimeEnd && fullLifetimeEnd < authority.NotAfter.ToUniversalTime()
                ? fullLifetimeEnd
                : authority.NotAfter.ToUniversalTime();
        using var leaf = request.Create(
            authority,
            now - ClockSkew > authority.NotBefore.ToUniversalTime()
                ? now - ClockSkew
                : authority.NotBefore.ToUniversalTime(),
            notAfter,
            RandomNumberGenerator.GetBytes(16)
        );
        Write(LeafKeyFile, key.ExportPkcs8PrivateKeyPem(), isSecret: true);
        Write(LeafFile, leaf.ExportCertificatePem() + "\n" + authority.ExportCertificatePem(), isSecret: false);
    }

    private void Write(string file, string pem, bool isSecret)
    {
        // Create each directory separately, because the mode only applies to the last path segment.
        foreach (var directory in new[] { Path.GetDirectoryName(folder)!, folder })
        {
            if (OperatingSystem.IsWindows())
            {
                Directory.CreateDirectory(directory);
            }
            else
            {
                Directory.CreateDirectory(
                    directory,
                    UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
                );
            }
        }

        if (isSecret)
        {
            protector.WriteFile(file, Encoding.ASCII.GetBytes(pem + "\n"));
            return;
        }

        var temporaryFile = file + ".new";
        System.IO.File.Delete(temporaryFile);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        const UnixFileMode owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = owner | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
        }

        using (var stream = new FileStream(temporaryFile, options))
        {
            stream.Write(Encoding.ASCII.GetBytes(pem + "\n"));
            stream.Flush(flushToDisk: true);
        }

        System.IO.File.Move(temporaryFile, file, overwrite: true);
    }
}
