using System.Threading.RateLimiting;
using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Platform.Core;

/// <summary>Limits the rate of hub calls per connection. The default is a burst of five, then one every 2 s.</summary>
internal static class HubRateLimit
{
    public const string DefaultMessage = "Too many requests. The limit is five at once, then one every 2 s.";
    private const string ItemKey = "limit";

    public static void Attach(
        HubCallerContext context,
        int burst = 5,
        double perSecond = 0.5,
        int tokensPerPeriod = 1
    ) =>
        context.Items[ItemKey] = new TokenBucketRateLimiter(
            new()
            {
                TokenLimit = burst,
                TokensPerPeriod = tokensPerPeriod,
                ReplenishmentPeriod = TimeSpan.FromSeconds(tokensPerPeriod / perSecond),
                QueueLimit = 0,
            }
        );

    public static bool TryAcquire(HubCallerContext context, int tokens = 1)
    {
        using var lease = (context.Items[ItemKey] as RateLimiter)?.AttemptAcquire(tokens);
        return lease is { IsAcquired: true };
    }

    public static void Detach(HubCallerContext context) =>
        (context.Items.TryGetValue(ItemKey, out var limiter) ? limiter as IDisposable : null)?.Dispose();
}
