using Jarvis.Platform.Core;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class RequestBucketsTests
{
    private readonly FakeTimeProvider _clock = new();
    private readonly RequestBuckets _buckets;

    public RequestBucketsTests() => _buckets = new(_clock);

    [Fact]
    public async Task An_empty_bucket_refuses_only_its_caller_and_refills()
    {
        await Polling.UntilAsync("a refusal", () => !TryAcquire("first"));

        Assert.True(TryAcquire("second"));
        await Polling.UntilAsync("the refill", () => TryAcquire("first"));
    }

    [Fact]
    public async Task The_buckets_of_callers_that_left_are_removed()
    {
        Assert.All(Enumerable.Range(0, 100), caller => Assert.True(TryAcquire($"caller {caller}")));
        Assert.Equal(100, _buckets.Count);

        await Polling.UntilAsync("the cleanup", () =>
        {
            _clock.Advance(TimeSpan.FromSeconds(10));
            TryAcquire("active");
            return _buckets.Count == 1;
        });
    }

    private bool TryAcquire(string caller)
    {
        using var lease = _buckets.AttemptAcquire(caller, perSecond: 1, burst: 3);
        return lease.IsAcquired;
    }
}
