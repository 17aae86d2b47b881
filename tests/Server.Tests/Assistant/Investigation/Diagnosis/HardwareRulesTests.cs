using Jarvis.Assistant.Investigation;
using Jarvis.Maintenance.Power;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Assistant.Investigation;

public sealed class HardwareRulesTests
{
    private static readonly DateTimeOffset Noon = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(UpsAlertKinds.OnBattery, null, Causes.PowerCut)]
    [InlineData(UpsAlertKinds.OnBattery, 10, null)]
    [InlineData(UpsAlertKinds.NoContact, null, null)]
    [InlineData(AlertKinds.CpuTemperatureLimit, null, Causes.Overheating)]
    [InlineData(AlertKinds.Temperature, null, null)]
    [InlineData(AlertKinds.FanStopped, null, null)]
    public void An_offline_node_is_explained_by_a_power_cut_or_heat_at_that_time(
        string kind,
        int? endedMinutesAgo,
        string? cause
    ) => Assert.Equal(cause, FindCause(CreateAlert(kind, 20, endedMinutesAgo)));

    [Theory]
    [InlineData(20, 15, Causes.PowerCut)]
    [InlineData(3_000, 2_995, null)]
    [InlineData(20, 2_995, Causes.PowerCut)]
    public void A_power_cut_is_no_evidence_long_after_its_UPS_became_unreachable(
        int cutMinutesAgo,
        int lostMinutesAgo,
        string? cause
    ) =>
        Assert.Equal(
            cause,
            FindCause(
                CreateAlert(UpsAlertKinds.OnBattery, cutMinutesAgo),
                CreateAlert(UpsAlertKinds.NoContact, lostMinutesAgo)
            )
        );

    private static HardwareAlertFacts CreateAlert(string kind, int minutesAgo, int? endedMinutesAgo = null) =>
        new(
            kind,
            "Summary.",
            IsCritical: false,
            Noon.AddMinutes(-minutesAgo),
            endedMinutesAgo is { } minutes ? Noon.AddMinutes(-minutes) : null
        );

    private static string? FindCause(params HardwareAlertFacts[] alerts)
    {
        var fault = new FaultCase(new() { HardwareAlerts = alerts }, new(), Symptom.NodeDown, Noon)
        {
            Node = new() { Name = "pve1", Online = false },
        };
        return HardwareRules.MatchOfflineNode(fault)?.Cause;
    }
}
