using System.Collections.Concurrent;
using System.Threading.RateLimiting;

namespace Jarvis.Platform.Core;

/// <summary>
/// One token bucket per caller, refilled when it is used. <see cref="PartitionedRateLimiter"/> refills on a 100 ms
/// timer instead, which would take about a third of an idle server's CPU time.
/// </summary>
internal sealed class RequestBuckets(TimeProvider clock)
{
    private static readonly TimeSpan CleanupInterval = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<string, TokenBucketRateLimiter> _buckets = new(StringComparer.Ordinal);
    private long _lastCleanup = clock.GetTimestamp();

    public int Count => _buckets.Count;

    public RateLimitLease AttemptAcquire(string caller, int perSecond, int burst)
    {
        RemoveFullBucketsIfDue();
        var bucket = _buckets.GetOrAdd(
            caller,
            static (_, limits) => CreateBucket(limits.perSecond, limits.burst),
            (perSecond, burst)
        );
        bucket.TryReplenish();
        return bucket.AttemptAcquire();
    }

    private static TokenBucketRateLimiter CreateBucket(int perSecond, int burst) =>
        new(
            new()
            {
                TokensPerPeriod = perSecond,
                TokenLimit = Math.Max(burst, perSecond),
                ReplenishmentPeriod = TimeSpan.FromSeconds(1),
                AutoReplenishment = false,
                QueueLimit = 0,
            }
        );

    /// <summary>A full bucket is the same as a new one. It has no timer, so it needs no disposal.</summary>
    private void RemoveFullBucketsIfDue()
    {
        var last = Interlocked.Read(ref _lastCleanup);
        if (
            clock.GetElapsedTime(last) < CleanupInterval
            || Interlocked.CompareExchange(ref _lastCleanup, clock.GetTimestamp(), last) != last
        )
        {
            return;
        }

        foreach (var entry in _buckets)
        {
            entry.Value.TryReplenish();
            if (entry.Value.IdleDuration is not null)
            {
                _buckets.TryRemove(entry);
            }
        }
    }
}
