using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Threading.RateLimiting;

namespace Jarvis.Server.Platform.Http;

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

/// <summary>
/// Rate limiting middleware. ASP.NET Core's middleware never disposes its limiters' timers, which would keep every
/// stopped server instance in memory.
/// </summary>
internal static class RateLimitSetup
{
    private static readonly PathString[] LimitedPaths = ["/api", "/hubs", "/mcp", "/openapi", "/metrics"];

    public static WebApplicationBuilder AddRateLimits(this WebApplicationBuilder builder)
    {
        var options = builder.Configuration.GetSection(RateLimitOptions.Section).Get<RateLimitOptions>() ?? new();
        builder.Services.AddSingleton(_ =>
            PartitionedRateLimiter.Create<HttpContext, string>(context => GetPartition(context, options))
        );
        return builder;
    }

    public static IApplicationBuilder UseRateLimits(this WebApplication app)
    {
        var limiter = app.Services.GetRequiredService<PartitionedRateLimiter<HttpContext>>();
        return app.Use(
            async (context, next) =>
            {
                using var lease = limiter.AttemptAcquire(context);
                if (lease.IsAcquired)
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

    private static RateLimitPartition<string> GetPartition(HttpContext context, RateLimitOptions options)
    {
        if (!Array.Exists(LimitedPaths, p => context.Request.Path.StartsWithSegments(p)))
        {
            return RateLimitPartition.GetNoLimiter("");
        }

        // Wall displays may share a name, so each session gets its own bucket.
        return context.User.Identity is { IsAuthenticated: true, Name: { } user }
            ? RateLimitPartition.GetTokenBucketLimiter(
                $"user {user}{(user.StartsWith("wall:", StringComparison.Ordinal) ? context.User.FindFirst("sid")?.Value : null)}",
                _ => CreateBucketOptions(options.PerUser, options.UserBurst)
            )
            : RateLimitPartition.GetTokenBucketLimiter($"from {context.Connection.RemoteIpAddress}", _ =>
                CreateBucketOptions(options.PerAddress, options.AddressBurst)
            );
    }

    private static TokenBucketRateLimiterOptions CreateBucketOptions(int perSecond, int burst) =>
        new()
        {
            TokensPerPeriod = perSecond,
            TokenLimit = Math.Max(burst, perSecond),
            ReplenishmentPeriod = TimeSpan.FromSeconds(1),
            QueueLimit = 0,
        };
}
