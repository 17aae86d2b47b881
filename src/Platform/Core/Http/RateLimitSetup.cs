using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Threading.RateLimiting;

namespace Jarvis.Platform.Core;

/// <summary>Request rate limits per account, and per IP address for anonymous requests.</summary>
public sealed class RateLimitOptions
{
    internal const string Section = "RateLimits";

    /// <summary>Sustained requests per second per account.</summary>
    [Range(1, 100_000)]
    public int PerUser { get; set; } = 100;

    /// <summary>Maximum burst of requests per account.</summary>
    [Range(1, 100_000)]
    public int UserBurst { get; set; } = 500;

    /// <summary>Sustained anonymous requests per second per IP address.</summary>
    [Range(1, 100_000)]
    public int PerAddress { get; set; } = 20;

    /// <summary>Maximum burst of anonymous requests per IP address.</summary>
    [Range(1, 100_000)]
    public int AddressBurst { get; set; } = 200;
}

/// <summary>Rate limiting middleware.</summary>
internal static class RateLimitSetup
{
    private static readonly PathString[] LimitedPaths = ["/api", "/hubs", "/mcp", "/openapi", "/metrics"];

    public static IApplicationBuilder UseRateLimits(this WebApplication app)
    {
        var options = app.Configuration.GetSection(RateLimitOptions.Section).Get<RateLimitOptions>() ?? new();
        var buckets = new RequestBuckets(TimeProvider.System);
        return app.Use(
            async (context, next) =>
            {
                using var lease = AttemptAcquire(context, buckets, options);
                if (lease is null or { IsAcquired: true })
                {
                    await next(context);
                    return;
                }

                var wait = lease.TryGetMetadata(MetadataName.RetryAfter, out var retryAfter)
                    ? retryAfter
                    : TimeSpan.FromSeconds(1);
                context.Response.Headers.RetryAfter = Math.Ceiling(wait.TotalSeconds)
                    .ToString(CultureInfo.InvariantCulture);
                await ProblemResponses.WriteAsync(
                    context,
                    StatusCodes.Status429TooManyRequests,
                    detail: "Too many requests. Try again after the time in the Retry-After header."
                );
            }
        );
    }

    /// <summary>Returns null for a path without a limit.</summary>
    private static RateLimitLease? AttemptAcquire(HttpContext context, RequestBuckets buckets, RateLimitOptions options)
    {
        if (!Array.Exists(LimitedPaths, p => context.Request.Path.StartsWithSegments(p)))
        {
            return null;
        }

        if (context.User.Identity is not { IsAuthenticated: true, Name: { } user })
        {
            return buckets.AttemptAcquire(
                $"from {context.Connection.RemoteIpAddress}",
                options.PerAddress,
                options.AddressBurst
            );
        }

        // Wall displays may share a name, so each session gets its own bucket.
        var session = user.StartsWith("wall:", StringComparison.Ordinal) ? context.User.FindFirst("sid")?.Value : null;
        return buckets.AttemptAcquire($"user {user}{session}", options.PerUser, options.UserBurst);
    }
}
