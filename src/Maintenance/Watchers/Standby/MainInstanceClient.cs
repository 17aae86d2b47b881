using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Watchers;

/// <summary>A request to the main instance failed.</summary>
/// <param name="cause">Completes "Jarvis is down: ", such as "it does not respond".</param>
/// <param name="inner">The original error.</param>
internal sealed class MainInstanceException(string cause, Exception? inner = null) : Exception(cause, inner)
{
    /// <summary>The error code, if the main instance itself refused the request.</summary>
    public string? Code { get; init; }

    /// <summary>The main instance's explanation of its refusal.</summary>
    public string? Detail { get; init; }
}

/// <summary>A watcher's connection to the main instance. Every method throws <see cref="MainInstanceException"/>.</summary>
internal sealed class MainInstanceClient : IDisposable
{
    private const int MaxResponseBytes = 4 * 1024 * 1024;
    private const int MaxDetailLength = 300;
    private const string NoResponse = "it does not respond";
    private const string WrongServer = "another program answers at its address";

    private readonly HttpClient _http;

    /// <param name="address">The main instance.</param>
    /// <param name="authorityPem">The only CA to trust, or null for this machine's CAs.</param>
    /// <param name="timeout">The limit for one request.</param>
    /// <param name="transport">Opens the connections.</param>
    public MainInstanceClient(Uri address, string? authorityPem, TimeSpan timeout, OutboundTransport transport)
        : this(
            address,
            authorityPem is null ? new SslClientAuthenticationOptions() : Pin(authorityPem),
            timeout,
            transport
        ) { }

    private MainInstanceClient(
        Uri address,
        SslClientAuthenticationOptions tls,
        TimeSpan timeout,
        OutboundTransport transport
    ) =>
        _http = new HttpClient(
            new ResponseLimitHandler(transport, timeout, MaxResponseBytes)
            {
                InnerHandler = transport.Configure(
                    new SocketsHttpHandler
                    {
                        UseProxy = false,
                        UseCookies = false,
                        AllowAutoRedirect = false,
                        ConnectTimeout = timeout,
                        SslOptions = tls,
                    }
                ),
            }
        )
        {
            BaseAddress = address,
        }.WithoutTimeout();

    /// <summary>Downloads the main instance's CA certificate, and returns it as PEM if it has this fingerprint.</summary>
    public static async Task<string> FetchAuthorityAsync(
        Uri address,
        string fingerprint,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        // This request carries no secret, and its response is verified below.
        var unverified = new SslClientAuthenticationOptions
        {
            CertificateChainPolicy = CreateChainPolicy(),
            RemoteCertificateValidationCallback = (_, certificate, _, _) => certificate is not null,
        };
        using var client = new MainInstanceClient(address, unverified, timeout, OutboundTransport.Default);
        using var request = CreateRequest(HttpMethod.Get, WatchProtocol.AuthorityPath);
        var authority = await client.SendAsync(request, WatchersJson.Default.AuthorityView, cancellationToken);
        try
        {
            using var certificate = X509Certificate2.CreateFromPem(authority.Pem);
            var actual = CertificateFingerprint.Normalize(certificate.GetCertHashString(HashAlgorithmName.SHA256));
            return actual == fingerprint
                ? certificate.ExportCertificatePem()
                : throw new MainInstanceException($"its certificate authority has another fingerprint, {actual}");
        }
        catch (CryptographicException e)
        {
            throw new MainInstanceException(WrongServer, e);
        }
    }

    public async Task<WatcherPairResponse> PairAsync(string code, CancellationToken cancellationToken)
    {
        using var request = CreateRequest(HttpMethod.Post, WatchProtocol.PairPath);
        request.Content = JsonContent.Create(
            new WatcherPairRequest { Code = code },
            WatchersJson.Default.WatcherPairRequest
        );
        var response = await SendAsync(request, WatchersJson.Default.WatcherPairResponse, cancellationToken);
        return string.IsNullOrEmpty(response.Credential) ? throw new MainInstanceException(WrongServer) : response;
    }

