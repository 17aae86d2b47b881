using Jarvis.Integrations.Clusters;
using Microsoft.Extensions.Time.Testing;
using static Jarvis.Server.Tests.Integrations.Clusters.Readings;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class NodeDetailSchedulerTests
{
    [Fact]
    public void The_ZFS_cache_of_a_full_node_is_read_more_often_and_no_node_is_starved()
    {
        var clock = new FakeTimeProvider();
        var scheduler = new NodeDetailScheduler(clock);
        var view = Build(
            Reading(0, Node("pve1") with { Mem = 30L << 30 }, Node("pve2") with { Mem = 20L << 30 }, Node("pve3"))
        );
        Dictionary<NodeDetailRequest, int> requestCounts = [];
        for (var i = 0; i < 60; i++)
        {
            clock.Advance(TimeSpan.FromSeconds(10));
            foreach (var request in scheduler.Next(view, spareCalls: 2))
            {
                requestCounts[request] = requestCounts.GetValueOrDefault(request) + 1;
                scheduler.Complete(request);
            }
        }

        // The third node uses a quarter of its memory.
        Assert.Equal(
            [new("pve1", false), new("pve1", true), new("pve2", false), new("pve2", true), new("pve3", false)],
            requestCounts.Keys.OrderBy(t => t.Node).ThenBy(t => t.IsArcSize)
        );
        Assert.Equal(60, requestCounts.Values.Sum());

        // An urgent request has a weight of 3 and the others of 1, so their shares of 60 are 26 and 9, give or take rounding.
        Assert.InRange(requestCounts[new("pve1", true)], 20, 30);
        Assert.All(requestCounts.Where(a => a.Key != new NodeDetailRequest("pve1", true)), a =>
            Assert.InRange(a.Value, 7, 11)
        );
    }
}
