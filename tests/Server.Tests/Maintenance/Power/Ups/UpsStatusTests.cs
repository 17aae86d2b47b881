using Jarvis.Maintenance.Power;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Maintenance.Power;

public sealed class UpsStatusTests
{
    private static readonly DateTimeOffset Noon = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly UpsConnection Connection = new("a1", "Rack", "127.0.0.1", 3493, "rack", "lab", []);
    private static readonly UpsStatus Unknown = UpsStatusFactory.CreateUnknown(Connection, Noon);

    [Theory]
    [InlineData("OL CHRG", UpsState.Online, "")]
    [InlineData("OL DISCHRG ECO", UpsState.Online, "")]
    [InlineData("BYPASS", UpsState.Online, "ups-bypass Warning")]
    [InlineData("OL OFF", UpsState.Off, "")]
    [InlineData("OB CAL LB", UpsState.Calibrating, "")]
    [InlineData("OB DISCHRG", UpsState.OnBattery, "ups-on-battery Warning")]
    [InlineData("FSD OB", UpsState.OnBattery, "ups-on-battery Critical")]
    [InlineData("OB LB", UpsState.OnBattery, "ups-on-battery Warning, ups-low-battery Critical")]
    [InlineData("OL CHRG LB", UpsState.Online, "ups-low-battery Warning")]
    [InlineData("OL RB", UpsState.Online, "ups-replace-battery Warning")]
    [InlineData("ALARM OL", UpsState.Online, "ups-alarm Warning")]
    [InlineData("OL OVER", UpsState.Online, "ups-overloaded Warning")]
    [InlineData("ALARM OL BYPASS", UpsState.Online, "ups-bypass Warning, ups-alarm Warning")]
    [InlineData("OL BYPASS ECO", UpsState.Online, "")]
    [InlineData("FSD OL CHRG", UpsState.Online, "ups-forced-shutdown Warning")]
    public void The_status_words_give_the_state_and_the_alerts(string words, UpsState state, string alerts)
    {
        var status = Poll(Unknown, words, times: 4);

        Assert.Equal((state, alerts), (status.State, Describe(UpsConditions.Create(new(Connection, status), []))));
    }

    [Fact]
    public void Flags_that_flicker_on_mains_power_raise_no_alert()
    {
        var status = Unknown;
        foreach (
            var (words, times) in Enumerable
                .Repeat(new[] { ("OL LB RB OVER ALARM", 3), ("OL", 1) }, 3)
                .SelectMany(x => x)
        )
        {
            status = Poll(status, words, times);
            Assert.Empty(UpsConditions.Create(new(Connection, status), []));
        }
    }

    [Fact]
    public void A_forced_shutdown_is_critical_at_first_and_stale_after_ten_minutes_on_mains_power()
    {
        var ordered = Poll(Read(Unknown, "OL"), "FSD OL", times: 120);
        var stale = Read(ordered, "FSD OL");
        var nextCut = Read(stale, "FSD OB");

        Assert.Equal("ups-forced-shutdown Critical", Describe(UpsConditions.Create(new(Connection, ordered), [])));
        Assert.Equal("ups-forced-shutdown Warning", Describe(UpsConditions.Create(new(Connection, stale), [])));
        Assert.True(nextCut.ForcedShutdownStale);
        Assert.False(Read(Read(nextCut, "OL"), "FSD OL").ForcedShutdownStale);
    }

    [Theory]
    [InlineData("OL DISCHRG", "230", "0", UpsState.OnBattery)]
    [InlineData("OB CAL DISCHRG", "230", "0.0", UpsState.Calibrating)]
    [InlineData("OL DISCHRG", "230", "228", UpsState.Online)]
    [InlineData("OL", "230", "0", UpsState.Online)]
    [InlineData("OL DISCHRG", "0", "0", UpsState.Online)]
    public void A_discharge_without_input_voltage_is_a_power_cut(
        string words,
        string before,
        string volts,
        UpsState state
    )
    {
        var online = Read(Unknown, "OL", ("input.voltage", before));

        Assert.Equal(state, Read(online, words, ("input.voltage", volts)).State);
    }

