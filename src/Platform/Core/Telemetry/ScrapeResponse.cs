using System.IO.Compression;
using System.Text;
using Microsoft.AspNetCore.Http.Features;

namespace Jarvis.Platform.Core;

/// <summary>Combines the gauges of every <see cref="IGaugeSource"/> with the page of the OpenTelemetry exporter.</summary>
internal static class ScrapeResponse
{
    private const int BufferSize = 16 * 1024;
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

    public static async Task WriteAsync(
        HttpContext context,
        RequestDelegate exporter,
        IEnumerable<IGaugeSource> sources
    )
    {
        var acceptsGzip = context
            .Request.GetTypedHeaders()
            .AcceptEncoding.Any(e => e.Quality is not 0 && e.Value.Equals("gzip", StringComparison.OrdinalIgnoreCase));
        var exported = await CaptureAsync(context, exporter);
        var response = context.Response;
        if (response.StatusCode != StatusCodes.Status200OK)
        {
            return;
        }

        response.ContentLength = null;
        response.ContentType ??= "text/plain; version=0.0.4; charset=utf-8";
        if (!acceptsGzip)
        {
            await WriteBodyAsync(response.Body, sources, exported, context.RequestAborted);
            return;
        }

        response.Headers.ContentEncoding = "gzip";
        await using var gzip = new GZipStream(response.Body, CompressionLevel.Fastest, leaveOpen: true);
        await WriteBodyAsync(gzip, sources, exported, context.RequestAborted);
    }

    /// <summary>Lets the exporter negotiate the format and set the headers, and returns its uncompressed body.</summary>
    private static async Task<byte[]> CaptureAsync(HttpContext context, RequestDelegate exporter)
    {
        context.Request.Headers.Remove("Accept-Encoding");
        using var buffer = new MemoryStream();
        var original = context.Features.GetRequiredFeature<IHttpResponseBodyFeature>();
        var capture = new StreamResponseBodyFeature(buffer);
        context.Features.Set<IHttpResponseBodyFeature>(capture);
        try
        {
            await exporter(context);
            await capture.CompleteAsync();
            return buffer.ToArray();
        }
        finally
        {
            context.Features.Set(original);
        }
    }

    private static async Task WriteBodyAsync(
        Stream body,
        IEnumerable<IGaugeSource> sources,
        byte[] exported,
        CancellationToken cancellationToken
    )
    {
        await using (var writer = new StreamWriter(body, Utf8, BufferSize, leaveOpen: true))
        {
            await PrometheusText.WriteAsync(sources.SelectMany(source => source.Collect()), writer, cancellationToken);
        }

        // Last, because an OpenMetrics page ends with "# EOF".
        await body.WriteAsync(exported, cancellationToken);
    }
}
