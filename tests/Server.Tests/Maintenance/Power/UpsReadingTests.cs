using Jarvis.Maintenance.Power;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>How a power plan judges readings that flap, stop, stick or contradict each other.</summary>
public sealed class UpsReadingTests
{
    private static readonly PowerPlanSettings Defaults = new("left");
    private static readonly PowerPlanSettings TwoUpses = Defaults with { OtherUpses = ["right"] };
    private static readonly UpsReading Mains = new("OL", 100, 2400);
    private static readonly UpsReading Low = new("OB LB", 5, 60);

    [Theory]
    [InlineData("OL LB")]
    [InlineData("OL CHRG")]
    public void A_low_battery_acts_at_once_and_stays_due_while_mains_power_flaps(string onMains)
    {
        var player = StartOnMains(Defaults with { ShutdownChargePercent = 0, ShutdownRuntimeMinutes = 0 });
        var lowOnMains = Low with { Status = onMains };

        foreach (var reading in (UpsReading[])[Low, Low, lowOnMains, Low, Low, lowOnMains])
        {
            Assert.Equal(PowerPlanStep.ShutDown, player.Poll(reading));
            Assert.Null(PowerPlanPolicy.FindPauseReason(PowerPlanStep.ShutDown, player.Supply, player.Outage));
        }

        player.Hold(60, lowOnMains);
        Assert.Equal(
            "the power is back",
            PowerPlanPolicy.FindPauseReason(PowerPlanStep.ShutDown, player.Supply, player.Outage)
        );
    }

    [Theory]
    [InlineData(5, 5)]
    [InlineData(60, null)]
    public void Dips_add_up_until_mains_power_has_lasted_a_minute(int mainsSeconds, int? dueAfter)
    {
        var player = StartOnMains(Defaults);

        Assert.Null(player.Hold(10, new UpsReading("OB", 30, 900)));
        Assert.Null(player.Hold(mainsSeconds, new UpsReading("OL", 30, 900)));

        Assert.Equal(dueAfter, player.Hold(10, new UpsReading("OB", 29, 880)));
    }

    [Theory]
    [InlineData(100, 2300, 1, 55)]
    [InlineData(100, 900, null, 295)]
    [InlineData(50, 3000, null, 595)]
    [InlineData(90, null, null, 10)]
    [InlineData(90, 2400, null, 10)]
    public void Without_contact_on_battery_the_timer_and_the_last_runtime_keep_counting(
        int charge,
        int? runtime,
        int? timerMinutes,
        int dueAfter
    )
    {
        var player = StartOnMains(Defaults with { ShutdownAfterMinutes = timerMinutes });

        Assert.Null(player.Poll(new UpsReading("OB", charge, runtime)));

        Assert.Equal(dueAfter, player.Hold(3600, UpsReading.Silence));
    }

    [Fact]
    public void A_shutdown_that_is_due_by_charge_pauses_only_at_the_first_return_of_the_power()
    {
        var player = StartOnMains(Defaults);
        var (cut, back) = (new UpsReading("OB", 30, 900), new UpsReading("OL", 30, 900));

        Assert.Equal(15, player.Hold(20, cut));
        Assert.Null(player.Poll(back));
        Assert.Equal(PowerPlanStep.ShutDown, player.Poll(cut));
        Assert.Equal(PowerPlanStep.ShutDown, player.Poll(back));
    }

    [Fact]
    public void A_shutdown_that_could_not_run_is_no_longer_due_after_an_hour_of_silence()
    {
        var player = StartOnMains(Defaults);
        player.Poll(Low);
        player.Hold(3600, UpsReading.Silence);

        Assert.Equal(PowerPlanStep.ShutDown, player.Poll(UpsReading.Silence));
        player.Hold(15, UpsReading.Silence);
        Assert.Null(player.Poll(UpsReading.Silence));
    }

    [Fact]
    public void Nodes_that_answer_a_minute_after_their_boot_are_not_shut_down_again_for_the_same_order()
    {
        var player = StartOnMains(Defaults);
        var recharging = Low with { Status = "FSD OL CHRG LB" };
        player.Hold(120, Low with { Status = "FSD OB LB" });
        var unreachable = new PowerFacts(null) { IsUptimeUnknown = true };
        var booted = player.Facts with { BootedAt = player.Now.AddSeconds(10) };

        player.Facts = unreachable;
        Assert.Null(player.Hold(70, recharging));
        player.Facts = booted;
        Assert.Null(player.Hold(30, recharging));
        player.Facts = unreachable;
        player.Poll(recharging);

        Assert.Null(PowerPlanPolicy.FindPauseReason(PowerPlanStep.Start, player.Supply, player.Outage));
    }

    [Theory]
    [InlineData("OL OFF")]
    [InlineData(null)]
    public void A_brief_failure_of_the_UPS_that_carries_the_cluster_starts_nothing(string? status)
    {
        var player = new UpsPlayer(TwoUpses);
        player.Poll(Low, Mains);

        Assert.Null(player.Hold(20, Low, new(status)));
    }

    [Fact]
    public void Lost_contact_after_the_power_has_returned_starts_nothing()
    {
        var player = StartOnMains(Defaults);
        player.Hold(30, new UpsReading("OB", 90, 2000));
        player.Poll(Mains);

        Assert.Null(player.Hold(7200, UpsReading.Silence));
    }

