using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Operations.Nodes;

public sealed class AbandonedNooutTests
{
    private const string Flag = "/cluster/ceph/flags/noout";

    [Fact]
    public async Task After_a_restart_only_the_flag_that_Jarvis_left_set_raises_an_alert()
    {
        await using var first = await CheckHarness.StartAsync();
        var rig = first.Rig;
        await first.Tools.SetKeywordAsync();
        await first.FaultAsync("ceph", "cluster");
        await first.Tools.ApproveAsync("reboot_node", new { node = "pve3" });
        await rig.Server.Time.RunUntilAsync(
            async () => (await first.Tools.GetFromProxmoxAsync(Flag)).GetInt32() == 1,
            TimeSpan.FromMilliseconds(100)
        );

        Assert.Empty(await FindAlertsAsync(first));

        // Like a killed process, the stopping server does not get to clear the flag.
        var fault = await first.FaultAsync("errors", "*", ("status", "403"), ("path", Flag));
        await rig.RestartAsync();
        await first.Simulator.RemoveFaultAsync(fault, CheckHarness.Cancellation);
        // Shares its rig with the first harness, which disposes it.
        var second = new CheckHarness(rig, rig.Clusters.Only!, first.Simulator);
        await rig.WaitForViewAsync(second.Cluster, v => v.Header.ObservedAt is not null);

        var alert = Assert.Single(await FindAlertsAsync(second));
        Assert.Contains("to reboot pve3", alert.Summary, StringComparison.Ordinal);
        Assert.EndsWith("ceph osd unset noout", alert.Summary, StringComparison.Ordinal);
        Assert.Equal(1, (await first.Tools.GetFromProxmoxAsync(Flag)).GetInt32());

        foreach (var setByAdministrator in new[] { "0", "1" })
        {
            await first.Tools.PutToProxmoxAsync(Flag, ("value", setByAdministrator));
            await second.AdvanceAsync(TimeSpan.FromSeconds(31));
            Assert.Empty(await FindAlertsAsync(second));
        }
    }

    private static async Task<IEnumerable<AlertCondition>> FindAlertsAsync(CheckHarness lab) =>
        (await lab.RunRoutineAsync()).Where(c => c.Kind == CephNooutCheck.Kind);
}
