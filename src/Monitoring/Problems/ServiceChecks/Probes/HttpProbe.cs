using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Sends a GET request, and one more for each redirect. Each has its own handler, because a pooled connection or a resumed TLS session would hide
/// a closed port or a replaced certificate.
/// </summary>
internal sealed class HttpProbe(ServiceCheckSettings settings, TimeProvider time)
{
    [Limit("Part of a response that an HTTP check searches for its text")]
    internal const int MaxBodyBytes = 1024 * 1024;

    [Limit("Redirects that an HTTP check follows")]
    internal const int MaxRedirects = 5;
    private const int BufferBytes = 8 * 1024;
    private DateTimeOffset? _certificateExpiresAt;
    private SslPolicyErrors _certificateErrors;

    public static bool IsRedirect(int status) => status is 301 or 302 or 303 or 307 or 308;

    public async Task<ProbeResult> RunAsync(CancellationToken cancellationToken)
    {
        var url = new Uri(settings.Target);
        DateTimeOffset? firstExpiry = null;
        for (var redirects = 0; redirects <= MaxRedirects; redirects++)
        {
            Hop hop;
            try
            {
                hop = await SendAsync(url, cancellationToken);
            }
            catch (ProbeUnavailableException e) when (redirects > 0)
            {
                hop = new(ProbeResult.Fail(e.Message));
            }

            firstExpiry = new[] { firstExpiry, _certificateExpiresAt }.Min();
            if (hop.Location is null)
            {
                var suffix = redirects == 0 ? "" : $" Followed {Plural.Format(redirects, "redirect")}.";
                return hop.Result with { Message = hop.Result.Message + suffix, CertificateExpiresAt = firstExpiry };
            }

            url = hop.Location;
        }

        return ProbeResult.Fail($"The service redirects more than {MaxRedirects} times.") with
        {
            CertificateExpiresAt = firstExpiry,
        };
    }

    private async Task<Hop> SendAsync(Uri url, CancellationToken cancellationToken)
    {
        var addresses = await AddressGuard.ResolveAsync(url.IdnHost, cancellationToken);
        // Connecting here lets the timeout cancel the attempt, which the handler would continue in the background.
        using var socket = await TcpProbe.ConnectAsync(addresses, url.Port, cancellationToken);
        using var client = new HttpMessageInvoker(CreateHandler(socket));
        using var request = new HttpRequestMessage(HttpMethod.Get, url);
        request.Headers.ConnectionClose = true;
        request.Headers.UserAgent.Add(new("Jarvis", null));
        request.Headers.Accept.Add(new("*/*"));
        try
        {
            using var response = await client.SendAsync(request, cancellationToken);
            return settings.FollowRedirects && IsRedirect((int)response.StatusCode)
                ? ReadRedirect(url, response)
                : new(await EvaluateAsync(response, cancellationToken));
        }
        catch (HttpRequestException e) when (e.HttpRequestError is HttpRequestError.SecureConnectionError)
        {
            return new(ProbeResult.Fail(DescribeTlsError()));
        }
        catch (Exception e) when (e is HttpRequestException or IOException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return new(ProbeResult.Fail("The service closed the connection or sent an invalid HTTP response."));
        }
    }

    private static Hop ReadRedirect(Uri url, HttpResponseMessage response)
    {
        var status = $"HTTP status {(int)response.StatusCode}";
        return
            response.Headers.Location is { } location
            && Uri.TryCreate(url, location, out var next)
            && ExternalAddress.GetError(next.AbsoluteUri.Split('#')[0], sendsSecret: false) is null
            ? new(ProbeResult.Pass($"{status}."), next)
            : new(ProbeResult.Fail($"{status}, but the redirect has no HTTP address that a check can use."));
    }

