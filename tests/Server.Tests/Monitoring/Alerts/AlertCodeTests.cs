using System.Text.Json;
using Jarvis.Server.Clusters.KnownErrors;
using Jarvis.Server.Monitoring;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Monitoring.Incidents;

namespace Jarvis.Server.Tests.Monitoring.Alerts;

/// <summary>Codes decide for new records, and the wording of their time for records that were stored without codes.</summary>
public sealed class AlertCodeTests
{
    private const string NoFix = "Jarvis has no automatic fix for this problem.";

    [Theory]
    [InlineData("cause", null, EvidenceKind.Cause)]
    [InlineData("what to do", null, EvidenceKind.Advice)]
    [InlineData("to free space", null, EvidenceKind.FreeSpaceAdvice)]
    [InlineData("event", null, EvidenceKind.Event)]
    [InlineData("last backup", "3 days", EvidenceKind.LastBackup)]
    [InlineData("state", "running", EvidenceKind.State)]
    [InlineData("backup", "OK", EvidenceKind.Failure)]
    [InlineData("quorate", "yes", EvidenceKind.Mismatch)]
    [InlineData("memory used", "95%", EvidenceKind.Fact)]
    public void Evidence_without_a_stored_kind_gets_it_from_its_text(string label, string? limit, EvidenceKind expected)
    {
        var json = JsonSerializer.Serialize(
            new
            {
                label,
                value = "x",
                expected = limit,
            }
        );

        Assert.Equal(expected, JsonSerializer.Deserialize(json, MonitoringJson.Default.Evidence)!.Kind);
        Assert.Equal(expected, JsonSerializer.Deserialize<Evidence>(json, JsonSerializerOptions.Web)!.Kind);
    }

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

        Assert.False(AddsCause(alert, new("web")));
        Assert.True(AddsCause(alert, new("db")));
        Assert.Equal(["web"], AlertCondition.From(alert).CauseKeys);
    }

    [Theory]
    [InlineData("app", "“web2”: exited with code 1")]
    [InlineData("fan", "“web2”: 0 RPM")]
    [InlineData("watcher", "“web2”: no channel")]
    [InlineData("silent watcher", "web2, since 2026-06-01 02:00 UTC")]
    public void An_alert_without_keys_keeps_the_causes_of_its_evidence(string label, string value)
    {
        var alert = Store(CreateAlert(new Evidence(label, value)));

        Assert.False(AddsCause(alert, new("web2")));
        Assert.True(AddsCause(alert, new("web")));
        Assert.Null(AlertCondition.From(alert).CauseKeys);
    }

    [Fact]
    public void A_known_error_is_identified_by_its_entry_and_its_values()
    {
        var first = FindHang("eno1");
        var reworded = AlertCause.FromExplanation(first with { Cause = "Reworded." });
        var other = AlertCause.FromExplanation(FindHang("eno2"));
        var withoutKeys = CreateAlert(Evidence.FromExplanation(first));
        var withKeys = withoutKeys with { CauseKeys = [first.CauseKey] };

        Assert.False(AddsCause(withKeys, reworded));
        Assert.True(AddsCause(withKeys, other));
        Assert.False(AddsCause(withoutKeys, AlertCause.FromExplanation(first)));
        Assert.True(AddsCause(withoutKeys, other));

        static ErrorExplanation FindHang(string nic) =>
            new ErrorCatalog().ScanJournal([$"kernel: e1000e 0000:00:1f.6 {nic}: Detected Hardware Unit Hang:"])[0];
    }

    [Theory]
    [InlineData(EscalationReason.NoFix, "Reworded.", true)]
    [InlineData(EscalationReason.Declined, NoFix, false)]
    [InlineData(null, NoFix, true)]
    [InlineData(null, "anna declined.", false)]
    public void An_incident_knows_that_it_was_escalated_for_lack_of_a_fix(
        EscalationReason? reason,
        string blocked,
        bool expected
    )
    {
        var incident = new Incident
        {
            Id = "i",
            State = IncidentState.Escalated,
            Kind = AlertKinds.ServiceDown,
            Cluster = "lab",
            Target = "guest/100",
            Name = "web (100)",
            Severity = AlertSeverity.Critical,
            Summary = "",
            Alerts = ["a"],
            OpenedAt = default,
            Blocked = blocked,
            EscalationReason = reason,
        };

        var stored = IncidentStore.Projection.Parse(
            JsonSerializer.Serialize(incident, MonitoringJson.Default.Incident)
        );

        Assert.Equal(expected, stored.IsEscalatedWithoutFix);
    }

    [Theory]
    [InlineData("""{"interruptedBy":"a restart of pve1","isAfterNodeBoot":true}""", true)]
    [InlineData("""{"interruptedBy":"the boot of pve1"}""", true)]
    [InlineData("""{"interruptedBy":"an HA restart"}""", false)]
    public void A_crash_after_a_node_boot_is_restored(string json, bool expected)
    {
        var detector = new GuestCrashDetector();

        detector.Restore(
            TrackedGuestState.Crashed,
            1,
            null,
            default,
            default,
            AlertFacts.Read<GuestStopFacts>(JsonElement.Parse(json), [])
        );

        Assert.Equal(expected, detector.IsAfterNodeBoot);
    }

    private static bool AddsCause(Alert alert, AlertCause cause) =>
        (AlertCondition.From(alert) with { Causes = [cause] }).AddsCauseTo(alert);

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
