using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.WebAccess;

/// <summary>Resolves host names, and checks whether an address belongs to this machine or its local network.</summary>
internal sealed record HostResolver(
    Func<string, CancellationToken, Task<IPAddress[]>> Resolve,
    Func<IPAddress, bool> IsLocal
)
{
    public static HostResolver Default { get; } = new(Dns.GetHostAddressesAsync, IsLocalAddress);

    // With IPv6 every LAN device has a public address, so the whole /64 counts as local. Neighboring public IPv4
    // addresses belong to the ISP's other customers.
    private static bool IsLocalAddress(IPAddress address) =>
        NetworkInterface
            .GetAllNetworkInterfaces()
            .SelectMany(i => i.GetIPProperties().UnicastAddresses)
            .Any(localAddress =>
                localAddress.Address.Equals(address)
                || address.AddressFamily is AddressFamily.InterNetworkV6
                    && localAddress.Address.AddressFamily is AddressFamily.InterNetworkV6
                    && !localAddress.Address.IsIPv6LinkLocal
                    && localAddress
                        .Address.GetAddressBytes()
                        .AsSpan(0, 8)
                        .SequenceEqual(address.GetAddressBytes().AsSpan(0, 8))
            );
}

/// <summary>
/// An HTTP client that enforces the egress policy. Each connection resolves the host once and connects only to the
/// addresses that were checked. Every redirect is checked again.
/// </summary>
internal sealed class PublicWebClient : IDisposable
{
    private const string ServiceClientName = $"{nameof(PublicWebClient)}.Service";

    [Limit("Redirects that are followed to a web page")]
    private const int MaxRedirects = 5;

    [Limit("Size of a web page")]
    private const int MaxPageBytes = 4 * 1024 * 1024;
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(15);
    private readonly TimeProvider _time;
    private readonly UrlPolicy _policy;
    private readonly HttpClient _http;

    public PublicWebClient(IOptions<EgressOptions> options, IHttpClientFactory httpClients, TimeProvider time)
        : this(options.Value, new(options.Value.Internal), httpClients.CreateClient(nameof(PublicWebClient)), time) { }

    private PublicWebClient(EgressOptions options, UrlPolicy policy, HttpClient http, TimeProvider time)
    {
        _time = time;
        _policy = policy;
        MaxDownloadBytes = (long)options.MostMib << 20;
        _http = http;
        _http.DefaultRequestHeaders.UserAgent.Add(new("Jarvis", null));
    }

    /// <summary>The maximum size of a download, in bytes.</summary>
    public long MaxDownloadBytes { get; }

    /// <summary>Registers the named HTTP clients that this class uses.</summary>
    public static void AddHttpClient(IServiceCollection services)
    {
        AddHttpClient(services, nameof(PublicWebClient));
        AddHttpClient(services, ServiceClientName);
    }

    /// <summary>
    /// Creates a client for a service whose address an administrator entered, which may be on a private network. It has
    /// its own connections, so the other tools still cannot reach that address.
    /// </summary>
    public static PublicWebClient CreateForService(
        Uri address,
        EgressOptions options,
        IHttpClientFactory httpClients,
        TimeProvider time
    ) => new(options, new([$"{address.Host}:{address.Port}"]), httpClients.CreateClient(ServiceClientName), time);

    private static void AddHttpClient(IServiceCollection services, string name) =>
        services.AddNamedHttpClient(name, provider =>
        {
            var hostResolver = provider.GetRequiredService<HostResolver>();
            var policy = new UrlPolicy(provider.GetRequiredService<IOptions<EgressOptions>>().Value.Internal);
            // No proxy, because it would resolve hosts itself. No cookies, so that requests cannot be linked.
            return new()
            {
                ConnectCallback = (context, cancellationToken) =>
                    ConnectAsync(hostResolver, name is ServiceClientName ? null : policy, context, cancellationToken),
                ConnectTimeout = ConnectTimeout,
                UseProxy = false,
                UseCookies = false,
                AllowAutoRedirect = false,
                AutomaticDecompression = DecompressionMethods.None,
                PooledConnectionLifetime = TimeSpan.FromMinutes(2),
                MaxResponseHeadersLength = 64,
                ActivityHeadersPropagator = null,
            };
        });

    /// <summary>Checks a URL against the policy without any network traffic, not even a DNS lookup.</summary>
    /// <exception cref="UrlRefusedException">The URL is not allowed.</exception>
    public void Validate(PublicUrl url) => _policy.Judge(url.Value);

