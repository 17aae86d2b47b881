using Jarvis.Assistant.Investigation;
using Jarvis.Bench.Scoring;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tests.Assistant.Investigation;

public sealed class DiagnosisScenarioTests
{
    private const string Minimal = """
        description: Nothing is wrong.
        target: node/pve1
        symptom: slow
        at: Mar 14 03:00:00
        expect: { cause: none }
        nodes: [{ name: pve1 }]
        """;

    public static TheoryData<string> Development =>
        [.. DiagnosisScenarioReader.Ids.Where(id => id.StartsWith("development/", StringComparison.Ordinal))];

    [Theory]
    [MemberData(nameof(Development))]
    public void A_planted_cause_is_found_with_evidence_and_a_next_step(string id)
    {
        var score = DiagnosisScorer.Score(DiagnosisScenarioReader.Read(id));

        Assert.True(score.Verdict is DiagnosisVerdict.Right, $"{score.Result.Cause}: {score.Result.Summary}");
        Assert.Equal(score.Result.Cause is not null, score.Result.Evidence.Count > 0);
        Assert.NotEmpty(score.Result.NextStep);
    }

    [Fact]
    public void At_least_80_percent_of_all_scenarios_are_right_and_at_most_3_percent_are_wrong()
    {
        var scores = DiagnosisScenarioReader
            .Ids.Select(DiagnosisScenarioReader.Read)
            .Select(DiagnosisScorer.Score)
            .ToList();

        Assert.InRange(scores.Count, 30, int.MaxValue);
        Assert.InRange(scores.Count(s => s.Verdict is DiagnosisVerdict.Right), 0.8 * scores.Count, scores.Count);
        Assert.InRange(scores.Count(s => s.Verdict is DiagnosisVerdict.Wrong), 0, 0.03 * scores.Count);
        Assert.Empty(Causes.All.Except(scores.Select(score => score.Result.Cause).OfType<string>()));
    }

    [Theory]
    [InlineData("none", null, nameof(DiagnosisVerdict.Right))]
    [InlineData("none", Causes.IoDelay, nameof(DiagnosisVerdict.Wrong))]
    [InlineData(Causes.IoDelay, null, nameof(DiagnosisVerdict.NoCause))]
    [InlineData(Causes.IoDelay, Causes.FailingDisk, nameof(DiagnosisVerdict.Wrong))]
    [InlineData(Causes.IoDelay, Causes.IoDelay, nameof(DiagnosisVerdict.Right))]
    [InlineData(Causes.IoDelay, Causes.IoDelay, nameof(DiagnosisVerdict.Wrong), "pve2")]
    public void A_result_is_right_only_with_the_cause_and_the_mentions(
        string expected,
        string? actual,
        string verdict,
        string mention = "PVE1"
    )
    {
        var result = new DiagnosisResult("lab", "cluster", Symptom.Slow, default, actual, "pve1 is slow.", "", [], []);

        Assert.Equal(
            verdict,
            DiagnosisScorer.Judge(new() { Cause = expected, Mentions = [mention] }, result).ToString()
        );
    }

