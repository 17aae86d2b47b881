using System.Text.RegularExpressions;
using Microsoft.Extensions.FileProviders;
using Microsoft.Extensions.FileProviders.Physical;
using Microsoft.Extensions.Options;
using Microsoft.Net.Http.Headers;

namespace Jarvis.Platform.Core;

/// <summary>
/// Serves the built web app with its precompressed files. Files with hashed names are cached permanently, and all
/// others are revalidated. Client-side routes return <c>index.html</c>.
/// </summary>
internal sealed partial class WebAppFileServer : IDisposable
{
    private static readonly PathString[] ReservedPaths =
    [
        "/api",
        "/hubs",
        "/mcp",
        "/.well-known",
        "/openapi",
        "/docs",
        "/metrics",
    ];
    private readonly PhysicalFileProvider? _files;

    public WebAppFileServer(IOptions<WebOptions> options, IWebHostEnvironment environment)
    {
        var configuredRoot = string.IsNullOrEmpty(options.Value.Root) ? environment.WebRootPath : options.Value.Root;
        var root = Path.GetFullPath(configuredRoot ?? Path.Combine(AppContext.BaseDirectory, "wwwroot"));
        if (Directory.Exists(root))
        {
            _files = new(root, ExclusionFilters.Sensitive);
        }
    }

    /// <summary>Handles requests that match no endpoint and are outside the API paths.</summary>
    public static void Use(WebApplication app)
    {
        var web = app.Services.GetRequiredService<WebAppFileServer>();
        app.Use(
            (context, next) =>
                context.GetEndpoint() switch
                {
                    null when !Array.Exists(ReservedPaths, p => context.Request.Path.StartsWithSegments(p)) =>
                        web.Serve(context).ExecuteAsync(context),
                    // Clients probe these addresses without credentials, and take 401 for a broken discovery service.
                    null when context.Request.Path.StartsWithSegments("/.well-known") => TypedResults
                        .NotFound()
                        .ExecuteAsync(context),
                    // Send routing's 405 and 415 responses directly. Otherwise authorization would replace them with
                    // 401.
                    { RequestDelegate: { } handler } endpoint when endpoint is not RouteEndpoint => handler(context),
                    _ => next(context),
                }
        );
    }

    public void Dispose() => _files?.Dispose();

    private IResult Serve(HttpContext context)
    {
        var path = context.Request.Path.Value?.TrimStart('/') ?? "";
        if (!HttpMethods.IsGet(context.Request.Method) && !HttpMethods.IsHead(context.Request.Method))
        {
            return TypedResults.StatusCode(StatusCodes.Status405MethodNotAllowed);
        }

        var name = path.Length == 0 ? "index.html" : path;
        var file = Find(name);
        if (file is null && MayBeClientRoute(path, context.Request))
        {
            file = Find(name = "index.html");
        }

        if (file is null)
        {
            return TypedResults.NotFound();
        }

        var contentType = GetContentType(Path.GetExtension(name));
        var headers = context.Response.Headers;
        headers.Vary = HeaderNames.AcceptEncoding;
        headers.CacheControl = HashedName().IsMatch(name) ? "public, max-age=31536000, immutable" : "no-cache";
        var encoding = "";
        foreach (var (token, suffix) in ((string, string)[])[("br", ".br"), ("gzip", ".gz")])
        {
            if (!Accepts(context.Request, token) || Find(name + suffix) is not { } compressed)
            {
                continue;
            }

            file = compressed;
            encoding = token;
            headers.ContentEncoding = token;
            break;
        }

        var entityTag = new EntityTagHeaderValue($"\"{file.Length:x}-{file.LastModified.UtcTicks:x}{encoding}\"");
        return TypedResults.PhysicalFile(
            file.PhysicalPath!,
            contentType,
            lastModified: file.LastModified,
            entityTag: entityTag
        );
    }

    private IFileInfo? Find(string path) =>
        _files?.GetFileInfo(path) is { Exists: true, IsDirectory: false, PhysicalPath: not null } file ? file : null;

    // Client-side routes may contain dots, such as a node named pve.lan.
    private static bool MayBeClientRoute(string path, HttpRequest request)
    {
        if (
            path.StartsWith("assets/", StringComparison.OrdinalIgnoreCase)
            || path.Split('/', '\\').Any(s => s.StartsWith('.'))
        )
        {
            return false;
        }

        var accepts = request.GetTypedHeaders().Accept;
        return accepts.Count == 0
            ? !Path.HasExtension(path)
            : accepts.Any(a =>
                a.Quality is not 0
                && (
                    a.MatchesAllTypes
                        ? !Path.HasExtension(path)
                        : a.MediaType.Equals("text/html", StringComparison.OrdinalIgnoreCase)
                )
            );
    }

    private static bool Accepts(HttpRequest request, string encoding) =>
        request
            .GetTypedHeaders()
            .AcceptEncoding.Any(e =>
                e.Value.Equals(encoding, StringComparison.OrdinalIgnoreCase) && e.Quality is not 0
            );

    private static string GetContentType(string extension) =>
        extension.ToLowerInvariant() switch
        {
            ".html" => "text/html; charset=utf-8",
            ".js" or ".mjs" => "text/javascript; charset=utf-8",
            ".css" => "text/css; charset=utf-8",
            ".json" or ".map" => "application/json",
            ".webmanifest" => "application/manifest+json",
            ".svg" => "image/svg+xml",
            ".png" => "image/png",
            ".jpg" or ".jpeg" => "image/jpeg",
            ".webp" => "image/webp",
            ".ico" => "image/x-icon",
            ".woff2" => "font/woff2",
            ".woff" => "font/woff",
            ".wasm" => "application/wasm",
            ".txt" => "text/plain; charset=utf-8",
            _ => "application/octet-stream",
        };

    [GeneratedRegex(@"^assets/.+-[A-Za-z0-9_-]{8,}\.[a-z0-9]+$")]
    private static partial Regex HashedName();
}
