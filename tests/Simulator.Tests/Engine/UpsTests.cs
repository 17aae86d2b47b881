using System.Globalization;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Tests.Engine;

public sealed class UpsTests
{
    private readonly Lab _lab = new();

    [Fact]
    public void A_short_dip_drains_a_little_and_the_battery_recharges()
    {
        CutPower(("runtime", "600"), ("seconds", "60"), ("recharge", "600"));

        _lab.AdvanceSeconds(30);
        Assert.Equal(("OB DISCHRG", "95"), (Read("ups.status"), Read("battery.charge")));
        _lab.AdvanceSeconds(35);
        Assert.Equal("OL CHRG", Read("ups.status"));
        _lab.AdvanceSeconds(120);
        Assert.Equal(("OL", "100"), (Read("ups.status"), Read("battery.charge")));
        Assert.All(_lab.Cluster.Nodes.Values, node => Assert.Equal(NodePower.On, node.Power));
    }

    [Fact]
    public void The_nodes_lose_power_with_the_battery_and_boot_when_mains_power_returns()
    {
        var fault = CutPower(("runtime", "100"));

        _lab.AdvanceSeconds(95);
        Assert.Equal("OB DISCHRG LB", Read("ups.status"));
        _lab.AdvanceSeconds(10);
        _lab.Cluster.Read(cluster => cluster.NodeLifecycle.Wake(_lab.Node("pve1").Mac));
        Assert.All(_lab.Cluster.Nodes.Values, node => Assert.Equal(NodePower.Off, node.Power));

        _lab.Cluster.Faults.Remove(fault);
        Assert.True(_lab.AdvanceUntil(() => _lab.Cluster.Nodes.Values.All(node => node.Power is NodePower.On)));
    }

    [Fact]
    public void A_node_that_is_off_lengthens_the_runtime_and_stays_off_after_the_power_cut()
    {
        var fault = CutPower(("runtime", "600"));

        _lab.Cluster.Faults.Add("node-off", "pve3");
        Assert.InRange(int.Parse(Read("battery.runtime"), CultureInfo.InvariantCulture), 700, 1200);

        _lab.Cluster.Faults.Remove(fault);
        _lab.AdvanceSeconds(120);
        Assert.Equal(NodePower.Off, _lab.Node("pve3").Power);
    }

    private string CutPower(params (string Name, string Value)[] parameters) =>
        _lab.Cluster.Faults.Add("power-cut", "cluster", parameters.ToDictionary());

    private string Read(string variable) => _lab.Cluster.Read(cluster => cluster.Ups.GetVariables()[variable]);
}