    public async Task<WatcherCheckInResponse> CheckInAsync(
        string credential,
        WatcherCheckIn checkIn,
        CancellationToken cancellationToken
    )
    {
        using var request = CreateRequest(HttpMethod.Post, WatchProtocol.CheckInPath);
        request.Headers.Authorization = new(WatchProtocol.Scheme, credential);
        request.Content = JsonContent.Create(checkIn, WatchersJson.Default.WatcherCheckIn);
        var response = await SendAsync(request, ParseCheckInResponse, cancellationToken);
        return string.IsNullOrEmpty(response.Instance) ? throw new MainInstanceException(WrongServer) : response;
    }

    public void Dispose() => _http.Dispose();

    /// <summary>The settings of a newer release may have values that this one rejects, which is not an outage.</summary>
    /// <exception cref="JsonException">The body is not a check-in response, even without its settings.</exception>
    internal static WatcherCheckInResponse? ParseCheckInResponse(byte[] body)
    {
        var type = WatchersJson.Default.WatcherCheckInResponse;
        try
        {
            return JsonSerializer.Deserialize(body, type);
        }
        catch (JsonException)
        {
            if (JsonNode.Parse(body) is not JsonObject fields || !fields.Remove("settings"))
            {
                throw;
            }

            return fields.Deserialize(type)! with
            {
                HasUnreadableSettings = true,
            };
        }
    }

    private static HttpRequestMessage CreateRequest(HttpMethod method, string path) =>
        new(method, WatchProtocol.BasePath + path);

    private Task<T> SendAsync<T>(
        HttpRequestMessage request,
        JsonTypeInfo<T> type,
        CancellationToken cancellationToken
    ) => SendAsync<T>(request, body => JsonSerializer.Deserialize(body, type), cancellationToken);

    private async Task<T> SendAsync<T>(
        HttpRequestMessage request,
        Func<byte[], T?> parse,
        CancellationToken cancellationToken
    )
    {
        try
        {
            using var response = await _http.SendAsync(request, cancellationToken);
            var body = await response.Content.ReadAsByteArrayAsync(cancellationToken);
            if (!response.IsSuccessStatusCode)
            {
                throw DescribeRefusal((int)response.StatusCode, body);
            }

            return parse(body) ?? throw new MainInstanceException(WrongServer);
        }
        catch (HttpRequestException e)
        {
            throw new MainInstanceException(DescribeCause(e), e);
        }
        catch (JsonException e)
        {
            throw new MainInstanceException(WrongServer, e);
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            throw new MainInstanceException(NoResponse, e);
        }
    }

    private static string DescribeCause(HttpRequestException error) =>
        error switch
        {
            { InnerException: SocketException { SocketErrorCode: SocketError.ConnectionRefused } } =>
                "its machine is up, but the service is not running",
            { InnerException: AuthenticationException } => "the watcher does not trust its certificate",
            { HttpRequestError: HttpRequestError.NameResolutionError } => "its host name cannot be resolved",
            _ => NoResponse,
        };

    private static MainInstanceException DescribeRefusal(int status, byte[] body)
    {
        var cause = $"it answers with HTTP {status}";
        try
        {
            var problem = JsonElement.Parse(body);
            var detail = JsonFields.GetString(problem, "detail");
            return new(cause)
            {
                Code = JsonFields.GetString(problem, "code"),
                Detail = detail is null ? null : PlainText.Shown(detail, MaxDetailLength),
            };
        }
        catch (JsonException)
        {
            // The error page of a reverse proxy.
            return new(cause);
        }
    }

    /// <summary>The built-in CA issues certificates only to the main instance, so any name in them is accepted.</summary>
    private static SslClientAuthenticationOptions Pin(string authorityPem)
    {
        var policy = CreateChainPolicy();
        policy.CustomTrustStore.ImportFromPem(authorityPem);
        return new()
        {
            CertificateChainPolicy = policy,
            RemoteCertificateValidationCallback = (_, _, _, errors) =>
                errors is SslPolicyErrors.None or SslPolicyErrors.RemoteCertificateNameMismatch,
        };
    }

    private static X509ChainPolicy CreateChainPolicy() =>
        new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
}
