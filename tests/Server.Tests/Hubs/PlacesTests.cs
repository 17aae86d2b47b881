using Jarvis.Server.Hubs;

namespace Jarvis.Server.Tests.Hubs;

public sealed class PlacesTests
{
    [Fact]
    public async Task Whoever_comes_at_the_same_time_gets_no_more_than_there_are()
    {
        for (var round = 0; round < 200; round++)
        {
            var places = new Places(new() { MaxConnectionsPerSession = 2 });
            using var together = new Barrier(4);

            var taken = await Task.WhenAll(
                Enumerable
                    .Range(0, 4)
                    .Select(i =>
                        Task.Factory.StartNew(
                            () =>
                            {
                                together.SignalAndWait();
                                return places.Take($"{i}", "one");
                            },
                            TestContext.Current.CancellationToken,
                            TaskCreationOptions.LongRunning,
                            TaskScheduler.Default
                        )
                    )
            );

            Assert.Equal(2, taken.Count(t => t));
        }
    }

    [Fact]
    public void A_place_is_free_again_when_its_connection_is_gone()
    {
        var places = new Places(new() { MaxConnections = 3, MaxConnectionsPerSession = 1 });
        Assert.True(places.Take("a", "one"));
        Assert.False(places.Take("b", "one"));
        places.Leave("a");
        Assert.True(places.Take("b", "one"));
        Assert.True(places.Take("c", null));
        Assert.True(places.Take("d", null));
        Assert.False(places.Take("e", "other"));
    }
}