    /// <summary>Each charge is reported for 30 seconds.</summary>
    [Theory]
    [InlineData("OL DISCHRG", "100 90 80 70", null, null, UpsState.OnBattery)]
    [InlineData("OL DISCHRG", "100 90 80 70 74", null, null, UpsState.OnBattery)]
    [InlineData("OL DISCHRG", "100 90 80 70 74 76 76 76 76 76 76", null, null, UpsState.OnBattery)]
    [InlineData("OL DISCHRG", "100 90 80 70 71 70 70 70 70 71", null, null, UpsState.OnBattery)]
    [InlineData("OL DISCHRG", "100 90 80 70 71 71 71 71 71 72", null, null, UpsState.Online)]
    [InlineData("OL DISCHRG", "100 90 80 70 71 72 73 74 75 72 69 66", null, null, UpsState.OnBattery)]
    [InlineData("OL DISCHRG", "100 90 80 70", "input.voltage", "0", UpsState.OnBattery)]
    [InlineData("OL DISCHRG", "100 90 80 70", "ups.test.result", "Done and passed", UpsState.OnBattery)]
    [InlineData("OL DISCHRG LB", "9 8 8 7", null, null, UpsState.OnBattery)]
    [InlineData("OL DISCHRG LB", "- - -", null, null, UpsState.OnBattery)]
    [InlineData("OL DISCHRG", "100 100 100 100", null, null, UpsState.Online)]
    [InlineData("OL DISCHRG", "100 99 98 97", null, null, UpsState.Online)]
    [InlineData("OL DISCHRG", "100 80 80 85 90", null, null, UpsState.Online)]
    [InlineData("OL DISCHRG LB", "7 8 9 10", null, null, UpsState.Online)]
    [InlineData("OL DISCHRG LB", "100 60 30 8", "input.voltage", "230", UpsState.Online)]
    [InlineData("OL DISCHRG", "100 80 60 40", "ups.test.result", "In progress", UpsState.Calibrating)]
    [InlineData("OB DISCHRG", "100 80 60 40", "ups.test.result", "In progress", UpsState.Calibrating)]
    [InlineData("OL DISCHRG LB", "10 9 8 7", "ups.test.result", "In progress", UpsState.OnBattery)]
    [InlineData("OB DISCHRG LB", "8", "ups.test.result", "In progress", UpsState.OnBattery)]
    [InlineData("OL DISCHRG CAL LB", "100 60 30 8", null, null, UpsState.Calibrating)]
    public void A_charge_that_keeps_falling_is_a_power_cut_unless_the_mains_or_a_test_explains_it(
        string words,
        string charges,
        string? variable,
        string? value,
        UpsState state
    ) => Assert.Equal(state, Drain(Unknown, words, charges, (variable ?? "ups.id", value ?? "")).State);

    [Fact]
    public void The_self_discharge_of_a_full_battery_is_no_power_cut()
    {
        var status = Enumerable
            .Range(0, 10)
            .Aggregate(Unknown, (last, i) => Poll(last, "OL DISCHRG", times: 200, ("battery.charge", $"{100 - i}")));

        Assert.Equal(UpsState.Online, status.State);
    }

    [Fact]
    public void A_test_result_that_is_stuck_does_not_hide_a_power_cut()
    {
        var stuck = ("ups.test.result", "In progress");
        var online = Poll(Unknown, "OL", times: 20, stuck);

        Assert.Equal(UpsState.Online, online.State);
        Assert.Equal(UpsState.OnBattery, Read(online, "OB DISCHRG", stuck).State);
    }

    [Fact]
    public void A_power_cut_during_a_deep_test_is_noticed_by_the_input_voltage()
    {
        var inProgress = ("ups.test.result", "In progress");
        var testing = Poll(Unknown, "OB DISCHRG LB", times: 20, inProgress, ("input.voltage", "230"));

        Assert.Equal(UpsState.Calibrating, testing.State);
        Assert.Equal(UpsState.OnBattery, Read(testing, "OB DISCHRG", inProgress, ("input.voltage", "0")).State);
    }

    [Fact]
    public void A_power_cut_that_only_the_charge_shows_outlasts_a_restart_and_ends_when_the_UPS_charges()
    {
        var draining = Drain(Unknown, "OL DISCHRG", "100 90 80 70");
        var restarted = Unknown with { Trend = UpsMemory.From(draining.Trend).ToTrend() };

        Assert.Equal(Noon.AddSeconds(35), draining.OnBatterySince);
        Assert.Equal(UpsState.OnBattery, Read(restarted, "OL DISCHRG", ("battery.charge", "60")).State);
        Assert.Equal(UpsState.Online, Read(draining, "OL CHRG", ("battery.charge", "70")).State);
    }

    [Theory]
    [InlineData("100 0", "98 0", 98, null)]
    [InlineData("100 0", "20 0", 20, null)]
    [InlineData("0 2400", "0 300", null, 300)]
    [InlineData("0 0", "0 0", null, null)]
    [InlineData("100 65535", "90 65535", 90, null)]
    [InlineData("100 2400", "0 2300", null, 2300)]
    [InlineData("100 2400", "0 0", 0, 0)]
    public void A_placeholder_is_unknown(string onMains, string onBattery, int? charge, int? runtime)
    {
        var status = Read(Read(Unknown, "OL", ToVariables(onMains)), "OB", ToVariables(onBattery));

        Assert.Equal((charge, runtime), ((int?)status.ChargePercent, (int?)status.RuntimeSeconds));

        static (string, string)[] ToVariables(string values) =>
            [("battery.charge", values.Split(' ')[0]), ("battery.runtime", values.Split(' ')[1])];
    }

    [Theory]
    [InlineData("")]
    [InlineData("WAIT")]
    [InlineData("LB FSD")]
    [InlineData("OBEY COLD")]
    public void A_status_without_a_power_state_is_an_error(string words) =>
        Assert.Throws<NutException>(() => Read(Unknown, words));

