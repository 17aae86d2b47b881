using Jarvis.Maintenance.Power;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.Engine;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>Power cuts that Debian's NUT server reports, judged by the simulator's state.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class RealNutPowerCutTests
{
    [Fact]
    public async Task A_short_dip_does_nothing_even_on_a_weak_battery()
    {
        await using var rig = await StartAsync();

        await rig.CutPowerAsync(charge: 20);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(8));
        await rig.RestorePowerAsync();
        await rig.AdvanceAsync(TimeSpan.FromMinutes(3));

        Assert.Null(await rig.FindSequenceAsync());
        Assert.Equal(rig.Before, SimulatedState.Describe(rig.Simulator));
    }

    [Fact]
    public async Task Lost_contact_on_mains_power_never_starts_a_shutdown()
    {
        await using var rig = await StartAsync();

        await rig.LoseContactAsync();
        await rig.AdvanceAsync(TimeSpan.FromMinutes(12));

        Assert.Null(await rig.FindSequenceAsync());
        Assert.Equal(rig.Before, SimulatedState.Describe(rig.Simulator));
    }

    [Fact]
    public async Task Lost_contact_on_battery_ends_in_a_shutdown_before_the_last_runtime_is_used_up()
    {
        await using var rig = await StartAsync();
        await rig.CutPowerAsync(charge: 50);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(20));

        // At this rate, the charge of 40% is reached after 10 of the 50 minutes.
        await rig.LoseContactAsync();
        await rig.AdvanceAsync(TimeSpan.FromMinutes(9));
        Assert.Equal(["104"], SimulatedState.List(rig.Simulator, PowerChange.GuestStopped));
        await rig.AdvanceAsync(TimeSpan.FromMinutes(6));

        Assert.True(SimulatedState.IsAllOff(rig.Simulator));
        SimulatedState.AssertShutDownInOrder(rig.Simulator);
    }

    [Fact]
    public async Task A_long_cut_ends_with_everything_off_in_order_and_the_return_with_everything_as_before()
    {
        await using var rig = await StartAsync();

        await rig.CutPowerAsync(charge: 90);
        await rig.WaitForStateAsync(PowerSequenceState.Paused);
        Assert.Equal(["104"], SimulatedState.List(rig.Simulator, PowerChange.GuestStopped));
        await rig.CutPowerAsync(charge: 30);
        await rig.WaitForStateAsync(PowerSequenceState.Off);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(5));

        SimulatedState.AssertShutDownInOrder(rig.Simulator);
        await rig.RestorePowerAsync();
        await rig.AssertAllComesBackAsync();
    }

    [Fact]
    public async Task Power_that_returns_after_the_early_stop_restarts_only_those_guests()
    {
        await using var rig = await StartAsync();
        await rig.CutPowerAsync(charge: 90);
        await rig.WaitForStateAsync(PowerSequenceState.Paused);

        await rig.RestorePowerAsync();

        await rig.AssertAllComesBackAsync();
        Assert.Equal(["104", "104"], SimulatedState.List(rig.Simulator, Enum.GetValues<PowerChange>()));
    }

    [Theory]
    [InlineData(PowerSequenceStep.SuspendHa, 0)]
    [InlineData(PowerSequenceStep.StopGuests, 0)]
    [InlineData(PowerSequenceStep.PowerOff, 3)]
    public async Task Power_that_returns_during_the_shutdown_reverses_it(PowerSequenceStep step, int nodesPoweredOff)
    {
        await using var rig = await StartAsync();

        // The hung guest keeps the first stage going until Jarvis has seen the power return.
        var hang = step is PowerSequenceStep.StopGuests ? await rig.Tools.FaultAsync("guest-hang", "102") : "";
        await rig.CutPowerAsync(charge: 30);
        await rig.WaitForStepAsync(step);
        await rig.RestorePowerAsync();
        await rig.Simulator.RemoveFaultAsync(hang, ToolRig.Cancellation);

        await rig.AssertAllComesBackAsync();
        Assert.Equal(nodesPoweredOff, SimulatedState.List(rig.Simulator, PowerChange.NodeShutDown).Count);
    }

    [Theory]
    [InlineData(PowerSequenceStep.Wake)]
    [InlineData(PowerSequenceStep.StartGuests)]
    [InlineData(PowerSequenceStep.RestoreSettings)]
    public async Task Power_that_fails_during_the_start_shuts_everything_down_again(PowerSequenceStep step)
    {
        await using var rig = await StartAsync();
        await rig.CutPowerAsync(charge: 30);
        await rig.WaitForStateAsync(PowerSequenceState.Off);
        await rig.RestorePowerAsync();
        await rig.WaitForStepAsync(step);

        await rig.CutPowerAsync(charge: 30);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(12));

        Assert.True(SimulatedState.IsAllOff(rig.Simulator));
        Assert.Equal(6, SimulatedState.List(rig.Simulator, PowerChange.NodeShutDown).Count);
        await rig.RestorePowerAsync();
        await rig.AssertAllComesBackAsync();
    }

    [Fact]
    public async Task A_guest_that_will_not_stop_is_forced_off_and_named_in_the_summary()
    {
        await using var rig = await StartAsync();
        var hang = await rig.Tools.FaultAsync("guest-hang", "102");

        await rig.CutPowerAsync(charge: 30);
        await rig.WaitForStateAsync(PowerSequenceState.Off);

        SimulatedState.AssertShutDownInOrder(rig.Simulator);
        await rig.Simulator.RemoveFaultAsync(hang, ToolRig.Cancellation);
        await rig.RestorePowerAsync();
        await rig.AssertAllComesBackAsync();
        Assert.Contains(
            "db (102) did not shut down within 120 s and was forced off.",
            Assert.Single(await rig.ListEventsAsync(PowerReporter.SummaryEvent)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_node_that_will_not_wake_is_reported_and_finished_when_it_appears()
    {
        await using var rig = await StartAsync();
        await rig.Tools.FaultAsync("node-no-wake", "pve2");
        await rig.CutPowerAsync(charge: 30);
        await rig.WaitForStateAsync(PowerSequenceState.Off);

        await rig.RestorePowerAsync();
        var sequence = await rig.WaitForStateAsync(PowerSequenceState.Incomplete);

        Assert.Collection(
            sequence.StartProblems,
            problem => Assert.StartsWith("pve2 did not come back", problem, StringComparison.Ordinal),
            problem => Assert.Equal("Not started, because the node is off: db (102), cache (103).", problem)
        );
        Assert.All((int[])[100, 101, 104], vmid => Assert.True(SimulatedState.IsRunning(rig.Simulator, vmid)));
        Assert.Equal(
            ["vm:100 started", "HA armed", "Ceph flags: "],
            SimulatedState.Describe(rig.Simulator).TakeLast(3)
        );

        SimulatedState.Boot(rig.Simulator, "pve2");
        await rig.AssertAllComesBackAsync();
    }

    private static async Task<PowerRig> StartAsync()
    {
        var rig = await PowerRig.StartAsync(withRealNut: true);
        await rig.SetUpPlanAsync();
        return rig;
    }
}
