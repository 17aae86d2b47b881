using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Answers.Formatters;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Intents.Coverage;
using Jarvis.Server.Assistant.Intents.Parsing;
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
    [InlineData("why did pve2 reboot?", "rebooted")]
    [InlineData("why cant i reach pihole", "unreachable")]
    [InlineData("why does plex have no internet?", "unreachable")]
    [InlineData("db won't start", "start_failed")]
    [InlineData("jellyfin refuses to boot", "start_failed")]
    [InlineData("plex keeps crashing", "stopped")]
    [InlineData("why is plex down", "unreachable")]
    [InlineData("what happened to pve2", "unspecified")]
    [InlineData("what is wrong with pve2?", "unspecified")]
    [InlineData("what's the matter with plex", "unspecified")]
    [InlineData("why is pve2 failing?", "unspecified")]
    [InlineData("db won't shut down", "stop_failed")]
    [InlineData("db won't reboot", "stop_failed")]
    [InlineData("why does db not start since the reboot", "start_failed")]
    [InlineData("diagnose plex", "unspecified")]
    [InlineData("why did pve2 go offline?", "node_down")]
    [InlineData("why was pve2 down?", "node_down")]
    [InlineData("why did the backup on pve2 fail?", "backup_failed")]
    [InlineData("the migration of web failed", "migration_failed")]
    [InlineData("why is the replication of db failing?", "replication_failed")]
    [InlineData("why did the update on pve2 fail?", "update_failed")]
    [InlineData("why did the last task on pve2 fail?", "task_failed")]
    [InlineData("why is the storage local-zfs offline?", "storage_error")]
    [InlineData("why is local-zfs down?", "storage_error")]
    [InlineData(
        "After the reboot local-zfs has a question mark and web does not start. What is wrong?",
        "start_failed"
    )]
    [InlineData("After a power cut no guest on pve1 starts. What do I do?", "unspecified")]
    [InlineData("pve1 logs EXT4-fs errors on dm-7. Is my disk dying?", "storage_error")]
    [InlineData("One of the NVMe disks of pve1 has disappeared. Is local-zfs still OK?", "storage_error")]
    [InlineData("did the backup of nas fail?", null)]
    [InlineData("failed tasks on pve2", null)]
    [InlineData("plex hangs, restart it", null)]
    [InlineData("why did you stop plex", null)]
    [InlineData("is nas running?", null)]
    public void A_why_question_selects_the_symptom(string question, string? symptom) =>
        Assert.Equal(symptom, Resolve(question).Symptom);

    [Theory]
    [InlineData("why is local-zfs full?", null)]
    [InlineData("why is local-zfs on pve2 full?", "pve2")]
    [InlineData("Why is local-zfs full? My guests hold hardly any data.", null)]
    public void A_question_about_a_full_storage_lists_what_uses_it(string question, string? node)
    {
        var call = Assert.Single(Resolve(question).Requests);

        Assert.Equal(("get_storage_usage", node), (call.Tool, call.Arguments["node"]?.ToString()));
    }

    [Fact]
    public void Every_symptom_of_the_lexicon_is_one_that_the_tool_accepts() =>
        Assert.All(
            Lexicon.Default.Sections.Where(s => s.StartsWith(DiagnosisQuery.SymptomPrefix, StringComparison.Ordinal)),
            section => Assert.True(Enum.TryParse<Symptom>(section.Split('.')[1].Replace("_", ""), true, out _), section)
        );

    [Theory]
    [InlineData("is gitea running? >> why is it failing?", "guest/")]
    [InlineData("is gitea running? >> how is atlas? >> what is wrong with it?", "node/atlas")]
    [InlineData("how full is tank? >> what is wrong with it?", "storage/")]
    public void It_is_the_resource_that_was_mentioned_last(string conversation, string target)
    {
        var diagnosis = DiagnosisQuery.Continue(Assert.IsType<Intent.ToolCalls>(DemoLab.Resolve(conversation)), "")!;

        Assert.StartsWith(target, $"{diagnosis.Requests[0].Arguments["target"]}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("why is this guest slow?", "why is nas slow?")]
    [InlineData("This VM's backups", "nas's backups")]
    [InlineData("how is this node?", "how is pve2?")]
    [InlineData("how full is this storage?", "how full is this storage?")]
    public void This_guest_is_the_guest_of_the_page_also_after_another_was_mentioned(string text, string expected)
    {
        var context = new DialogueContext
        {
            PageSubject = new Utterance("nas", Lab.Clusters).NamedResources[0] with { Storage = null },
            Target = new Utterance("web", Lab.Clusters).NamedResources[0],
        };

        Assert.Equal(expected, ReferenceResolver.NamePageSubject(text, context, Lab.Clusters));
    }

    [Fact]
    public void A_failed_backup_is_answered_with_the_guest_the_cause_the_evidence_and_the_next_step()
    {
        var logs = Resolve("why did the backup fail?") with { Topic = Topic.FailureCause };
        var result = DiagnosisScorer.Score(DiagnosisScenarioReader.Read("development/backup-target-full")).Result;

        var diagnosis = DiagnosisQuery.Continue(logs, "job errors")!;
        var answer = DiagnosisFormatter.Describe(diagnosis, [ToAnswer(result)], result.At);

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
            "No cause found.",
            "",
            [],
            sources,
            Unusual: ["I/O delay of pve2: 9%, usually 1%."],
            Changes: [new("nas (102): Memory changed", Lab.Now.AddMinutes(-20))]
        );

        Assert.Equal(
            "No cause found. Unusual: I/O delay of pve2: 9%, usually 1%. Recent change: nas (102): Memory changed, 20 minutes ago. "
                + "Not checked: journal of pve2 (The request timed out). nas is running.\n\nDetails: Checked: tasks of pve2.",
            DiagnosisFormatter.Describe(diagnosis, [ToAnswer(result)], Lab.Now)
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