    /// <summary>Opens a download as a stream.</summary>
    /// <exception cref="UrlRefusedException">The URL, or a redirect, is not allowed.</exception>
    /// <exception cref="ReadFailedException">The request failed, or the file is too large.</exception>
    public async Task<WebDownloadStream> OpenAsync(PublicUrl url, CancellationToken cancellationToken)
    {
        var response = await GetAsync(url.Value, null, cancellationToken);
        if (response.Content.Headers.ContentLength is not { } size || size <= MaxDownloadBytes)
        {
            return new(this, response, _time);
        }

        response.Dispose();
        throw new ReadFailedException(
            string.Create(
                CultureInfo.InvariantCulture,
                $"Cannot download {url}: it is {size >> 20} MiB, and the limit is {MaxDownloadBytes >> 20} MiB (Egress:MostMib)."
            )
        );
    }

    /// <summary>Requests a file, or the remaining range of an unchanged file, and follows redirects.</summary>
    internal Task<HttpResponseMessage> GetAsync(
        Uri url,
        (long From, RangeConditionHeaderValue Same)? resume,
        CancellationToken cancellationToken
    ) => GetAsync(url, resume, null, followRedirects: true, cancellationToken);

    /// <summary>Sends a request that only this host may receive. Redirects are refused.</summary>
    /// <param name="url">The URL to request.</param>
    /// <param name="key">A Brave Search API key, or null.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    internal Task<HttpResponseMessage> GetWithoutRedirectsAsync(
        Uri url,
        string? key,
        CancellationToken cancellationToken
    ) => GetAsync(url, null, key, followRedirects: false, cancellationToken);

    /// <summary>Follows redirects and returns the last response, whatever its status. Its body is not read.</summary>
    /// <param name="method">HEAD or GET.</param>
    /// <param name="url">The URL to request.</param>
    /// <param name="accept">The accepted media types.</param>
    /// <param name="bearerToken">A token that is sent only to the origin of <paramref name="url"/>, or null.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <exception cref="UrlRefusedException">The URL, or a redirect, is not allowed.</exception>
    /// <exception cref="ReadFailedException">The request failed.</exception>
    internal async Task<HttpResponseMessage> RequestAsync(
        HttpMethod method,
        Uri url,
        string accept,
        string? bearerToken,
        CancellationToken cancellationToken
    )
    {
        _policy.Judge(url);
        var origin = url.GetLeftPart(UriPartial.Authority);
        for (var hop = 0; hop <= MaxRedirects; hop++)
        {
            using var request = new HttpRequestMessage(method, url);
            request.Headers.Accept.ParseAdd(accept);
            if (bearerToken is not null && url.GetLeftPart(UriPartial.Authority) == origin)
            {
                request.Headers.Authorization = new("Bearer", bearerToken);
            }

            var response = await SendAsync(request, cancellationToken);
            if (FindRedirect(response) is not { } location)
            {
                return response;
            }

            response.Dispose();
            var next = UrlPolicy.Read(new Uri(url, location).AbsoluteUri);
            ValidateReferral(url, next);
            url = next;
        }

        throw CreateRedirectLimitError(url);
    }

    /// <summary>Applies the rules for redirects to a URL that the response from <paramref name="url"/> names.</summary>
    /// <exception cref="UrlRefusedException">The URL is not allowed.</exception>
    internal void ValidateReferral(Uri url, Uri next) => ValidateHop(url, next, _policy.Judge(url));

    /// <summary>Whether the URL's host and port are listed in <see cref="EgressOptions.Internal"/>.</summary>
    internal bool IsListed(Uri url)
    {
        try
        {
            return _policy.Judge(url);
        }
        catch (UrlRefusedException)
        {
            return false;
        }
    }

    /// <summary>Buffers the whole response body. Fails if it exceeds the page size limit.</summary>
    internal static async Task<MemoryStream> ReadBodyAsync(
        HttpResponseMessage response,
        CancellationToken cancellationToken
    )
    {
        var body = new MemoryStream();
        var buffer = new byte[64 * 1024];
        await using var content = await response.Content.ReadAsStreamAsync(cancellationToken);
        while (await content.ReadAsync(buffer, cancellationToken) is var read and > 0)
        {
            if (body.Length + read > MaxPageBytes)
            {
                throw new ReadFailedException(
                    $"The response from {response.RequestMessage!.RequestUri!.Host} exceeds the page size limit of "
                        + $"{MaxPageBytes >> 20} MiB."
                );
            }

            body.Write(buffer, 0, read);
        }

        body.Position = 0;
        return body;
    }

    public void Dispose() => _http.Dispose();

    private async Task<HttpResponseMessage> GetAsync(
        Uri url,
        (long From, RangeConditionHeaderValue Same)? resume,
        string? key,
        bool followRedirects,
        CancellationToken cancellationToken
    )
    {
        var isInternal = _policy.Judge(url);
        for (var hop = 0; hop <= MaxRedirects; hop++)
        {
            var response = await SendAsync(url, resume, key, cancellationToken);
            if (
                resume is null
                    ? response.StatusCode is HttpStatusCode.OK
                    : response.Content.Headers.ContentRange?.From == resume.Value.From
            )
            {
                return response;
            }

            using (response)
            {
                if (response.StatusCode is HttpStatusCode.OK)
                {
                    throw new ReadFailedException(
                        $"The download from {url.Host} was interrupted and cannot be resumed."
                    );
                }

                if (FindRedirect(response) is not { } location)
                {
                    throw new ReadFailedException(
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{url.Host} returned HTTP {(int)response.StatusCode} for {url.AbsolutePath}."
                        )
                    )
                    {
                        HttpStatus = response.StatusCode,
                    };
                }

                var next = UrlPolicy.Read(new Uri(url, location).AbsoluteUri);
                if (!followRedirects)
                {
                    throw new ReadFailedException(
                        $"Refused a redirect from {url.Host} to {next.GetLeftPart(UriPartial.Authority)}: "
                            + $"this request may go only to {url.Host}."
                    );
                }

                ValidateHop(url, next, isInternal);
                url = next;
            }
        }

        throw CreateRedirectLimitError(url);
    }

    private static Uri? FindRedirect(HttpResponseMessage response) =>
        (int)response.StatusCode is 301 or 302 or 303 or 307 or 308 ? response.Headers.Location : null;

    private static ReadFailedException CreateRedirectLimitError(Uri url) =>
        new(
            string.Create(
                CultureInfo.InvariantCulture,
                $"Stopped at {url.Host} after more than {MaxRedirects} redirects."
            )
        );

    private void ValidateHop(Uri url, Uri next, bool isInternal)
    {
        if (url.Scheme == "https" && next.Scheme == "http")
        {
            throw new UrlRefusedException($"Refused a redirect from {url.Host} to {next.Host}: it is not encrypted.");
        }

        if (_policy.Judge(next) && !isInternal)
        {
            throw new UrlRefusedException(
                $"Refused a redirect from {url.Host} to {next.Authority}: it is not a public host."
            );
        }
    }

    private async Task<HttpResponseMessage> SendAsync(
        Uri url,
        (long From, RangeConditionHeaderValue Same)? resume,
        string? key,
        CancellationToken cancellationToken
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, url);
        if (resume is var (from, validator))
        {
            request.Headers.Range = new(from, null);
            request.Headers.IfRange = validator;
        }

        if (key is not null)
        {
            request.Headers.Add("X-Subscription-Token", key);
        }

        return await SendAsync(request, cancellationToken);
    }

    private async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var url = request.RequestUri!;
        using var timeout = new CancellationTokenSource(ConnectTimeout * 2, _time);
        using var linkedSource = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            return await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, linkedSource.Token);
        }
        catch (HttpRequestException e) when (e.InnerException is UrlRefusedException refused)
        {
            throw new UrlRefusedException(refused.Message);
        }
        catch (HttpRequestException e)
        {
            throw new ReadFailedException($"The request to {url.Host} failed: {(e.InnerException ?? e).Message}");
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ReadFailedException($"{url.Host} did not respond.");
        }
    }

    private static async ValueTask<Stream> ConnectAsync(
        HostResolver hostResolver,
        UrlPolicy? policy,
        SocketsHttpConnectionContext context,
        CancellationToken cancellationToken
    )
    {
        var host = context.DnsEndPoint.Host;
        var port = context.DnsEndPoint.Port;
        var addresses = await hostResolver.Resolve(host, cancellationToken);
        if (policy is null)
        {
            ValidateServiceAddresses(host, addresses);
        }
        else
        {
            ValidateAddresses(hostResolver, policy, host, port, addresses);
        }

        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(addresses, port, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static void ValidateServiceAddresses(string host, IPAddress[] addresses)
    {
        var reserved = Array.Find(addresses, a => !UrlPolicy.IsPublic(a) && !ExternalAddress.IsPrivateHost($"{a}"));
        if (reserved is not null)
        {
            throw new UrlRefusedException(
                $"Cannot access {host}: {reserved} is neither a public address nor one of a private network."
            );
        }
    }

    private static void ValidateAddresses(
        HostResolver hostResolver,
        UrlPolicy policy,
        string host,
        int port,
        IPAddress[] addresses
    )
    {
        policy.Judge(host, port, addresses);
        if (
            addresses.FirstOrDefault(hostResolver.IsLocal) is { } localAddress
            && !policy.Judge(new UriBuilder(port == 443 ? Uri.UriSchemeHttps : Uri.UriSchemeHttp, host, port).Uri)
        )
        {
            throw new UrlRefusedException(
                $"{host} is blocked: it resolves to {localAddress}, which is on this machine or its network and is "
                    + $"not listed in Egress:Internal."
            );
        }
    }
}
