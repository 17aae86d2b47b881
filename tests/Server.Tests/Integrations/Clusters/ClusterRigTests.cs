using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>The rigs must not turn a slow response on a busy machine into an outage on the fake clock.</summary>
public sealed class ClusterRigTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_clock_stands_still_during_a_slow_first_poll(bool waitsForView)
    {
        await using var rig = await RemediationRig.StartAsync();
        await rig.Cluster.RestartAsync(() =>
        {
            // The simulator answers nothing while a thread holds its lock.
            using var isLocked = new ManualResetEventSlim();
            _ = Task.Run(() => BlockSimulator(rig, isLocked), RemediationRig.Cancellation);
            isLocked.Wait(RemediationRig.Cancellation);
            return Task.CompletedTask;
        });
        var startedAt = rig.Now;

        await (
            waitsForView
                ? rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], v => v.Header.ObservedAt is not null)
                : rig.WaitUntilAsync(() => rig.Snapshot.View.Header.ObservedAt is not null, "the first poll")
        );

        Assert.Equal(startedAt, rig.Snapshot.View.Header.ObservedAt);
        Assert.Empty(rig.ListIncidents());
    }

    private static void BlockSimulator(RemediationRig rig, ManualResetEventSlim isLocked)
    {
        using var scope = rig.Simulator.Cluster.Enter();
        isLocked.Set();
        RemediationRig.Cancellation.WaitHandle.WaitOne(TimeSpan.FromSeconds(2));
    }
}
