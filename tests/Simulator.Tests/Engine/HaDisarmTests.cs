namespace Jarvis.Simulator.Tests.Engine;

public sealed class HaDisarmTests
{
    private readonly Lab lab = new();

    [Fact]
    public void A_disarmed_manager_recovers_a_lost_guest_only_after_it_is_armed_again()
    {
        lab.AdvanceSeconds(20);
        lab.Cluster.HaArm.Request("ignore");
        lab.AdvanceSeconds(30);
        Assert.Equal("disarmed", lab.Cluster.HaArm.State);

        lab.Cluster.Faults.Add("node-off", "pve1");
        lab.AdvanceSeconds(300);
        Assert.Equal("pve1", lab.Guest(100).Node);

        lab.Cluster.HaArm.Request(null);
        Assert.True(lab.AdvanceUntil(() => lab.Guest(100).Node != "pve1", 300));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_node_that_loses_quorum_resets_itself_only_while_HA_is_armed(bool isArmed)
    {
        lab.AdvanceSeconds(20);
        if (!isArmed)
        {
            lab.Cluster.HaArm.Request("ignore");
            lab.AdvanceSeconds(30);
        }

        lab.Cluster.Faults.Add("node-off", "pve2");
        lab.Cluster.Faults.Add("node-off", "pve3");

        Assert.Equal(isArmed, lab.AdvanceUntil(() => !lab.Guest(100).Running, 120));
    }
}
