using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>An HTTP, an HTTPS and a DNS server on loopback.</summary>
internal sealed class LoopbackServices : IAsyncDisposable
{
    /// <summary>The only name that the DNS server knows. Its A record is 127.0.0.7.</summary>
    public const string KnownName = "app.test";
    public const string IgnoredName = "silent.test";
    private readonly UdpClient _dns = new(new IPEndPoint(IPAddress.Loopback, 0));
    private readonly CancellationTokenSource _stopping = new();
    private readonly X509Certificate2 _certificate;
    private readonly WebApplication _web;
    private readonly Task _answering;
    private int _httpRequests;

    private LoopbackServices(DateTimeOffset certificateExpiry)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=localhost", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        _certificate = request.CreateSelfSigned(certificateExpiry.AddYears(-20), certificateExpiry);

        var builder = WebApplication.CreateEmptyBuilder(new());
        builder
            .WebHost.UseKestrelCore()
            .UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel =>
            {
                kestrel.Listen(IPAddress.Loopback, 0);
                kestrel.Listen(IPAddress.Loopback, 0, listen => listen.UseHttps(_certificate));
            });
        _web = builder.Build();
        ((IApplicationBuilder)_web).Run(RespondAsync);
        _answering = AnswerDnsAsync();
    }

    public Uri Http => new(_web.Urls.Single(url => url.StartsWith("http:", StringComparison.Ordinal)));

    public Uri Https => new(_web.Urls.Single(url => url.StartsWith("https:", StringComparison.Ordinal)));

    public int DnsPort => ((IPEndPoint)_dns.Client.LocalEndPoint!).Port;

    public int HttpRequests => Volatile.Read(ref _httpRequests);

    /// <summary>The HTTP status of the root path.</summary>
    public int Status { get; set; } = 200;

    /// <summary>Completes when a request that is never answered has arrived.</summary>
    public TaskCompletionSource Ignored { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public static async Task<LoopbackServices> StartAsync(
        DateTimeOffset certificateExpiry,
        CancellationToken cancellationToken
    )
    {
        var services = new LoopbackServices(certificateExpiry);
        await services._web.StartAsync(cancellationToken);
        return services;
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _answering.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _web.DisposeAsync();
        _dns.Dispose();
        _certificate.Dispose();
        _stopping.Dispose();
    }

    private async Task RespondAsync(HttpContext http)
    {
        Interlocked.Increment(ref _httpRequests);
        switch (http.Request.Path.Value!.Split('/'))
        {
            case [_, "status", var status]:
                http.Response.StatusCode = int.Parse(status, null);
                http.Response.Headers.Location = "/";
                break;
            case [_, "padded", var length]:
                await http.Response.WriteAsync(new string('x', int.Parse(length, null)) + "ready", http.RequestAborted);
                break;
            case [_, "redirect"]:
                http.Response.Redirect(http.Request.Query["to"].ToString());
                break;
            case [_, "hops", var count]:
                http.Response.Redirect(count is "1" ? "/" : $"/hops/{int.Parse(count, null) - 1}");
                break;
            case [_, "encoded", var encoding, var length]:
                http.Response.Headers.ContentEncoding = encoding;
                await http.Response.Body.WriteAsync(Compress(encoding, int.Parse(length, null)), http.RequestAborted);
                break;
            case [_, "mislabeled", var encoding]:
                http.Response.Headers.ContentEncoding = encoding;
                await http.Response.WriteAsync("This text is not compressed.", http.RequestAborted);
                break;
            case [_, "abort"]:
                http.Abort();
                break;
            case [_, "hang"]:
                Ignored.TrySetResult();
                await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, http.RequestAborted);
                break;
            default:
                http.Response.StatusCode = Status;
                await http.Response.WriteAsync("<h1>The app is ready</h1>", http.RequestAborted);
                break;
        }
    }

    private static byte[] Compress(string encoding, int padding)
    {
        using var buffer = new MemoryStream();
        using (
            Stream stream = encoding switch
            {
                "gzip" => new GZipStream(buffer, CompressionLevel.Fastest),
                "br" => new BrotliStream(buffer, CompressionLevel.Fastest),
                _ => new ZLibStream(buffer, CompressionLevel.Fastest),
            }
        )
        {
            stream.Write(new byte[padding]);
            stream.Write("ready"u8);
        }

        return buffer.ToArray();
    }

    // The message format is that of RFC 1035, section 4.
    private async Task AnswerDnsAsync()
    {
        while (true)
        {
            var datagram = await _dns.ReceiveAsync(_stopping.Token);
            var query = datagram.Buffer;
            var (labels, end) = (new List<string>(), 12);
            for (; query[end] > 0; end += query[end] + 1)
            {
                labels.Add(System.Text.Encoding.ASCII.GetString(query, end + 1, query[end]));
            }

            var name = string.Join('.', labels);
            if (name is IgnoredName)
            {
                Ignored.TrySetResult();
                continue;
            }

            var hasAnswer = name is KnownName && query[end + 2] == 1;
            var responseCode = name is KnownName ? 0 : 3;
            byte[] header =
            [
                query[0],
                query[1],
                0x81,
                (byte)(0x80 | responseCode),
                0,
                1,
                0,
                (byte)(hasAnswer ? 1 : 0),
                0,
                0,
                0,
                0,
            ];
            byte[] answer = hasAnswer ? [0xC0, 12, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4, 127, 0, 0, 7] : [];
            byte[] response = [.. header, .. query[12..(end + 5)], .. answer];
            await _dns.SendAsync(response, datagram.RemoteEndPoint, _stopping.Token);
        }
    }
}
