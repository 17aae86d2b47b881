using System.Net.Sockets;
using System.Threading.RateLimiting;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The result of a successful connection test: the API response, and the addresses and fingerprints to store.
/// </summary>
internal sealed record TestedConnection(
    ConnectionTestResponse Response,
    IReadOnlyList<Uri> Endpoints,
    IReadOnlyList<string> Fingerprints,
    Uri Address
)
{
    public string? CaPem { get; init; }
    public string? PublicNames { get; init; }
}

/// <summary>
/// Probes and tests a cluster before it is added. Only the host and port of an address are used, and redirects are not
/// followed. A test takes at most 10 s, plus 3 s to detect the version and 4 s to find the port of a URL that has none.
/// </summary>
internal sealed class ClusterConnectionTester(TimeProvider clock) : IDisposable
{
    public const string AddressFormatHint =
        "Enter the address as HOST, HOST:PORT or https://HOST:PORT. The default port is 8006.";
    private static readonly TimeSpan PortCheckTimeout = TimeSpan.FromSeconds(2);

    private readonly TokenBucketRateLimiter _rateLimiter = new(
        new()
        {
            TokenLimit = 20,
            TokensPerPeriod = 1,
            ReplenishmentPeriod = TimeSpan.FromSeconds(2),
            QueueLimit = 0,
        }
    );

    /// <summary>The limit for a probe or a test, in real time.</summary>
    public TimeSpan TestTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The limit for detecting the version, in real time.</summary>
    public TimeSpan VersionTimeout { get; init; } = TimeSpan.FromSeconds(3);

    public async Task<Result<ProbeResponse, ApiError>> ProbeAsync(string text, CancellationToken cancellationToken)
    {
        if (NumericHost.GetError(text) is { } hostError)
        {
            return ApiError.BadRequest("ADDRESS", hostError);
        }

        if (ProxmoxAddress.Parse(text) is not { } parsed)
        {
            return ApiError.BadRequest("ADDRESS", AddressFormatHint);
        }

        if (CheckRateLimit() is { } rateLimitError)
        {
            return rateLimitError;
        }

        using var work = ExternalWork.Begin();
        var address = await ResolveAsync(parsed, cancellationToken);
        using var timeout = new TimeoutSource(TestTimeout, TimeProvider.System, cancellationToken);
        try
        {
            var certificate = await ProxmoxClient.ProbeAsync(address, TestTimeout, cancellationToken);
            // The check's own timeout must not end first, because it answers "no" for a server that is only slow.
            if (!await ProxmoxClient.IsProxmoxAsync(address, certificate.Fingerprint, 2 * TestTimeout, timeout.Token))
            {
                return NotProxmox(address, "it does not respond like the Proxmox API");
            }

            var version = await ProxmoxClient.DetectVersionAsync(
                address,
                certificate.Fingerprint,
                VersionTimeout,
                cancellationToken
            );
            return new ProbeResponse(
                FormatAddress(address),
                certificate.Fingerprint,
                certificate.Subject,
                certificate.Issuer,
                certificate.Names,
                certificate.NotBefore,
                certificate.NotAfter,
                certificate.IsTrusted,
                version,
                PrivilegeCatalog.CreateSetup(version)
            );
        }
        catch (ProxmoxException failure) when (failure.Kind is ProxmoxFailure.Tls)
        {
            return ApiError.Unprocessable(
                "NO_TLS",
                $"{FormatAddress(address)} responds, but not with TLS: {DescribeFailure(failure)}. Check the port. "
                    + $"The Proxmox web interface and API use port 8006."
            );
        }
        catch (ProxmoxException failure)
        {
            return Unreachable(address, DescribeFailure(failure));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return TimedOut(address);
        }
    }

