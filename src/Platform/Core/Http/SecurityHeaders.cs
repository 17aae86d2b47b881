using System.Net;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Core;

/// <summary>Adds security headers to every response, and rejects cross-origin and DNS rebinding requests.</summary>
internal static class SecurityHeaders
{
    internal const string Policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; "
        + "font-src 'self' data:; connect-src 'self'; media-src 'self' blob:; "
        + "worker-src 'self' blob:; manifest-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    // The API reference page injects inline styles.
    internal const string DocsPolicy =
        "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data: blob:; "
        + "font-src 'self' data:; connect-src 'self'; "
        + "worker-src 'self' blob:; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    private static readonly PathString[] OriginCheckedPaths = ["/api", "/hubs", "/mcp", "/metrics"];

    public static WebApplication UseSecurityHeaders(this WebApplication app)
    {
        // With HSTS, a browser requires a valid certificate for this host name on every port for a year, and warnings
        // cannot be bypassed. That suits a configured certificate or a reverse proxy. With the built-in CA, recreating
        // the CA would lock users out, and other services on this machine would become unreachable.
        var useHsts =
            app.Services.GetRequiredService<IOptions<TlsOptions>>().Value.HasCertificateFile
            || app.Services.GetRequiredService<IOptions<ServerOptions>>().Value.BehindProxy;
        app.Use(
            (context, next) =>
            {
                // Set the headers when the response starts, because the exception handler clears earlier headers.
                context.Response.OnStarting(useHsts ? AddHeadersWithHsts : AddHeadersWithoutHsts, context);
                return next(context);
            }
        );
        return app;
    }

    public static WebApplication UseHostAndOriginCheck(this WebApplication app)
    {
        var options = app.Services.GetRequiredService<IOptions<ServerOptions>>().Value;
        string[] machineNames = options.IsLoopback && !options.BehindProxy ? [] : [.. LocalMachineNames.GetHostNames()];
        var hosts = new HashSet<string>(
            ["localhost", "127.0.0.1", "[::1]", .. machineNames, .. options.AllowedHosts],
            StringComparer.OrdinalIgnoreCase
        );
        var origins = options
            .AllowedOrigins.Select(o => o.GetLeftPart(UriPartial.Authority))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var refusals = app.Services.GetRequiredService<RefusalLog>();
        app.Use(
            (context, next) =>
            {
                var request = context.Request;
                if (!hosts.Contains(request.Host.Host) && !IsLocalAddress(context))
                {
                    return refusals.RefuseAsync(
                        context,
                        StatusCodes.Status400BadRequest,
                        "HOST_REFUSED",
                        $"The host name '{RefusalLog.Sanitize(request.Host.Host)}' is not allowed. Add it to Server:AllowedHosts."
                    );
                }

                return IsCrossOrigin(request, origins)
                    ? refusals.RefuseAsync(
                        context,
                        StatusCodes.Status403Forbidden,
                        "ORIGIN_REFUSED",
                        DescribeRefusedOrigin(request)
                    )
                    : next(context);
            }
        );
        return app;
    }

    // Allows the connection's local IP address, because the machine's addresses can change at any time. DNS rebinding
    // does not apply to IP addresses.
    private static bool IsLocalAddress(HttpContext context) =>
        IPAddress.TryParse(context.Request.Host.Host, out var requestedAddress)
        && context.Connection.LocalIpAddress is { } localAddress
        && requestedAddress.Equals(localAddress);

    private static bool IsCrossOrigin(HttpRequest request, HashSet<string> origins)
    {
        if (!Array.Exists(OriginCheckedPaths, p => request.Path.StartsWithSegments(p)))
        {
            return false;
        }

        var origin = request.Headers.Origin.ToString();
        if (origin.Length == 0)
        {
            return request.Headers["Sec-Fetch-Site"].ToString() is "cross-site" or "same-site";
        }

        return !origin.Equals($"{request.Scheme}://{request.Host}", StringComparison.OrdinalIgnoreCase)
            && !origins.Contains(origin);
    }

    private static string DescribeRefusedOrigin(HttpRequest request)
    {
        var origin = RefusalLog.Sanitize(request.Headers.Origin.ToString());
        if (origin.Length == 0)
        {
            return "Requests from other sites are not allowed. Open the address of Jarvis directly.";
        }

        var ownOrigin = RefusalLog.Sanitize($"{request.Scheme}://{request.Host}");
        return $"The origin {origin} is not allowed, because the request arrived for {ownOrigin}. A reverse proxy "
            + "must forward the scheme, host and port (see docs/guide/network.md). "
            + "To allow another site, add it to Server:AllowedOrigins.";
    }

    private static readonly Func<object, Task> AddHeadersWithoutHsts = static state =>
        AddHeaders((HttpContext)state, useHsts: false);
    private static readonly Func<object, Task> AddHeadersWithHsts = static state =>
        AddHeaders((HttpContext)state, useHsts: true);

    private static Task AddHeaders(HttpContext context, bool useHsts)
    {
        var headers = context.Response.Headers;
        var path = context.Request.Path;
        headers.ContentSecurityPolicy = path.StartsWithSegments("/docs") ? DocsPolicy : Policy;
        headers.XContentTypeOptions = "nosniff";
        headers["Referrer-Policy"] = "no-referrer";
        headers["Permissions-Policy"] = "camera=(), geolocation=(), microphone=(self), payment=(), usb=()";
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";
        headers.XFrameOptions = "DENY";
        if (useHsts && context.Request.IsHttps)
        {
            headers.StrictTransportSecurity = "max-age=31536000";
        }

        if (path.StartsWithSegments("/api") && headers.CacheControl.Count == 0)
        {
            headers.CacheControl = "no-store";
        }

        return Task.CompletedTask;
    }
}