    private SocketsHttpHandler CreateHandler(Socket socket)
    {
        Stream? unused = new NetworkStream(socket, ownsSocket: true);
        return new()
        {
            ConnectCallback = (_, _) =>
                ValueTask.FromResult(
                    Interlocked.Exchange(ref unused, null) ?? throw new IOException("The connection was closed.")
                ),
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false,
            // The body is decompressed as it is read, so MaxBodyBytes also limits what a small response expands to.
            AutomaticDecompression = DecompressionMethods.All,
            MaxResponseDrainSize = 0,
            ActivityHeadersPropagator = null,
            SslOptions = new()
            {
                AllowTlsResume = false,
                RemoteCertificateValidationCallback = AcceptCertificate,
                // A download would contact an address that the service chose.
                CertificateChainPolicy = new()
                {
                    DisableCertificateDownloads = true,
                    RevocationMode = X509RevocationMode.NoCheck,
                },
            },
        };
    }

    private bool AcceptCertificate(
        object sender,
        X509Certificate? certificate,
        X509Chain? chain,
        SslPolicyErrors errors
    )
    {
        _certificateExpiresAt = (certificate as X509Certificate2)?.NotAfter.ToUniversalTime();
        _certificateErrors = settings.VerifyCertificate ? errors : SslPolicyErrors.None;
        return _certificateErrors is SslPolicyErrors.None;
    }

    private string DescribeTlsError() =>
        _certificateErrors switch
        {
            SslPolicyErrors.None => "The TLS handshake failed.",
            _ when _certificateExpiresAt < time.GetUtcNow() => "The certificate has expired.",
            SslPolicyErrors.RemoteCertificateNameMismatch => "The certificate is for another host name.",
            _ => "The certificate is not trusted.",
        };

    private async Task<ProbeResult> EvaluateAsync(HttpResponseMessage response, CancellationToken cancellationToken)
    {
        var status = (int)response.StatusCode;
        if (settings.ExpectedStatus is { } expected && status != expected)
        {
            return ProbeResult.Fail($"HTTP status {status}, expected {expected}.");
        }

        if (settings.ExpectedStatus is null && status is < 200 or >= 400)
        {
            return ProbeResult.Fail($"HTTP status {status}.");
        }

        return
            settings.ExpectedText is { } text
            && await FindTextErrorAsync(response, text, cancellationToken) is { } error
            ? ProbeResult.Fail($"HTTP status {status}, but {error}.")
            : ProbeResult.Pass($"HTTP status {status}.");
    }

    private static async Task<string?> FindTextErrorAsync(
        HttpResponseMessage response,
        string text,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await using var body = await response.Content.ReadAsStreamAsync(cancellationToken);
            if (await ContainsAsync(body, Encoding.UTF8.GetBytes(text), cancellationToken))
            {
                return null;
            }
        }
        // The Brotli decoder throws InvalidOperationException.
        catch (Exception e) when (e is InvalidDataException or InvalidOperationException)
        {
            return "the compressed response is damaged";
        }

        // The handler removes the encodings that it has decoded.
        return response.Content.Headers.ContentEncoding.Any(name => name is not "identity")
            ? "the response has another compression than gzip, deflate or Brotli"
            : "the expected text was not found";
    }

    private static async Task<bool> ContainsAsync(Stream body, byte[] text, CancellationToken cancellationToken)
    {
        var buffer = new byte[BufferBytes];
        var kept = 0;
        var remaining = MaxBodyBytes;
        while (remaining > 0)
        {
            var read = await body.ReadAsync(
                buffer.AsMemory(kept, Math.Min(BufferBytes - kept, remaining)),
                cancellationToken
            );
            if (read == 0)
            {
                break;
            }

            var length = kept + read;
            if (buffer.AsSpan(0, length).IndexOf(text) >= 0)
            {
                return true;
            }

            // The text can span two reads.
            kept = Math.Min(length, text.Length - 1);
            buffer.AsSpan(length - kept, kept).CopyTo(buffer);
            remaining -= read;
        }

        return false;
    }

    /// <summary>The result of one request, and the address to continue at if it was redirected.</summary>
    private sealed record Hop(ProbeResult Result, Uri? Location = null);
}
