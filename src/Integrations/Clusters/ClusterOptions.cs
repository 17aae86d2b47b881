using System.ComponentModel.DataAnnotations;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>The clusters to monitor (<c>Clusters:0:…</c>, <c>Clusters:1:…</c>).</summary>
public sealed class ClusterOptions : IValidatableObject
{
    internal const string Section = "Clusters:*";
    internal const string UnknownToken = "USER@REALM!TOKENID";
    internal const string KeyPattern = "^[a-z0-9](?:[a-z0-9-]{0,30}[a-z0-9])?$";

    /// <summary>Unique short name for URLs and events: up to 32 lower-case letters, digits and dashes.</summary>
    [Required, Pattern(KeyPattern, ErrorMessage = "lower-case letters, digits and dashes, at most 32 characters")]
    public string Key { get; set; } = "";

    /// <summary>Display name. Defaults to the key.</summary>
    [MaxLength(64)]
    public string Name { get; set; } = "";

    /// <summary>Addresses of the nodes, as <c>https://HOST:8006</c>. List all nodes for failover.</summary>
    [Required, MinLength(1, ErrorMessage = "{0} needs at least one https://HOST:8006 address.")]
    [ProxmoxAddress]
    public List<Uri> Endpoints
    {
        get;
        set => field = [.. (value ?? []).Select(url => ProxmoxAddress.Parse(url?.OriginalString ?? "")?.Url ?? url!)];
    } = [];

    /// <summary>A file that holds the API token as <c>USER@REALM!TOKENID=SECRET</c>.</summary>
    [Required(ErrorMessage = "{0} must name a file that holds USER@REALM!TOKENID=SECRET.")]
    public string TokenFile { get; set; } = "";

    /// <summary>SHA-256 fingerprints of node certificates to trust, as Proxmox shows them (AA:BB:…).</summary>
    public List<string> Fingerprints
    {
        get;
        set => field = [.. (value ?? []).Select(text => CertificateFingerprint.Normalize(text ?? ""))];
    } = [];

    /// <summary>A PEM file with the certificate authority to trust, as /etc/pve/pve-root-ca.pem; optional.</summary>
    public string CaFile { get; set; } = "";

    /// <summary>
    /// Marks the cluster as simulated. The demo sets this automatically. By default, runbooks apply
    /// non-destructive fixes on a simulated cluster without approval.
    /// </summary>
    public bool Simulated { get; set; }

    /// <summary>Poll interval for nodes, guests and quorum, in seconds.</summary>
    [Range(2, 300)]
    public double CadenceSeconds { get; set; } = 10;

    /// <summary>Timeout of one API call, in seconds.</summary>
    [Range(1, 120)]
    public double TimeoutSeconds { get; set; } = 15;

    /// <summary>
    /// Whether to use spare calls of the polling budget to read node details in rotation: load, kernel, swap and the
    /// size of the ZFS cache.
    /// </summary>
    public bool NodeDetails { get; set; } = true;

    /// <summary>Node addresses reported by Proxmox, for failover from the configured addresses.</summary>
    internal IReadOnlyList<Uri> LearnedEndpoints { get; init; } = [];

    /// <summary>Node certificate fingerprints reported by Proxmox.</summary>
    internal IReadOnlyList<string> LearnedFingerprints { get; init; } = [];

    internal string? LearnedCaPem { get; init; }

    internal string? LearnedPublicNames { get; init; }

    /// <summary>Whether the token was entered in the dashboard, and so has no file of its own.</summary>
    internal bool IsTokenStored { get; init; }

    /// <summary>Reads <see cref="TokenFile"/>, or returns the stored token.</summary>
    internal Func<string, string> ReadTokenFile { get; init; } = TextFile.Read;

    /// <summary>The token ID without the secret, for commands that grant privileges.</summary>
    internal string TokenId
    {
        get
        {
            try
            {
                return ApiToken.GetId(ReadToken());
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                return UnknownToken;
            }
        }
    }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        foreach (var endpoint in Endpoints)
        {
            if (
                !endpoint.IsAbsoluteUri
                || endpoint.Scheme != Uri.UriSchemeHttps
                || endpoint.UserInfo.Length > 0
                || endpoint.AbsolutePath != "/"
            )
            {
                yield return new($"'{endpoint.OriginalString}' is not https://HOST:8006.", [nameof(Endpoints)]);
            }
        }

        foreach (var fingerprint in Fingerprints)
        {
            if (CertificateFingerprint.GetError(fingerprint) is { } error)
            {
                yield return new($"'{fingerprint}' is not valid. {error}", [nameof(Fingerprints)]);
            }
        }

        if (CaFile.Length > 0 && GetCaFileError() is { } caError)
        {
            yield return new(caError, [nameof(CaFile)]);
        }

        if (TokenFile.Length > 0 && GetTokenFileError() is { } tokenError)
        {
            yield return new(tokenError, [nameof(TokenFile)]);
        }
    }

    /// <summary>The credential reads the token file on every use, so a rotated token needs no restart.</summary>
    internal ProxmoxCredential CreateCredential() => new ProxmoxCredential.Token(ReadToken);

    internal string? ReadCaPem() => CaFile.Length > 0 ? PemFile.ReadCertificates(CaFile) : null;

    private string ReadToken() => ApiToken.ReadFile(TokenFile, ReadTokenFile);

    private string? GetCaFileError()
    {
        try
        {
            var certificates = new X509Certificate2Collection();
            certificates.ImportFromPem(PemFile.ReadCertificates(CaFile));
            return null;
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or CryptographicException)
        {
            return $"'{CaFile}' cannot be read as PEM certificates: {exception.Message}";
        }
    }

    private string? GetTokenFileError()
    {
        try
        {
            return ApiToken.Parse(ReadTokenFile(TokenFile)).Error;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return $"the file cannot be read: {exception.Message}";
        }
    }
}