    [Theory]
    [InlineData("cause: none", "cause: gremlins", "unknown cause 'gremlins'")]
    [InlineData("symptom: slow", "symptom: sad", "unknown symptom 'sad'")]
    [InlineData("node/pve1", "guest/100", "'guest/100' is not in the scenario")]
    [InlineData("Mar 14 03:00:00", "yesterday", "'yesterday' is not a time")]
    [InlineData("name: pve1", "name: pve1, colour: red", "colour")]
    public void An_invalid_scenario_is_rejected_with_its_name(string from, string to, string message)
    {
        var yaml = Minimal.Replace(from, to, StringComparison.Ordinal);

        var error = Assert.Throws<FormatException>(() => DiagnosisScenarioReader.Parse("group/name", yaml));

        Assert.StartsWith("group/name", error.Message, StringComparison.Ordinal);
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_lock_is_not_called_stale_if_the_tasks_could_not_be_read()
    {
        var scenario = DiagnosisScenarioReader.Read("development/lock-after-interrupted-backup");
        var facts = scenario.Fault.Facts with { HasAllTasks = false, Sources = [new("tasks of pve1", "Timed out.")] };

        var result = DiagnosisEngine.Diagnose("lab", scenario.Target, scenario.Fault with { Facts = facts }, []);

        Assert.Null(result.Cause);
        Assert.Equal(new DiagnosisSource("tasks of pve1", "Timed out."), Assert.Single(result.Checked));
    }

    [Fact]
    public void Backups_are_not_called_successful_if_the_tasks_or_their_logs_could_not_be_read()
    {
        var scenario = DiagnosisScenarioReader.Parse("group/name", Minimal);
        var fault = scenario.Fault with { Symptom = Symptom.BackupFailed };
        var job = new TaskFacts("vzdump", "pve1", null, "root@pam", fault.At)
        {
            EndedAt = fault.At,
            Status = "job errors",
        };

        Assert.StartsWith("No failed backup was found in the last", Summarize(fault.Facts), StringComparison.Ordinal);
        Assert.All([fault.Facts with { HasAllTasks = false }, fault.Facts with { Tasks = [job] }], facts =>
            Assert.Contains("could not be read", Summarize(facts), StringComparison.Ordinal)
        );

        string Summarize(FaultFacts facts) =>
            DiagnosisEngine.Diagnose("lab", scenario.Target, fault with { Facts = facts }, []).Summary;
    }

    [Theory]
    [InlineData("Europe/Berlin", 2)]
    [InlineData("Unknown/Zone", 1)]
    public void A_journal_from_before_the_end_of_daylight_saving_time_has_the_earlier_offset(string zone, int hours)
    {
        var now = new DateTimeOffset(2026, 10, 26, 12, 0, 0, TimeSpan.Zero);
        var clock = new NodeTime
        {
            Time = now.ToUnixTimeSeconds(),
            LocalTime = now.ToUnixTimeSeconds() + 3600,
            TimeZone = zone,
        };

        Assert.Equal(TimeSpan.FromHours(hours), JournalQuery.GetUtcOffset(clock, now.AddDays(-2)));
    }

    [Fact]
    public void A_journal_line_gets_the_time_zone_of_its_node_and_the_nearest_year()
    {
        var reference = new DateTimeOffset(2027, 1, 1, 0, 5, 0, TimeSpan.FromHours(2));

        var entry = Assert.Single(
            JournalEntry.Parse("pve1", ["Dec 31 23:59:00 pve1 zed[7]: eid=1", "junk"], reference)
        );

        Assert.Equal(new DateTimeOffset(2026, 12, 31, 21, 59, 0, TimeSpan.Zero), entry.At);
        Assert.Equal(("zed", "eid=1"), (entry.Program, entry.Message));
    }

    [Fact]
    public void A_journal_message_with_several_lines_is_one_entry()
    {
        var reference = new DateTimeOffset(2027, 1, 1, 0, 5, 0, TimeSpan.Zero);

        var entries = JournalEntry.Parse("pve1", ["Jan 01 00:01:00 pve1 kernel: eno1: Hang:\n  TDH <17>"], reference);

        Assert.Equal("eno1: Hang:   TDH <17>", Assert.Single(entries).Message);
    }

    [Fact]
    public async Task The_score_command_scores_a_group_and_rejects_an_unknown_one()
    {
        var run = await ScoreRun.ExecuteAsync("diagnosis", "--scenario=development");
        var unknown = await ScoreRun.ExecuteAsync("diagnosis", "--scenario=nothing");

        Assert.Equal(0, run.Code);
        Assert.Contains($"development: {Development.Count} scenarios. Right: ", run.Output, StringComparison.Ordinal);
        Assert.NotEqual(0, unknown.Code);
        Assert.Contains("unknown scenario or group 'nothing'", unknown.Error, StringComparison.Ordinal);
    }
}