    /// <summary>Authenticates with the token and checks what it can see.</summary>
    /// <param name="text">The address as the user entered it.</param>
    /// <param name="fingerprints">
    /// The certificates to trust. If empty, the certificate is validated against public CAs.
    /// </param>
    /// <param name="token">The token, as <c>USER@REALM!TOKENID=SECRET</c>.</param>
    /// <param name="cancellationToken">Cancels the test.</param>
    public async Task<Result<TestedConnection, ApiError>> TestAsync(
        string text,
        IReadOnlyCollection<string> fingerprints,
        string token,
        CancellationToken cancellationToken
    )
    {
        if (NumericHost.GetError(text) is { } hostError)
        {
            return ApiError.BadRequest("ADDRESS", hostError);
        }

        if (ProxmoxAddress.Parse(text) is not { } parsed)
        {
            return ApiError.BadRequest("ADDRESS", AddressFormatHint);
        }

        var parsedToken = ApiToken.Parse(token);
        if (parsedToken.Failed)
        {
            return ApiError.Unprocessable("TOKEN_FORMAT", parsedToken.Error);
        }

        if (CheckRateLimit() is { } rateLimitError)
        {
            return rateLimitError;
        }

        using var work = ExternalWork.Begin();
        var address = await ResolveAsync(parsed, cancellationToken);
        using var timeout = new TimeoutSource(TestTimeout, TimeProvider.System, cancellationToken);
        using var client = new ProxmoxClient(
            new()
            {
                Endpoints = [address],
                Credential = ProxmoxCredential.FromToken(parsedToken.Value),
                Fingerprints = fingerprints,
                Timeout = TestTimeout,
                ConnectTimeout = TestTimeout / 2,
            },
            clock
        );
        try
        {
            return await InspectAsync(client, address, ApiToken.GetId(parsedToken.Value), timeout.Token);
        }
        catch (ProxmoxException failure)
        {
            return ToApiError(address, fingerprints, ApiToken.GetId(parsedToken.Value), failure);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return TimedOut(address);
        }
    }

    /// <summary>Extracts the token from pasted text.</summary>
    public static string NormalizeToken(string token) => ApiToken.Parse(token).Value ?? token;

    /// <summary>Chooses between port 8006 and a reverse proxy on port 443 for a URL without a port.</summary>
    public static Task<Uri> ResolveAsync(ProxmoxAddress address, CancellationToken cancellationToken) =>
        address.ResolveAsync(url => AcceptsConnectionsAsync(url, cancellationToken));

    public void Dispose() => _rateLimiter.Dispose();

