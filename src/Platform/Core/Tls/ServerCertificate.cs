using System.Collections.Concurrent;
using System.Net.Security;
using System.Security.Cryptography;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Core;

/// <summary>The certificate of the server's built-in CA as PEM, with its SHA-256 fingerprint.</summary>
public sealed record AuthorityView(string Fingerprint, string Pem);

/// <summary>
/// Provides the TLS certificate for new connections. Reloads configured certificate files when they change, and renews
/// certificates from the built-in CA.
/// </summary>
internal sealed partial class ServerCertificate : PeriodicWorker
{
    [Limit("Time in which a changed certificate file is loaded")]
    private static readonly TimeSpan FileCheckInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RenewalCheckInterval = TimeSpan.FromMinutes(10);
    private readonly TlsOptions _tls;
    private readonly LocalCertificateAuthority? _localAuthority;
    private readonly IReadOnlyList<string> _names;
    private readonly ILogger<ServerCertificate> _log;
    private readonly IReadOnlyList<string> _hostNames = LocalMachineNames.GetHostNames();
    private readonly ConcurrentDictionary<string, bool> _requestedHostNames = new(StringComparer.OrdinalIgnoreCase);
    private volatile LoadedCertificate _loaded;
    private string? _lastError;

    /// <exception cref="OptionsValidationException">The initial certificate cannot be loaded or created.</exception>
    public ServerCertificate(
        TlsOptions tls,
        IReadOnlyList<string> allowedHosts,
        string folder,
        SecretProtector protector,
        ILogger<ServerCertificate> log,
        WorkerSupervisor supervisor
    )
        : base(supervisor, "TLS certificate renewal")
    {
        _tls = tls;
        _log = log;
        // Uses the system clock instead of the demo clock, because clients validate certificates against real time.
        if (!tls.HasCertificateFile)
        {
            _localAuthority = new(folder, protector, TimeProvider.System);
        }

        _names = [.. tls.Names, .. allowedHosts.Where(h => Uri.CheckHostName(h) != UriHostNameType.Unknown)];
        try
        {
            _loaded = Load();
        }
        catch (Exception e) when (IsLoadError(e))
        {
            throw new OptionsValidationException(
                "Tls",
                typeof(TlsOptions),
                [
                    $"Tls: cannot load the certificate that network access requires: "
                        + $"{e.Message} Fix this error, set Tls:CertificateFile and Tls:KeyFile, or set Server:Address to "
                        + $"127.0.0.1.",
                ]
            );
        }
    }

    /// <summary>Returns the certificate for a connection.</summary>
    /// <param name="serverName">The name that the client has requested.</param>
    public SslStreamCertificateContext Select(string serverName)
    {
        if (_hostNames.Contains(serverName, StringComparer.OrdinalIgnoreCase))
        {
            _requestedHostNames.TryAdd(serverName, true);
        }

        return _loaded.Context;
    }

    /// <summary>
    /// The CA certificate that devices install to trust this server. Null if a certificate file is configured.
    /// </summary>
    /// <exception cref="IOException">The CA file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The CA file cannot be read.</exception>
    public AuthorityView? Authority =>
        _localAuthority is null
            ? null
            : new(_loaded.Pair.AuthorityFingerprint, File.ReadAllText(_localAuthority.CertificateFile));

    /// <summary>
    /// Returns a warning for each name that the built-in CA cannot certify. A name of this machine counts only once a
    /// client has requested it, because every new container has another name that nobody uses.
    /// </summary>
    public IEnumerable<string> GetWarnings()
    {
        if (_localAuthority is null)
        {
            return [];
        }

        var authority = _loaded.Pair.Chain[0];
        return from name in _names.Union(
                _hostNames.Where(_requestedHostNames.ContainsKey),
                StringComparer.OrdinalIgnoreCase
            )
            where !LocalCertificateAuthority.CanCertify(authority, name)
            select $"The TLS certificate does not cover {name}, because the built-in CA was created without that name. "
                + "Use a private IP address or an earlier name in Server:AllowedHosts. To use this name, delete "
                + $"{Path.GetDirectoryName(_localAuthority.CertificateFile)}, restart Jarvis, install the new "
                + "ca.pem on your devices, and pair any watchers again.";
    }

    /// <summary>
    /// Reloads the certificate if it changed. On an error, keeps the current certificate and logs the error once.
    /// </summary>
    public void Refresh()
    {
        try
        {
            if (_tls.HasCertificateFile && GetFileTimes() == _loaded.FileTimes)
            {
                return;
            }

            var next = Load();
            _lastError = null;
            if (next.Pair.Leaf.Thumbprint == _loaded.Pair.Leaf.Thumbprint)
            {
                next.Pair.Dispose();
                return;
            }

            // The previous certificate is not disposed, because handshakes in progress may still use it.
            _loaded = next;
            var expiry = next.Pair.Leaf.NotAfter.ToUniversalTime();
            LogReplaced(expiry);
        }
        catch (Exception e) when (IsLoadError(e))
        {
            if (_lastError != e.Message)
            {
                LogReloadFailed(e.Message);
            }

            _lastError = e.Message;
        }
    }

    protected override TimeSpan Period => _localAuthority is null ? FileCheckInterval : RenewalCheckInterval;

    protected override TimeProvider Clock => AlignedClock.Instance;

    protected override Task WorkAsync(CancellationToken stoppingToken)
    {
        if (_localAuthority is not null)
        {
            var fingerprint = _loaded.Pair.AuthorityFingerprint;
            LogAuthority(_localAuthority.CertificateFile, fingerprint);
        }

        return base.WorkAsync(stoppingToken);
    }

    protected override Task TickAsync(CancellationToken cancellationToken)
    {
        Refresh();
        return Task.CompletedTask;
    }

    private static bool IsLoadError(Exception e) =>
        e is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException;

    private LoadedCertificate Load()
    {
        var fileTimes = GetFileTimes();
        var pair = _localAuthority is null
            ? CertificatePair.Read(_tls.CertificateFile, _tls.KeyFile)
            : _localAuthority.GetOrCreateCertificate([
                "localhost",
                "127.0.0.1",
                "::1",
                .. LocalMachineNames.GetHostNames(),
                .. LocalMachineNames.GetAddresses(),
                .. _names,
            ]);
        return new(pair, pair.ToContext(), fileTimes);
    }

    // Follows symbolic links, because renewal tools replace the link's target.
    private (DateTime, DateTime) GetFileTimes() =>
        _tls.HasCertificateFile ? (GetLastWriteTime(_tls.CertificateFile), GetLastWriteTime(_tls.KeyFile)) : default;

    private static DateTime GetLastWriteTime(string file) =>
        File.GetLastWriteTimeUtc(File.ResolveLinkTarget(file, returnFinalTarget: true)?.FullName ?? file);

    private sealed record LoadedCertificate(
        CertificatePair Pair,
        SslStreamCertificateContext Context,
        (DateTime, DateTime) FileTimes
    );

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Using certificates from the built-in CA. Install {File} on client devices to trust this "
            + "server (SHA-256 {Fingerprint})"
    )]
    private partial void LogAuthority(string file, string fingerprint);

    [LoggerMessage(Level = LogLevel.Information, Message = "Loaded a new TLS certificate, valid until {End:u}")]
    private partial void LogReplaced(DateTime end);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Cannot reload the TLS certificate; the previous certificate stays in use: {Reason}"
    )]
    private partial void LogReloadFailed(string reason);
}
