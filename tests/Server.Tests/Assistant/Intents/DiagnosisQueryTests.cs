using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Investigation.Diagnosis;
using Jarvis.Server.Investigation.Diagnosis.Scoring;

namespace Jarvis.Server.Tests.Assistant.Intents;

public sealed class DiagnosisQueryTests
{
    [Theory]
    [InlineData("why did the backup fail?", "backup_failed")]
    [InlineData("why did the backup of nas fail", "backup_failed")]
    [InlineData("why is nas slow?", "slow")]
    [InlineData("why has jellyfin stopped", "stopped")]
    [InlineData("why won't jellyfin start", "start_failed")]
    [InlineData("why doesn't vm 102 start?", "start_failed")]
    [InlineData("why did nas fail to start", "start_failed")]
    [InlineData("why is nas not booting?", "start_failed")]
    [InlineData("why can't I start jellyfin", "start_failed")]
    [InlineData("why did nas crash?", "stopped")]
    [InlineData("why is nas locked?", "locked")]
    [InlineData("why is nas frozen?", "frozen")]
    [InlineData("why did pve2 reboot?", "node_down")]
    [InlineData("why cant i reach pihole", "unreachable")]
    [InlineData("why did you stop plex", null)]
    [InlineData("is nas running?", null)]
    public void A_why_question_selects_the_symptom(string question, string? symptom) =>
        Assert.Equal(symptom, Resolve(question).Symptom);

    [Fact]
    public void A_failed_backup_is_answered_with_the_guest_the_cause_the_evidence_and_the_next_step()
    {
        var logs = Resolve("why did the backup fail?") with { Topic = Topic.FailureCause };
        var result = DiagnosisScorer.Score(DiagnosisScenarioReader.Read("development/backup-target-full")).Result;

        var diagnosis = DiagnosisQuery.Continue(logs, "job errors")!;
        var answer = DiagnosisQuery.Describe(diagnosis, [ToAnswer(result)], result.At);

        Assert.Equal(
            """{"target":"cluster","symptom":"backup_failed"}""",
            diagnosis.Requests[0].Arguments.ToJsonString()
        );
        Assert.StartsWith(
            "The backup of nextcloud (104) failed. Storage nas ran out of space. Evidence: “zstd: error 70",
            answer,
            StringComparison.Ordinal
        );
        Assert.Contains("Next step: Delete old backups", answer, StringComparison.Ordinal);
        Assert.DoesNotContain("job errors", answer, StringComparison.Ordinal);
        Assert.Null(DiagnosisQuery.Continue(diagnosis, answer));
    }

    [Fact]
    public void Without_a_cause_the_answer_lists_what_was_and_was_not_checked()
    {
        var diagnosis = DiagnosisQuery.Continue(Resolve("why is nas slow?"), "nas is running.")!;
        DiagnosisSource[] sources = [new("tasks of pve2"), new("journal of pve2", "The request timed out.")];
        var result = new DiagnosisResult(
            "lab",
            "guest/102",
            Symptom.Slow,
            Lab.Now,
            null,
            "No cause was found.",
            "",
            [],
            sources
        );

        Assert.Equal(
            "nas is running. No cause was found. Checked: tasks of pve2. Not checked: journal of pve2 (The request timed out).",
            DiagnosisQuery.Describe(diagnosis, [ToAnswer(result)], Lab.Now)
        );
    }

    private static Intent.ToolCalls Resolve(string question) =>
        Assert.IsType<Intent.ToolCalls>(
            IntentParser.Parse(new(question, Lab.Clusters), DialogueContext.Empty, Lab.Now)
        );

    private static ToolAnswer ToAnswer(DiagnosisResult result) =>
        new()
        {
            Tool = "diagnose",
            Status = ToolStatus.Completed,
            Verdict = "ALLOW",
            AuditId = "",
            Tier = Tier.Green,
            Result = JsonSerializer.SerializeToElement(result, JsonSerializerOptions.Web),
        };
}