    private static async Task<bool> AcceptsConnectionsAsync(Uri url, CancellationToken cancellationToken)
    {
        using var timeout = new TimeoutSource(PortCheckTimeout, TimeProvider.System, cancellationToken);
        using var work = ExternalWork.Begin();
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync(url.IdnHost, url.Port, timeout.Token);
            return true;
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException or ArgumentException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return false;
        }
    }

    private static async Task<TestedConnection> InspectAsync(
        ProxmoxClient client,
        Uri address,
        string tokenId,
        CancellationToken cancellationToken
    )
    {
        var version = await client.GetVersionAsync(cancellationToken);
        var permissions = await client.GetPermissionsAsync(cancellationToken);
        var access = PermissionEvaluator.Evaluate(permissions, tokenId);
        var nodes = await client.GetNodesAsync(cancellationToken);
        var status = await GetStatusAsync(client, cancellationToken);
        var rows = await client.GetResourcesAsync(cancellationToken);
        var endpoints = status.Count == 0 ? [address] : await client.LearnEndpointsAsync(cancellationToken);
        await ClusterAuthority.TryLearnAsync(
            client,
            nodes.FirstOrDefault(n => n.Status == "online")?.Node,
            cancellationToken
        );
        var members = status.Where(r => r.Type == "node").ToDictionary(r => r.Name, StringComparer.Ordinal);
        var cluster = status.FirstOrDefault(r => r.Type == "cluster");
        return new(
            new(
                cluster?.Name ?? (nodes is [var only] ? only.Node : GetFallbackName(address)),
                version.Version,
                tokenId,
                ClusterPoller.GetQuorate(status),
                [
                    .. nodes
                        .OrderBy(n => n.Node, StringComparer.Ordinal)
                        .Select(n => new ConnectionTestNode(
                            n.Node,
                            members.GetValueOrDefault(n.Node)?.Ip,
                            n.SslFingerprint,
                            members.GetValueOrDefault(n.Node)?.Online ?? n.Status == "online"
                        )),
                ],
                access.CanSeeGuests ? rows.Count(r => r.Type is "qemu" or "lxc") : null,
                access.CanSeeStorage
                    ? rows.Where(r => r.Type == "storage").DistinctBy(r => r.Shared is true ? r.Storage : r.Id).Count()
                    : null,
                access.CanSeeNodes,
                access.CanSeeGuests,
                access.CanSeeStorage,
                access.Missing,
                access.FixCommands,
                TokenAccess.From(permissions, version.Version, tokenId)
            )
            {
                Templates = rows.Count(r => r.Template is true),
            },
            endpoints,
            [.. client.LearnedFingerprints],
            address
        )
        {
            CaPem = client.LearnedCaPem,
            PublicNames = client.LearnedPublicNames,
        };
    }

    /// <summary>The name for a cluster that reports none. An IP address is not used as a name.</summary>
    private static string GetFallbackName(Uri address) =>
        address.HostNameType is UriHostNameType.Dns ? address.Host.Split('.')[0] : "Proxmox";

    /// <summary>Returns an empty list if the token lacks the privilege, which does not fail the test.</summary>
    private static async Task<IReadOnlyList<ClusterStatusRow>> GetStatusAsync(
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await client.GetClusterStatusAsync(cancellationToken);
        }
        catch (ProxmoxException failure) when (failure.Kind is ProxmoxFailure.Forbidden)
        {
            return [];
        }
    }

    private static ApiError ToApiError(
        Uri address,
        IReadOnlyCollection<string> fingerprints,
        string tokenId,
        ProxmoxException failure
    ) =>
        failure.Kind switch
        {
            ProxmoxFailure.Tls when failure.PresentedFingerprint is { } presented && fingerprints.Count > 0 =>
                ApiError.Unprocessable(
                    "FINGERPRINT_DIFFERS",
                    $"{FormatAddress(address)} presents the certificate {presented}, not "
                        + $"{string.Join(" or ", fingerprints)}. Compare it with what the node itself shows (System, "
                        + $"Certificates) before you trust it."
                ),
            ProxmoxFailure.Tls when failure.PresentedFingerprint is { } presented => ApiError.Unprocessable(
                "FINGERPRINT_DIFFERS",
                $"{FormatAddress(address)} presents the certificate {presented}, which no public CA has issued for "
                    + $"this name, and no trusted fingerprint was provided."
            ),
            ProxmoxFailure.Unauthorized => ApiError.Unprocessable(
                "TOKEN_REFUSED",
                $"Proxmox rejected the token {tokenId}: "
                    + $"{(failure.Reason ?? failure.Message).TrimEnd('.', '!')}. "
                    + $"Check the token ID and secret, and that the token and its user are enabled and have not expired."
            ),
            ProxmoxFailure.Unreachable or ProxmoxFailure.Timeout or ProxmoxFailure.Tls => Unreachable(
                address,
                DescribeFailure(failure)
            ),
            _ => NotProxmox(address, DescribeFailure(failure)),
        };

    private ApiError TimedOut(Uri address) =>
        Unreachable(address, $"the test timed out after {Durations.FormatSeconds(TestTimeout)}");

    private static ApiError Unreachable(Uri address, string reason) =>
        ApiError.Unprocessable(
            "UNREACHABLE",
            $"{FormatAddress(address)} could not be reached: {reason}. "
                + $"Check the host name and port, that the node is running, and that no firewall blocks the connection."
        );

    private static ApiError NotProxmox(Uri address, string reason) =>
        ApiError.Unprocessable(
            "NOT_PROXMOX",
            $"The server at {FormatAddress(address)} is not Proxmox VE: {reason}. Check the address. "
                + $"The Proxmox API uses port 8006."
        );

    /// <summary>Returns the error message without the address, which the caller already includes.</summary>
    private static string DescribeFailure(ProxmoxException failure) =>
        (failure is { Status: { } status, Reason: { } reason } ? $"{status} {reason}" : failure.Message).TrimEnd('.');

    private static string FormatAddress(Uri address) => ProxmoxAddress.Format(address);

    public ApiError? CheckRateLimit()
    {
        using var lease = _rateLimiter.AttemptAcquire();
        return lease.IsAcquired
            ? null
            : new(
                StatusCodes.Status429TooManyRequests,
                "RATE_LIMITED",
                "Too many connection attempts. The limit is 20 at once, then one every 2 s. Wait a moment and try again."
            );
    }
}
