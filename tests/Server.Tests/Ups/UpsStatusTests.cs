using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Ups;
using Jarvis.Server.Ups.Nut;

namespace Jarvis.Server.Tests.Ups;

public sealed class UpsStatusTests
{
    private static readonly DateTimeOffset Noon = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly UpsConnection Connection = new("a1", "Rack", "127.0.0.1", 3493, "rack", "lab", []);
    private static readonly UpsStatus Unknown = UpsStatusFactory.CreateUnknown(Connection, Noon);

    [Theory]
    [InlineData("OL CHRG", UpsState.Online, "")]
    [InlineData("OL DISCHRG ECO", UpsState.Online, "")]
    [InlineData("BYPASS", UpsState.Online, "")]
    [InlineData("OL OFF", UpsState.Off, "")]
    [InlineData("OB CAL LB", UpsState.Calibrating, "")]
    [InlineData("OB DISCHRG", UpsState.OnBattery, "ups-on-battery Warning")]
    [InlineData("FSD OB", UpsState.OnBattery, "ups-on-battery Critical")]
    [InlineData("OB LB", UpsState.OnBattery, "ups-on-battery Warning, ups-low-battery Critical")]
    [InlineData("OL CHRG LB", UpsState.Online, "ups-low-battery Warning")]
    [InlineData("OL RB", UpsState.Online, "ups-replace-battery Warning")]
    public void The_status_words_give_the_state_and_the_alerts(string words, UpsState state, string alerts)
    {
        var status = Read(Unknown, words);

        Assert.Equal((state, alerts), (status.State, Describe(UpsConditions.Create(new(Connection, status), []))));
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
        Assert.Equal(charge, Read(Unknown, "OL", ("battery.charge", text)).ChargePercent);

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
        var status = Read(Unknown, "OB LB RB PLANTED", ("ups.model", $"PLANTED\u001b[2J{new string('x', 200)}"));
        var conditions = UpsConditions.Create(new(Connection, status), []).ToList();
        var texts = conditions.SelectMany(c => c.Evidence.Select(item => item.Value).Append(c.Summary));

        Assert.InRange(status.Model!.Length, 1, 61);
        Assert.DoesNotContain('\u001b', status.Model);
        Assert.Equal(3, conditions.Count);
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
            previous.Since.AddSeconds(1)
        );

    private static string Describe(IEnumerable<AlertCondition> conditions) =>
        string.Join(", ", conditions.Select(condition => $"{condition.Kind} {condition.Severity}"));
}