    [Theory]
    [InlineData(2, false, true)]
    [InlineData(2, true, false)]
    [InlineData(120, false, false)]
    public void After_a_restart_a_silent_cut_continues_unless_the_nodes_show_that_power_came_back(
        int downMinutes,
        bool hasBooted,
        bool isDue
    )
    {
        var player = StartOnMains(Defaults);
        player.Poll(new UpsReading("OB", 90, 2000));

        player.Restart(TimeSpan.FromMinutes(downMinutes));
        player.Facts = hasBooted ? player.Facts with { BootedAt = player.Now } : player.Facts;

        Assert.Equal(isDue, player.Hold(3600, UpsReading.Silence) is not null);
    }

    [Theory]
    [InlineData(100, 0)]
    [InlineData(100, 1)]
    [InlineData(0, 2400)]
    [InlineData(20, null)]
    public void A_value_that_is_past_its_threshold_on_mains_power_and_never_changes_starts_nothing(
        int charge,
        int? runtime
    )
    {
        var player = new UpsPlayer(Defaults);
        player.Poll(new UpsReading("OL", charge, runtime));

        Assert.Null(player.Hold(300, new UpsReading("OB", charge, runtime)));
        Assert.Equal(0, player.Hold(5, new UpsReading("OB LB", charge, runtime)));
    }

    [Fact]
    public void A_short_runtime_that_the_UPS_updates_is_a_reading()
    {
        var player = new UpsPlayer(Defaults);
        player.Poll(new UpsReading("OL", 100, 540));

        Assert.Contains(PowerPlanForecast.GetWarnings(Defaults, player.Supply.Upses[0], 180), warning =>
            warning.Contains("every power cut", StringComparison.Ordinal)
        );
        Assert.Equal(15, player.Hold(60, new UpsReading("OB", 99, 530)));
    }

    [Fact]
    public void Values_that_stick_on_battery_count_down() =>
        Assert.Equal(1800, StartOnMains(Defaults).Hold(2400, Mains with { Status = "OB" }));

    [Fact]
    public void Conditions_that_are_off_leave_only_the_low_battery()
    {
        var player = StartOnMains(Defaults with { ShutdownChargePercent = 0, ShutdownRuntimeMinutes = 0 });

        Assert.Null(player.Hold(600, new UpsReading("OB", 0, 0)));
        Assert.Equal(PowerPlanStep.ShutDown, player.Poll(Low));
    }

    [Fact]
    public void A_forced_shutdown_is_honored_once()
    {
        var player = StartOnMains(Defaults);
        var flagged = Mains with { Status = "FSD OL CHRG" };
        Assert.Equal(0, player.Hold(120, flagged));

        player.Facts = player.Facts with { BootedAt = player.Now.AddSeconds(1) };

        Assert.Null(player.Hold(900, flagged));
        Assert.Null(player.Hold(30, new UpsReading("FSD OB", 99, 2350)));
    }

    [Fact]
    public void A_forced_shutdown_that_Jarvis_did_not_see_begin_is_ignored_on_mains_power()
    {
        var flagged = Mains with { Status = "FSD OL" };
        var afterGap = StartOnMains(Defaults);
        afterGap.Hold(600, UpsReading.Silence);

        Assert.Null(new UpsPlayer(Defaults).Hold(60, flagged));
        Assert.Null(afterGap.Hold(60, flagged));
    }

    [Theory]
    [InlineData("OL", 1, false)]
    [InlineData("OB", 1, false)]
    [InlineData("OB LB", 1, true)]
    [InlineData("OFF", 1, true)]
    [InlineData(null, 1, true)]
    [InlineData("OL", 2, true)]
    public void One_empty_UPS_shuts_down_only_if_too_few_others_are_left(string? other, int required, bool isDue)
    {
        var player = new UpsPlayer(TwoUpses with { MinSupplies = required });
        player.Poll(Mains, Mains);

        Assert.Equal(isDue, player.Hold(60, Low, new(other, 95, 2300)) is not null);
    }

    [Fact]
    public void A_UPS_that_kept_mains_power_through_the_cut_of_the_other_still_counts_when_it_falls_silent()
    {
        var player = new UpsPlayer(TwoUpses);
        player.Hold(60, Low, Mains);

        Assert.Null(player.Hold(600, Low, UpsReading.Silence));
        Assert.True(player.Outage?.IsBridged);
    }

    [Fact]
    public void The_forecast_uses_the_present_readings()
    {
        var player = StartOnMains(Defaults);

        Assert.EndsWith(
            "would be met after about 24 min.",
            PowerPlanForecast.Describe(Defaults, player.Supply.Upses[0]),
            StringComparison.Ordinal
        );
        player.Poll(Mains with { Runtime = 0 });
        Assert.EndsWith(
            "would be met at 40% charge, or on low battery.",
            PowerPlanForecast.Describe(Defaults, player.Supply.Upses[0]),
            StringComparison.Ordinal
        );
    }

    private static UpsPlayer StartOnMains(PowerPlanSettings settings)
    {
        var player = new UpsPlayer(settings);
        player.Poll(Mains);
        return player;
    }
}
