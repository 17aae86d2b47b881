using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Codes decide, and not the wording.</summary>
public sealed class AlertCodeTests
{
    [Fact]
    public void The_label_of_new_evidence_decides_nothing()
    {
        // A service check's name is the label of its evidence.
        Evidence check = new("cause", "Connection refused");
        var cause = Evidence.ForCause("The disk is full.") with { Label = "reworded" };

        var stored = Store(CreateAlert(check, cause)).Evidence;

        Assert.Equal([check, cause], stored);
        Assert.Equal([check], stored.Where(item => item.IsFact));
        Assert.Equal("The disk is full.", Evidence.FindCause(stored));
    }

    [Fact]
    public void The_kind_tells_a_threshold_from_an_expected_value()
    {
        Assert.Equal("memory: 97% (threshold 95%)", new Evidence("memory", "97%", "95%").Describe());
        Assert.Equal("last run: never (expected 02:30)", Evidence.ForMismatch("last run", "never", "02:30").Describe());
        Assert.Equal("backup: no space", Evidence.ForFailure("backup", "no space", null).Describe());
    }

    [Fact]
    public void Stored_keys_decide_whether_a_cause_is_new()
    {
        var alert = Store(
            CreateAlert(new Evidence("app", "Reworded, with “db” in its detail")) with
            {
                CauseKeys = ["web"],
            }
        );

        Assert.False(AddsCause(alert, "web"));
        Assert.True(AddsCause(alert, "db"));
        Assert.Equal(["web"], AlertCondition.From(alert).CauseKeys);
    }

    [Fact]
    public void A_known_error_is_identified_by_its_entry_and_its_values()
    {
        var first = FindHang("eno1");
        var alert = CreateAlert(Evidence.FromExplanation(first)) with { CauseKeys = [first.CauseKey] };

        Assert.False(AddsCause(alert, (first with { Cause = "Reworded." }).CauseKey));
        Assert.True(AddsCause(alert, FindHang("eno2").CauseKey));

        static ErrorExplanation FindHang(string nic) =>
            new ErrorCatalog().ScanJournal([$"kernel: e1000e 0000:00:1f.6 {nic}: Detected Hardware Unit Hang:"])[0];
    }

    private static bool AddsCause(Alert alert, string key) =>
        (AlertCondition.From(alert) with { CauseKeys = [key] }).AddsCauseTo(alert);

    private static Alert Store(Alert alert) =>
        AlertStore.Projection.Parse(JsonSerializer.Serialize(alert, MonitoringJson.Default.Alert));

    private static Alert CreateAlert(params Evidence[] evidence) =>
        new()
        {
            Id = "a",
            Kind = AlertKinds.AppFailed,
            Cluster = "lab",
            Target = "guest/100",
            Name = "web (100)",
            Severity = AlertSeverity.Critical,
            Summary = "",
            Evidence = evidence,
            RaisedAt = default,
        };
}
