using System.Text.Json;
using Jarvis.Maintenance.Power;

namespace Jarvis.Server.Tests.Maintenance.Power;

public sealed class PowerPlanPolicyTests
{
    private static readonly DateTimeOffset Now = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly PowerPlanSettings Settings = new("rack", [104], ShutdownAfterMinutes: 20);
    private static readonly PowerFacts Running = new(null) { HasRunningNode = true, HasRunningEarlyGuest = true };

    [Theory]
    [InlineData(10, 5, 60, false, null)]
    [InlineData(0, 5, 60, true, PowerPlanStep.ShutDown)]
    [InlineData(60, 90, 1800, false, null)]
    [InlineData(180, 90, 1800, false, PowerPlanStep.StopEarly)]
    [InlineData(20, 40, 1800, false, PowerPlanStep.ShutDown)]
    [InlineData(20, 90, 600, false, PowerPlanStep.ShutDown)]
    [InlineData(20, 90, 1800, true, PowerPlanStep.ShutDown)]
    [InlineData(1200, 90, 1800, false, PowerPlanStep.ShutDown)]
    [InlineData(60, null, null, false, null)]
    public void The_first_condition_that_is_met_on_battery_decides(
        int seconds,
        int? charge,
        int? runtime,
        bool isLow,
        PowerPlanStep? expected
    )
    {
        var ups = CreateUps(UpsState.OnBattery, seconds) with
        {
            ChargePercent = charge,
            RuntimeSeconds = runtime,
            LowBattery = isLow,
        };

        Assert.Equal(expected, Decide(ups, null, Running));
    }

    [Theory]
    [InlineData(UpsState.Unknown)]
    [InlineData(UpsState.Calibrating)]
    [InlineData(UpsState.Online)]
    public void A_UPS_that_is_not_on_battery_starts_no_shutdown_even_after_a_long_cut(UpsState state)
    {
        var since = Now.AddHours(-1);
        var cut = new UpsCut(Settings.Ups, since) { Since = since, SilentDueAt = since };
        var outage = new PowerOutage(since) { OnBatterySince = since, Cuts = [cut] };

        Assert.Null(Decide(CreateUps(state, 3600) with { LowBattery = true }, outage, Running));
    }

    [Fact]
    public void A_shutdown_continues_when_the_runtime_grows_or_contact_is_lost()
    {
        var since = Now.AddMinutes(-5);
        const string reason = "the battery is at 40%";
        var cut = new UpsCut(Settings.Ups, since)
        {
            Since = since,
            SilentDueAt = since,
            ShutdownReason = reason,
        };
        var outage = new PowerOutage(since)
        {
            OnBatterySince = since,
            ShutdownReason = reason,
            Cuts = [cut],
        };
        var facts = Running with { Sequence = CreateSequence(PowerSequenceState.ShuttingDown) };

        Assert.Equal(PowerPlanStep.ShutDown, Decide(CreateUps(UpsState.OnBattery, 0), outage, facts));
        Assert.Equal(PowerPlanStep.ShutDown, Decide(CreateUps(UpsState.NoContact, 0), outage, facts));
        var returned = facts with { HasReturnedNode = true, BootedAt = Now.AddSeconds(-30) };
        Assert.Null(Decide(CreateUps(UpsState.NoContact, 0), outage, returned));
    }

    [Theory]
    [InlineData(299, 100, null)]
    [InlineData(300, 59, null)]
    [InlineData(300, 60, PowerPlanStep.Start)]
    [InlineData(300, null, PowerPlanStep.Start)]
    [InlineData(6 * 3600, 20, PowerPlanStep.Start)]
    public void The_start_waits_for_stable_power_and_for_the_battery(int seconds, int? charge, PowerPlanStep? expected)
    {
        var ups = CreateUps(UpsState.Online, seconds) with { ChargePercent = charge };

        Assert.Equal(expected, Decide(ups, null, new(CreateSequence(PowerSequenceState.Off))));
    }

    [Fact]
    public void A_cluster_that_a_user_shut_down_stays_off()
    {
        var sequence = CreateSequence(PowerSequenceState.Off) with { IsAutomatic = false };

        Assert.Null(Decide(CreateUps(UpsState.Online, 3600), null, new(sequence)));
    }

    [Fact]
    public void Without_contact_only_a_node_that_has_booted_starts_the_cluster()
    {
        var off = new PowerFacts(CreateSequence(PowerSequenceState.Off));
        var booted = off with { HasReturnedNode = true };

        Assert.Null(Decide(CreateUps(UpsState.NoContact, 3600), null, off));
        Assert.Null(Decide(CreateUps(UpsState.NoContact, 599), null, booted));
        Assert.Equal(PowerPlanStep.Start, Decide(CreateUps(UpsState.NoContact, 600), null, booted));
    }

    [Fact]
    public void The_approved_arguments_are_read_back_unchanged()
    {
        var json = new PowerPlanArguments(PowerPlanStep.StopEarly, Settings, ["guest/100"], "lab").ToJson();

        Assert.StartsWith(
            """{"step":"stop_early","settings":{"ups":"rack","early_guests":[104]""",
            json,
            StringComparison.Ordinal
        );
        Assert.Equal(
            json,
            JsonSerializer.Deserialize(json, PowerPlanArgumentsJson.Default.PowerPlanArguments)!.ToJson()
        );
    }

    private static PowerPlanStep? Decide(UpsStatus ups, PowerOutage? outage, PowerFacts facts)
    {
        var supply = new PowerSupply([ups], 1);
        var updated = PowerPlanPolicy.Update(outage, Settings, supply, facts, Now);
        return PowerPlanPolicy.Decide(Settings, supply, updated, facts, Now);
    }

    private static UpsStatus CreateUps(UpsState state, int seconds) =>
        new()
        {
            Key = "rack",
            Name = "Rack UPS",
            State = state,
            Since = Now.AddSeconds(-seconds),
            OnBatterySince = state is UpsState.OnBattery ? Now.AddSeconds(-seconds) : null,
        };

    private static PowerSequence CreateSequence(PowerSequenceState state) =>
        PowerSequenceRunner.CreateEmpty("lab", null, Now) with
        {
            State = state,
            IsAutomatic = true,
        };
}
