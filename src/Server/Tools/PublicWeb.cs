using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Tools;

/// <summary>Finds the addresses of a host, and whether one is of this machine or a neighbour of it.</summary>
internal sealed record HostNames(Func<string, CancellationToken, Task<IPAddress[]>> Find, Func<IPAddress, bool> IsNear)
{
    public static HostNames OfThisMachine { get; } = new(Dns.GetHostAddressesAsync, IsNearThisMachine);

    // With IPv6 each device of a network has a public address; those of IPv4 are a provider's, whose other customers are strangers.
    private static bool IsNearThisMachine(IPAddress address) =>
        NetworkInterface
            .GetAllNetworkInterfaces()
            .SelectMany(i => i.GetIPProperties().UnicastAddresses)
            .Any(own =>
                own.Address.Equals(address)
                || address.AddressFamily is AddressFamily.InterNetworkV6
                    && own.Address.AddressFamily is AddressFamily.InterNetworkV6
                    && !own.Address.IsIPv6LinkLocal
                    && own.Address.GetAddressBytes().AsSpan(0, 8).SequenceEqual(address.GetAddressBytes().AsSpan(0, 8))
            );
}

/// <summary>Asks hosts for files. A host is looked up once for each connection, and connected to at an address that was judged; where it
/// sends elsewhere, that is judged anew.</summary>
internal sealed class PublicWeb : IDisposable
{
    private const int MostRedirects = 5;
    private const int LargestPage = 4 * 1024 * 1024;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);
    private readonly HostNames _names;
    private readonly TimeProvider _time;
    private readonly UrlPolicy _policy;
    private readonly HttpClient _http;

    public PublicWeb(IOptions<EgressOptions> options, HostNames names, TimeProvider time)
    {
        (_names, _time, _policy, Most) = (names, time, new(options.Value.Internal), (long)options.Value.MostMib << 20);
        // Without a proxy, which would look hosts up by itself, and without cookies: nobody is known from before.
        _http = new(
            new SocketsHttpHandler
            {
                ConnectCallback = ConnectAsync,
                ConnectTimeout = Patience,
                UseProxy = false,
                UseCookies = false,
                AllowAutoRedirect = false,
                AutomaticDecompression = DecompressionMethods.None,
                PooledConnectionLifetime = TimeSpan.FromMinutes(2),
                MaxResponseHeadersLength = 64,
                ActivityHeadersPropagator = null,
            }
        )
        {
            Timeout = Timeout.InfiniteTimeSpan,
        };
        _http.DefaultRequestHeaders.UserAgent.Add(new("Jarvis", null));
    }

    /// <summary>How many bytes a file may have.</summary>
    public long Most { get; }

    /// <summary>Judges an address without telling anybody that it is asked about: not even its host is looked up.</summary>
    /// <exception cref="UrlRefusedException">It is not asked.</exception>
    public void Judge(PublicUrl url) => _policy.Judge(url.Value);

    /// <summary>Asks for a file, whose content comes as it is read.</summary>
    /// <exception cref="UrlRefusedException">It leads to what is not asked.</exception>
    /// <exception cref="ReadFailedException">It is not given, or is too large.</exception>
    public async Task<WebFile> OpenAsync(PublicUrl url, CancellationToken cancellationToken)
    {
        var response = await AskAsync(url.Value, null, cancellationToken);
        if (response.Content.Headers.ContentLength is not { } size || size <= Most)
        {
            return new(this, response, _time);
        }

        response.Dispose();
        throw new ReadFailedException(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{url} has {size >> 20} MiB; at most {Most >> 20} are downloaded (Egress:MostMib)."
            )
        );
    }

    /// <summary>Asks for a file, or for the rest of one as it was, and goes where it is.</summary>
    internal Task<HttpResponseMessage> AskAsync(
        Uri url,
        (long From, RangeConditionHeaderValue Same)? rest,
        CancellationToken cancellationToken
    ) => AskAsync(url, rest, null, follows: true, cancellationToken);

    /// <summary>Asks for what nobody but this host may be asked: where it sends on, that is not followed.</summary>
    /// <param name="url">Its address.</param>
    /// <param name="key">A key for it, as Brave Search takes it; null for none.</param>
    /// <param name="cancellationToken">Ends the asking.</param>
    internal Task<HttpResponseMessage> AskOnlyAsync(Uri url, string? key, CancellationToken cancellationToken) =>
        AskAsync(url, null, key, follows: false, cancellationToken);

    /// <summary>All of an answer; what is larger than any page is refused.</summary>
    internal static async Task<MemoryStream> WholeAsync(HttpResponseMessage answer, CancellationToken cancellationToken)
    {
        var whole = new MemoryStream();
        var buffer = new byte[64 * 1024];
        await using var content = await answer.Content.ReadAsStreamAsync(cancellationToken);
        while (await content.ReadAsync(buffer, cancellationToken) is var read and > 0)
        {
            if (whole.Length + read > LargestPage)
            {
                throw new ReadFailedException(
                    $"{answer.RequestMessage!.RequestUri!.Host} gives more than {LargestPage >> 20} MiB, which is no page."
                );
            }

            whole.Write(buffer, 0, read);
        }

        whole.Position = 0;
        return whole;
    }

    public void Dispose() => _http.Dispose();

    private async Task<HttpResponseMessage> AskAsync(
        Uri url,
        (long From, RangeConditionHeaderValue Same)? rest,
        string? key,
        bool follows,
        CancellationToken cancellationToken
    )
    {
        var inner = _policy.Judge(url);
        for (var hop = 0; hop <= MostRedirects; hop++)
        {
            var response = await SendAsync(url, rest, key, cancellationToken);
            if (
                rest is null
                    ? response.StatusCode is HttpStatusCode.OK
                    : response.Content.Headers.ContentRange?.From == rest.Value.From
            )
            {
                return response;
            }

            using (response)
            {
                if (response.StatusCode is HttpStatusCode.OK)
                {
                    throw new ReadFailedException($"{url.Host} broke off, and gives no rest of the same file.");
                }

                if (
                    (int)response.StatusCode is not (301 or 302 or 303 or 307 or 308)
                    || response.Headers.Location is not { } location
                )
                {
                    throw new ReadFailedException(
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{url.Host} does not give {url.AbsolutePath}: HTTP {(int)response.StatusCode}."
                        )
                    );
                }

                var next = UrlPolicy.Read(new Uri(url, location).AbsoluteUri);
                if (!follows)
                {
                    throw new ReadFailedException(
                        $"{url.Host} sends on to {next.GetLeftPart(UriPartial.Authority)}; that is not followed, for only {url.Host} was to be asked."
                    );
                }

                if (url.Scheme == "https" && next.Scheme == "http")
                {
                    throw new UrlRefusedException(
                        $"{url.Host} sends on to {next.Host} without encryption; that is not followed."
                    );
                }

                if (_policy.Judge(next) && !inner)
                {
                    throw new UrlRefusedException(
                        $"{url.Host} sends on to {next.Authority}, which is not public; that is not followed."
                    );
                }

                url = next;
            }
        }

        throw new ReadFailedException(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{url.Host} is the end of more than {MostRedirects} redirects; that is not followed further."
            )
        );
    }

    private async Task<HttpResponseMessage> SendAsync(
        Uri url,
        (long From, RangeConditionHeaderValue Same)? rest,
        string? key,
        CancellationToken cancellationToken
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, url);
        if (rest is var (from, same))
        {
            (request.Headers.Range, request.Headers.IfRange) = (new(from, null), same);
        }

        if (key is not null)
        {
            request.Headers.Add("X-Subscription-Token", key);
        }

        using var patience = new CancellationTokenSource(Patience * 2, _time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, patience.Token);
        try
        {
            return await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, stop.Token);
        }
        catch (HttpRequestException e) when (e.InnerException is UrlRefusedException refused)
        {
            throw new UrlRefusedException(refused.Message);
        }
        catch (HttpRequestException e)
        {
            throw new ReadFailedException($"{url.Host} cannot be asked: {(e.InnerException ?? e).Message}");
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ReadFailedException($"{url.Host} does not answer.");
        }
    }

    private async ValueTask<Stream> ConnectAsync(
        SocketsHttpConnectionContext context,
        CancellationToken cancellationToken
    )
    {
        var (host, port) = (context.DnsEndPoint.Host, context.DnsEndPoint.Port);
        var addresses = await _names.Find(host, cancellationToken);
        _policy.Judge(host, port, addresses);
        if (
            addresses.FirstOrDefault(_names.IsNear) is { } near
            && !_policy.Judge(new UriBuilder(port == 443 ? Uri.UriSchemeHttps : Uri.UriSchemeHttp, host, port).Uri)
        )
        {
            throw new UrlRefusedException(
                $"{host} is not asked: it leads to {near}, which is of this machine or its network, and an administrator has not listed it (Egress:Internal)."
            );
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
}
