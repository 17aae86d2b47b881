using System.Text.Json;
using Jarvis.Server.Backups.Evaluation;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Checks;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Monitoring.ServiceChecks;

namespace Jarvis.Server.Tests.Monitoring.Alerts;

public sealed class AlertFactsTests
{
    private static readonly DateTimeOffset At = new(2026, 6, 1, 2, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Facts_do_not_depend_on_the_wording_of_the_evidence()
    {
        var stored = JsonElement.Parse(
            """{"startedAt":"2026-06-01T02:00:00+00:00","upid":"UPID:1","error":"no space","storage":"nas"}"""
        );

        Assert.Equal(
            new(At, "UPID:1", "no space", "nas"),
            AlertFacts.Read<FailedBackupFacts>(stored, [new("storage", "reworded")])
        );
        Assert.Equal(
            stored.GetRawText(),
            AlertFacts.Write(new FailedBackupFacts(At, "UPID:1", "no space", "nas")).GetRawText()
        );
    }

    [Fact]
    public void Alerts_that_were_stored_without_facts_are_read_from_their_evidence()
    {
        Assert.Equal(
            new(At, "UPID:1", "no space", "nas"),
            Read<FailedBackupFacts>(new("backup", "no space", "OK", At), new("task", "UPID:1"), new("storage", "nas"))
        );
        Assert.Equal(
            [new("UPID:2", At, At.AddMinutes(1), "hook failed")],
            Read<FailedJobFacts>(
                new("backup job", "hook failed", "OK", At.AddMinutes(1)),
                new("task", "UPID:2", null, At)
            ).Tasks
        );
        Assert.Equal(
            new("oom-kill", false, "a backup"),
            Read<GuestStopFacts>(
                new("proof of a crash", "oom-kill"),
                new("starts with its node", "no"),
                new("interrupted by", "a backup")
            )
        );
        Assert.Equal(
            new(null, null, null),
            Read<GuestStopFacts>(new("node journal", "no entry"), new("starts with its node", "could not be read"))
        );
        Assert.Equal("io-error", Read<GuestHaltFacts>(new Evidence("state", "io-error", "running")).State);
        Assert.True(Read<NodeStatusFacts>(new Evidence("last statistics", "")).HasStaleStatistics);
        Assert.Equal([new("rpool", "DEGRADED")], Read<ComponentFacts>(new Evidence("rpool", "DEGRADED")).Components);
        Assert.Equal(
            [new("web", "refused", At)],
            Read<ServiceCheckFacts>(new Evidence("web", "refused", At: At)).Checks
        );
    }

    private static TFacts Read<TFacts>(params Evidence[] evidence)
        where TFacts : class, IAlertFacts<TFacts> => AlertFacts.Read<TFacts>(null, evidence)!;
}
