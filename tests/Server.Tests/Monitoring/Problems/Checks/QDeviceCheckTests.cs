using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class QDeviceCheckTests
{
    private static readonly TimeSpan CacheExpiry = TimeSpan.FromSeconds(31);

    [Fact]
    public async Task A_stopped_daemon_is_found_on_any_node_and_costs_that_node_the_vote()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("qdevice", "cluster");
        var onNodeInUse = await lab.FaultAsync("qdevice-stopped", "pve1");
        await AssertLostOnAsync("pve1");

        await lab.Simulator.RemoveFaultAsync(onNodeInUse, CheckHarness.Cancellation);
        var onOtherNode = await lab.FaultAsync("qdevice-stopped", "pve3");
        await AssertLostOnAsync("pve3");
        Assert.Equal(2, (await CountVotesWithoutAsync("pve1")).Remaining);
        Assert.Equal(4, (await CountVotesWithoutAsync("pve3")).Remaining);

        await lab.Simulator.RemoveFaultAsync(onOtherNode, CheckHarness.Cancellation);
        await lab.AdvanceAsync(CacheExpiry);
        Assert.Empty(await lab.RunRoutineAsync());
        Assert.Empty(lab.Unchecked);

        async Task AssertLostOnAsync(string node)
        {
            await lab.AdvanceAsync(CacheExpiry);
            var alert = Assert.Single(await lab.RunRoutineAsync());
            Assert.Equal(QDeviceCheck.Kind, alert.Kind);
            Assert.Contains($"connected on {node} (corosync-qdevice is", alert.Summary, StringComparison.Ordinal);
        }

        Task<QuorumVotes> CountVotesWithoutAsync(string node) =>
            QuorumVotes.ReadAsync(
                lab.Get<LiveStateReader>(),
                lab.Cluster,
                new HashSet<string> { node },
                CheckHarness.Cancellation
            );
    }
}
