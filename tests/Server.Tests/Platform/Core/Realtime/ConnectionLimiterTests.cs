using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class ConnectionLimiterTests
{
    [Fact]
    public async Task Concurrent_connections_do_not_exceed_the_limit()
    {
        for (var round = 0; round < 200; round++)
        {
            var limiter = new ConnectionLimiter(new() { MaxConnectionsPerSession = 2 });
            using var barrier = new Barrier(4);

            var acquired = await Task.WhenAll(
                Enumerable
                    .Range(0, 4)
                    .Select(i =>
                        Task.Factory.StartNew(
                            () =>
                            {
                                barrier.SignalAndWait();
                                return limiter.TryAcquire($"{i}", "one");
                            },
                            TestContext.Current.CancellationToken,
                            TaskCreationOptions.LongRunning,
                            TaskScheduler.Default
                        )
                    )
            );

            Assert.Equal(2, acquired.Count(t => t));
        }
    }

    [Fact]
    public void A_closed_connection_frees_its_slot()
    {
        var limiter = new ConnectionLimiter(new() { MaxConnections = 3, MaxConnectionsPerSession = 1 });
        Assert.True(limiter.TryAcquire("a", "one"));
        Assert.False(limiter.TryAcquire("b", "one"));
        limiter.Release("a");
        Assert.True(limiter.TryAcquire("b", "one"));
        Assert.True(limiter.TryAcquire("c", null));
        Assert.True(limiter.TryAcquire("d", null));
        Assert.False(limiter.TryAcquire("e", "other"));
    }
}
