using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.Net.Http.Headers;

namespace Jarvis.Integrations.Clusters;

/// <summary>Caches the serialized state of a cluster, so that each snapshot is serialized only once.</summary>
internal sealed class ClusterResponseCache(LiveCluster cluster, JsonTypeInfo<ClusterResponse> typeInfo)
{
    private readonly string _etagPrefix = Guid.NewGuid().ToString("N")[..8];
    private volatile CachedBody? _cached;

    public async Task WriteAsync(HttpContext http)
    {
        var cached = GetCurrent();
        var headers = http.Response.GetTypedHeaders();
        headers.ETag = new($"\"{_etagPrefix}-{cached.Sequence}\"", isWeak: true);
        headers.CacheControl = new() { NoCache = true, Private = true };
        http.Response.Headers.Vary = HeaderNames.AcceptEncoding;
        if (
            http.Request.GetTypedHeaders().IfNoneMatch.Any(tag => tag.Compare(headers.ETag, useStrongComparison: false))
        )
        {
            http.Response.StatusCode = StatusCodes.Status304NotModified;
            return;
        }

        http.Response.ContentType = "application/json; charset=utf-8";
        var useGzip = http
            .Request.GetTypedHeaders()
            .AcceptEncoding.Any(e => e.Value.Equals("gzip", StringComparison.OrdinalIgnoreCase) && e.Quality is not 0);
        if (useGzip)
        {
            http.Response.Headers.ContentEncoding = "gzip";
        }

        var body = useGzip ? cached.Compressed.Value : cached.Plain.Value;
        http.Response.ContentLength = body.Length;
        await http.Response.Body.WriteAsync(body, http.RequestAborted);
    }

    private CachedBody GetCurrent()
    {
        var snapshot = cluster.Current;
        var cached = _cached;
        if (cached?.Sequence == snapshot.Sequence)
        {
            return cached;
        }

        var plain = new Lazy<byte[]>(() =>
            JsonSerializer.SerializeToUtf8Bytes(ClusterResponse.From(snapshot), typeInfo)
        );
        return _cached = new(snapshot.Sequence, plain, new(() => Compress(plain.Value)));
    }

    private static byte[] Compress(byte[] plain)
    {
        using var target = new MemoryStream(plain.Length / 6);
        using (var gzip = new GZipStream(target, CompressionLevel.Fastest))
        {
            gzip.Write(plain);
        }

        return target.ToArray();
    }

    private sealed record CachedBody(long Sequence, Lazy<byte[]> Plain, Lazy<byte[]> Compressed);
}