    [Theory]
    [InlineData("064.50", 64.5)]
    [InlineData("0", 0.0)]
    [InlineData("101", null)]
    [InlineData("-1", null)]
    [InlineData("NaN", null)]
    [InlineData("Infinity", null)]
    [InlineData("1e1", null)]
    [InlineData("6,5", null)]
    public void Only_a_plain_number_in_range_is_a_reading(string text, double? charge) =>
        Assert.Equal(charge, Read(Unknown, "OB", ("battery.charge", text)).ChargePercent);

    [Fact]
    public void Watts_are_estimated_from_the_load_if_the_UPS_does_not_measure_them()
    {
        var estimated = Read(Unknown, "OL", ("ups.load", "25"), ("ups.realpower.nominal", "900"));
        var unknown = Read(Unknown, "OL", ("ups.load", "25"), ("ups.power.nominal", "1500"));

        Assert.Equal((225, true), (estimated.Watts, estimated.WattsEstimated));
        Assert.Equal((null, false), (unknown.Watts, unknown.WattsEstimated));
    }

    [Fact]
    public void Text_from_the_UPS_is_one_short_line_and_reaches_no_alert()
    {
        var text = $"PLANTED\u001b[2J{new string('x', 300)}";
        var status = Poll(Unknown, "OB LB RB ALARM PLANTED", times: 4, ("ups.model", text), ("ups.alarm", text));
        var conditions = UpsConditions.Create(new(Connection, status), []).ToList();
        var texts = conditions.SelectMany(c => c.Evidence.Select(item => item.Value).Append(c.Summary));

        Assert.InRange(status.Model!.Length, 1, 61);
        Assert.DoesNotContain('\u001b', status.Model);
        Assert.InRange(status.AlarmText!.Length, 1, 201);
        Assert.DoesNotContain('\u001b', status.AlarmText);
        Assert.Equal(4, conditions.Count);
        Assert.DoesNotContain("PLANTED", string.Concat(texts) + UpsText.Summarize(status), StringComparison.Ordinal);
    }

    [Fact]
    public void Lost_contact_has_no_readings_and_does_not_restart_the_power_cut()
    {
        var onBattery = Read(Unknown, "OB LB", ("battery.charge", "9"));
        var lost = UpsStatusFactory.FromError(onBattery, "No answer.", Noon.AddSeconds(5));
        var stillLost = UpsStatusFactory.FromError(lost, "No answer.", Noon.AddSeconds(10));

        Assert.Equal((UpsState.NoContact, UpsState.OnBattery), (stillLost.State, stillLost.LastKnownState));
        Assert.Equal((false, null, lost.Since), (stillLost.LowBattery, stillLost.ChargePercent, stillLost.Since));
        Assert.Equal(onBattery.Since, Read(stillLost, "OB").OnBatterySince);
        Assert.Null(Read(stillLost, "OL").OnBatterySince);
    }

    [Theory]
    [InlineData(2, "")]
    [InlineData(3, "ups-no-contact Warning")]
    public void Lost_contact_is_reported_after_three_polls(int failedPolls, string alerts)
    {
        var lost = UpsStatusFactory.FromError(Read(Unknown, "OL"), "No answer.", Noon);

        Assert.Equal(alerts, Describe(UpsConditions.Create(new(Connection, lost, failedPolls), [])));
    }

    [Fact]
    public void A_restart_of_Jarvis_does_not_end_a_power_cut()
    {
        var alert = new Alert
        {
            Id = "1",
            Kind = UpsAlertKinds.OnBattery,
            Cluster = Alert.UpsCluster,
            Target = Unknown.Target,
            Name = "Rack",
            Severity = AlertSeverity.Warning,
            Summary = "On battery.",
            RaisedAt = Noon,
        };

        Assert.Equal("ups-on-battery Warning", Describe(UpsConditions.Create(new(Connection, Unknown), [alert])));
    }

    private static UpsStatus Read(UpsStatus previous, string words, params (string Name, string Value)[] others) =>
        UpsStatusFactory.FromVariables(
            previous,
            others.Append(("ups.status", words)).ToDictionary(),
            (previous.CheckedAt ?? Noon).AddSeconds(5)
        );

    private static UpsStatus Poll(UpsStatus previous, string words, int times, params (string, string)[] others) =>
        Enumerable.Range(0, times).Aggregate(previous, (status, _) => Read(status, words, others));

    private static UpsStatus Drain(
        UpsStatus previous,
        string words,
        string charges,
        params (string, string)[] others
    ) =>
        charges
            .Split(' ')
            .Aggregate(previous, (status, charge) =>
                Poll(status, words, times: 6, [("battery.charge", charge), .. others])
            );

    private static string Describe(IEnumerable<AlertCondition> conditions) =>
        string.Join(", ", conditions.Select(condition => $"{condition.Kind} {condition.Severity}"));
}
