using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class OldRecordConverterTests
{
    private const string NoFix = "Jarvis has no automatic fix for this problem.";
    private static readonly DateTimeOffset At = new(2026, 6, 1, 2, 0, 0, TimeSpan.Zero);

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
    public void Evidence_gets_its_kind_from_its_text(string label, string? limit, EvidenceKind expected) =>
        Assert.Equal(expected, Convert("memory", new Evidence(label, "x", limit)).Evidence[0].Kind);

    [Theory]
    [InlineData("app", "“web2”: exited with code 1")]
    [InlineData("fan", "“web2”: 0 RPM")]
    [InlineData("watcher", "“web2”: no channel")]
    [InlineData("silent watcher", "web2, since 2026-06-01 02:00 UTC")]
    public void An_alert_keeps_the_causes_of_its_evidence(string label, string value) =>
        Assert.Equal(["web2"], Convert("any", new Evidence(label, value)).CauseKeys);

    [Fact]
    public void An_alert_whose_causes_are_unknown_keeps_its_acknowledgement_at_the_next_evaluation()
    {
        var alert = Convert("journal-error", new Evidence("cause", "The network card hangs."));

        Assert.False((AlertCondition.From(alert) with { CauseKeys = ["nic-hang/eno1"] }).AddsCauseTo(alert));
    }

    [Theory]
    [InlineData("disk", "/var used: 96%", "/var used: 97%", false)]
    [InlineData("disk", "/var used: 96%", "/var used: 97%|/srv used: 95%", true)]
    [InlineData("pool-health", "rpool: DEGRADED", "rpool: DEGRADED|cause: A disk has failed.", false)]
    [InlineData("pool-health", "rpool: DEGRADED", "rpool: DEGRADED|tank: DEGRADED", true)]
    [InlineData("disk-health", "/dev/sda: FAILED", "/dev/sda (WD Red): FAILED", false)]
    [InlineData("disk-health", "/dev/sda: FAILED", "/dev/sdb (WD Red): FAILED", true)]
    [InlineData("journal-error", "other error: sda fails. Replace it.|cause: eno1 hangs.", "cause: sda fails.", false)]
    [InlineData("journal-error", "cause: eno1 hangs.", "other error: sda fails. Replace it.|cause: eno1 hangs.", true)]
    [InlineData("task-failed", "log: a|cause: nas is full.", "log: b|cause: nas is full.", false)]
    [InlineData("task-failed", "cause: nas is full.", "cause: nas is offline.", true)]
    [InlineData("task-failed", "log: a", "log: a|cause: nas is full.", false)]
    public void A_cause_that_appears_during_the_upgrade_is_a_further_cause(
        string kind,
        string before,
        string after,
        bool expected
    )
    {
        var alert = Convert(kind, Parse(before));
        var evidence = Convert(kind, Parse(after)).Evidence;

        var condition = AlertCondition.From(alert) with { Evidence = evidence, CauseKeys = ["key"] };

        Assert.Equal(expected, condition.AddsCauseTo(alert));

        static Evidence[] Parse(string text) =>
            [.. text.Split('|').Select(item => item.Split(": ")).Select(parts => new Evidence(parts[0], parts[1]))];
    }

    [Fact]
    public void Facts_are_derived_from_the_evidence()
    {
        Assert.Equal(
            new(At, "UPID:1", "no space", "nas"),
            Read<FailedBackupFacts>(
                "backup-failed",
                new("backup", "no space", "OK", At),
                new("task", "UPID:1"),
                new("storage", "nas")
            )
        );
        var job = CreateAlert(
            "backup-failed",
            new("backup job", "hook failed", "OK", At.AddMinutes(1)),
            new("task", "UPID:2", null, At)
        );
        job["target"] = "node/pve1";
        Assert.Equal(
            [new("UPID:2", At, At.AddMinutes(1), "hook failed")],
            Convert(job).GetFacts<FailedJobFacts>()!.Tasks
        );
        Assert.Equal(
            new("oom-kill", false, "a backup"),
            Read<GuestStopFacts>(
                "guest-crashed",
                new("proof of a crash", "oom-kill"),
                new("starts with its node", "no"),
                new("interrupted by", "a backup")
            )
        );
        Assert.Equal(
            new(null, null, null),
            Read<GuestStopFacts>(
                "guest-crashed",
                new("node journal", "no entry"),
                new("starts with its node", "could not be read")
            )
        );
        Assert.Equal(
            "io-error",
            Read<GuestHaltFacts>("guest-io-error", new Evidence("state", "io-error", "running")).State
        );
        Assert.True(Read<NodeStatusFacts>("node-silent", new Evidence("last statistics", "")).HasStaleStatistics);
        Assert.Equal(
            [new("rpool", "DEGRADED")],
            Read<ComponentFacts>("pool-health", new Evidence("rpool", "DEGRADED")).Components
        );
        Assert.Equal(
            [new("web", "refused", At)],
            Read<ServiceCheckFacts>("service-down", new Evidence("web", "refused", At: At)).Checks
        );
        Assert.Equal([new("/")], Read<ItemFacts>("disk", new Evidence("root file system used", "97%")).Items!);
        Assert.Equal([new("/var")], Read<ItemFacts>("disk", new Evidence("/var used", "97%")).Items!);
    }

    [Theory]
    [InlineData("""{"interruptedBy":"a restart of pve1","isAfterNodeBoot":true}""", true)]
    [InlineData("""{"interruptedBy":"the boot of pve1"}""", true)]
    [InlineData("""{"interruptedBy":"an HA restart"}""", false)]
    public void A_crash_after_a_node_boot_is_restored(string facts, bool expected)
    {
        var stored = CreateAlert("guest-crashed");
        stored["facts"] = JsonNode.Parse(facts);
        var detector = new GuestCrashDetector();

        detector.Restore(
            TrackedGuestState.Crashed,
            1,
            null,
            default,
            default,
            Convert(stored).GetFacts<GuestStopFacts>()
        );

        Assert.Equal(expected, detector.IsAfterNodeBoot);
    }

    [Theory]
    [InlineData("noFix", "Reworded.", true)]
    [InlineData("declined", NoFix, false)]
    [InlineData(null, NoFix, true)]
    [InlineData(null, "anna declined.", false)]
    public void An_incident_knows_that_it_was_escalated_for_lack_of_a_fix(string? reason, string blocked, bool expected)
    {
        var stored = CreateIncident();
        stored["escalationReason"] = reason;
        stored["blocked"] = blocked;

        var incident = Convert(stored, null);

        Assert.Equal(expected, incident.IsEscalatedWithoutFix);
        Assert.Empty(incident.Offers);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_silence_of_the_autonomy_level_lasts_only_if_the_incident_was_still_quiet(bool isQuiet)
    {
        var alert = Convert("guest-crashed") with { SilencedUntil = At };
        var stored = CreateIncident();
        stored["quiet"] = isQuiet;
        stored["silencedUntil"] = isQuiet ? At : null;

        Assert.Equal(isQuiet ? At : null, Convert(stored, alert).GetSilenceEnd(alert));
        Assert.Equal(alert, OldIncidentConverter.MoveAttention(JsonSerializer.SerializeToElement(stored), alert));
    }

    /// <summary>Creates an alert of data format 2.</summary>
    internal static JsonObject CreateAlert(string kind, params Evidence[] evidence)
    {
        var alert = CreateRecord("a", kind, evidence);
        alert["raisedAt"] = At;
        return alert;
    }

    /// <summary>Creates an incident of data format 2.</summary>
    internal static JsonObject CreateIncident(params Evidence[] evidence)
    {
        var incident = CreateRecord("i", "guest-crashed", evidence);
        incident["state"] = "escalated";
        incident["alerts"] = new JsonArray("a");
        incident["openedAt"] = At;
        incident["quiet"] = false;
        incident["attempts"] = new JsonArray();
        return incident;
    }

    private static JsonObject CreateRecord(string id, string kind, Evidence[] evidence) =>
        new()
        {
            ["id"] = id,
            ["kind"] = kind,
            ["cluster"] = "lab",
            ["target"] = "guest/100",
            ["name"] = "web (100)",
            ["severity"] = "critical",
            ["summary"] = "web (100) has a problem.",
            ["evidence"] = JsonSerializer.SerializeToNode(
                evidence.Select(item => new
                {
                    item.Label,
                    item.Value,
                    item.Expected,
                    item.At,
                }),
                JsonSerializerOptions.Web
            ),
        };

    private static TFacts Read<TFacts>(string kind, params Evidence[] evidence)
        where TFacts : class => Convert(kind, evidence).GetFacts<TFacts>()!;

    private static Alert Convert(string kind, params Evidence[] evidence) => Convert(CreateAlert(kind, evidence));

    /// <summary>Also checks that a second conversion would change nothing.</summary>
    private static Alert Convert(JsonObject stored)
    {
        var json = stored.ToJsonString();
        var converted = AlertStore.Projection.Serialize(
            OldAlertConverter.Convert(AlertStore.Projection.Parse(json), JsonElement.Parse(json))
        );
        var alert = AlertStore.Projection.Parse(converted.GetRawText());
        Assert.True(alert == OldAlertConverter.Convert(alert, converted));
        return alert;
    }

    private static Incident Convert(JsonObject stored, Alert? alert)
    {
        var json = stored.ToJsonString();
        return OldIncidentConverter.Convert(IncidentStore.Projection.Parse(json), JsonElement.Parse(json), alert);
    }
}
