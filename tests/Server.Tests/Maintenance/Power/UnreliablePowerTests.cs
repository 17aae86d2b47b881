using System.Net;
using Jarvis.Maintenance.Power;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Nut;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>Power plans with a stuck flag, a silent NUT server, two UPSes or a node that does not wake.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class UnreliablePowerTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_forced_shutdown_flag_that_stays_shuts_the_cluster_down_once(bool bootsByFirmware)
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.SetUpPlanAsync();
        await rig.Tools.FaultAsync("ups-status", "cluster", ("text", "FSD OB LB"));
        await rig.WaitForStateAsync(PowerSequenceState.Off);

        await rig.Tools.FaultAsync("ups-status", "cluster", ("text", "FSD OL CHRG"));
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2));
        if (bootsByFirmware)
        {
            SimulatedState.Boot(rig.Simulator, "pve1", "pve2", "pve3");
        }

        await rig.AssertAllComesBackAsync();
        Assert.Equal(3, SimulatedState.List(rig.Simulator, PowerChange.NodeShutDown).Count);
        var overview = await rig.SendAsync(HttpMethod.Get, "/api/power", null, HttpStatusCode.OK);
        Assert.Equal("On mains power.", overview.GetProperty("plan").GetProperty("status").GetString());
    }

    [Fact]
    public async Task A_cluster_that_was_shut_down_without_contact_stays_on_after_its_boot()
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.SetUpPlanAsync();
        await rig.Tools.FaultAsync("ups-status", "cluster", ("text", "OB"));
        await rig.AdvanceAsync(TimeSpan.FromSeconds(12));
        await rig.LoseContactAsync();
        await rig.WaitForStateAsync(PowerSequenceState.Off);

        SimulatedState.Boot(rig.Simulator, "pve1", "pve2", "pve3");
        await rig.AssertAllComesBackAsync();
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Equal(rig.Before, SimulatedState.Describe(rig.Simulator));
        Assert.Equal(3, SimulatedState.List(rig.Simulator, PowerChange.NodeShutDown).Count);
    }

    [Fact]
    public async Task The_approval_names_a_UPS_that_the_plan_ignores_and_fixes_how_many_are_needed()
    {
        await using var rig = await PowerRig.StartAsync();
        await using var nut = new NutHost(rig.Simulator.Cluster, 0);
        var request = new
        {
            name = "Second feed",
            host = "127.0.0.1",
            port = nut.Port,
            cluster = PowerRig.Key,
        };
        var added = await rig.SendAsync(HttpMethod.Post, "/api/ups", request, HttpStatusCode.Created);
        string[] others = [added.GetProperty("key").GetString()!];

        var one = await rig.Tools.PlanTextAsync("set_power_plan", new { settings = new { ups = rig.UpsKey } });
        var both = await rig.Tools.PlanTextAsync(
            "set_power_plan",
            new { settings = new { ups = rig.UpsKey, other_upses = others } }
        );

        Assert.Contains("The plan ignores Second feed.", one, StringComparison.Ordinal);
        Assert.DoesNotContain("ignores", both, StringComparison.Ordinal);
        await rig.CompleteAsync("set_power_plan", new { settings = new { ups = rig.UpsKey, other_upses = others } });
        await rig.AdvanceAsync(TimeSpan.FromSeconds(10));
        var plan = (await rig.SendAsync(HttpMethod.Get, "/api/power", null, HttpStatusCode.OK)).GetProperty("plan");
        Assert.Equal(1, plan.GetProperty("settings").GetProperty("minSupplies").GetInt32());
        Assert.Null(plan.GetProperty("refusal").GetString());
        await rig.Tools.AssertRefusedAsync(
            "set_power_plan",
            new { settings = new { ups = rig.UpsKey, min_supplies = 2 } },
            "the plan has only 1"
        );
    }

    [Theory]
    [InlineData("8")]
    [InlineData(null)]
    public async Task HA_leaves_the_guest_of_a_node_that_does_not_wake_until_the_node_is_back(string? version)
    {
        await using var rig = await PowerRig.StartAsync(version: version);
        await rig.SetUpPlanAsync();
        await rig.Tools.FaultAsync("node-no-wake", "pve1");
        await rig.CutPowerAsync(charge: 30);
        await rig.WaitForStateAsync(PowerSequenceState.Off);

        await rig.RestorePowerAsync();
        var sequence = await rig.WaitForStateAsync(PowerSequenceState.Incomplete);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(5));

        Assert.Contains(sequence.StartProblems, problem =>
            problem.StartsWith("HA ignores web (100) until the node is back.", StringComparison.Ordinal)
        );
        var state = SimulatedState.Describe(rig.Simulator);
        Assert.Contains("vm:100 ignored", state);
        Assert.Contains(state, line => line.StartsWith("100 on pve1, running False", StringComparison.Ordinal));

        SimulatedState.Boot(rig.Simulator, "pve1");
        await rig.AssertAllComesBackAsync();
    }
}
