using System.Globalization;
using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

public sealed class ResultShaperTests
{
    [Fact]
    public void Problems_come_first_and_other_rows_form_a_table_without_empty_or_repeated_values() =>
        Assert.Equal(
            """
            Problems and unknowns:
            - items, status=unknown: db (103)
            - unread: pico: The node is offline.
            Inactive:
            - items, status=stopped: ci (102)
            unread (1 row):
              source: pico
              reason: The node is offline.
            items (3 rows, first 1 with a problem or unknown state, 1 with status=running, 1 with status=stopped):
            cluster: lab; vmid: 103; name: db; status: unknown
            other items:
            in each row: cluster: lab
            columns: vmid | name | status | memoryBytes | cpuFraction | startedAt
            101 | web | running | 2 GiB | 0.123 | 2027-01-01T10:00:00Z
            102 | ci | stopped | 2500 MiB | - | -
            """,
            Shape(
                """
                {"items":[
                  {"cluster":"lab","vmid":101,"name":"web","status":"running","memoryBytes":2147483648,"lock":null,
                   "cpuFraction":0.123456789,"startedAt":"2027-01-01T10:00:00.1234567+00:00","tags":[]},
                  {"cluster":"lab","vmid":102,"name":"ci","status":"stopped","memoryBytes":2621440000,"lock":null},
                  {"cluster":"lab","vmid":103,"name":"db","status":"unknown","memoryBytes":null,"lock":null}],
                 "notShown":0,"unread":[{"source":"pico","reason":"The node is offline."}]}
                """
            )
        );

    [Fact]
    public void A_limit_and_an_unrequested_part_are_not_problems() =>
        Assert.StartsWith(
            "More rows exist:\n- notShown=9\n",
            Shape(
                """{"items":[{"name":"a","insideUnknown":"Addresses and file systems were not requested."}],"notShown":9}"""
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_row_does_not_repeat_a_sentence()
    {
        const string Reason = "a has no backup. No backup job includes this guest.";

        var text = Shape($$"""[{"reason":"{{Reason}}","detail":"{{Reason}}"},{"reason":"x","detail":"y"}]""");

        Assert.Contains($"{Reason} | (as reason)", text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_rest_of_a_result_loses_its_old_delimiters() =>
        Assert.Equal("rows", ResultText.RemoveTags(new Turn("chat", "c1").Wrap("diagnose", "rows")));

    [Theory]
    [InlineData("""{"items":[],"notShown":0,"unread":[]}""", "items: none")]
    [InlineData("""{"cluster":"lab","items":[]}""", "items: none\ncluster: lab")]
    [InlineData("[]", "No results.")]
    [InlineData("""{"id":7,"expiresAt":null,"proposed":false}""", """{"id":7,"proposed":false}""")]
    [InlineData("""{"content":"a:\n  b: \"c\""}""", "content: \"\"\"\na:\n  b: \"c\"\n\"\"\"")]
    public void Small_results_stay_exact(string json, string expected) => Assert.Equal(expected, Shape(json));

    [Theory]
    [InlineData("""{"name":"a","state":"someNewState"}""", "state=someNewState: a")]
    [InlineData("""{"name":"a","state":"running","health":"unhealthy"}""", "health=unhealthy: a")]
    [InlineData("""{"name":"a","health":"HEALTH_WARN"}""", "health=HEALTH_WARN: a")]
    [InlineData("""{"name":"a","protection":"none"}""", "protection=none: a")]
    [InlineData("""{"name":"a","exitStatus":"job errors"}""", "exitStatus=job errors: a")]
    [InlineData("""{"name":"a","quorate":null}""", "quorate=unknown: a")]
    [InlineData("""{"name":"a","state":"ok","keyMissing":true}""", "keyMissing=true: a")]
    [InlineData("""{"name":"a","status":"available","usedBytes":97,"totalBytes":100}""", "97% full: a")]
    [InlineData("""{"name":"a","jobs":[{"id":"gc","status":"failed"}]}""", "items.jobs, status=failed: a / gc")]
    [InlineData("""{"name":"a","smartWarnings":["8 bad sectors"]}""", "items.smartWarnings: a / 8 bad sectors")]
    public void A_problem_is_found_in_any_row(string row, string expected)
    {
        var lines = Shape($"[{row}]", wrapInItems: true).Split('\n');

        Assert.Equal("Problems and unknowns:", lines[0]);
        Assert.EndsWith(expected, lines[1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"state":"running","health":"none","error":null,"failures":0,"keyMissing":false}""")]
    [InlineData("""{"health":"ONLINE","errors":"No known data errors","failedDevices":[]}""")]
    [InlineData("""{"status":"5 guests","notBefore":"2027-01-01T10:00:00Z","skipFailedRepositories":true}""")]
    public void A_normal_row_is_not_a_problem(string row) =>
        Assert.False(ProblemFinder.HasProblem(JsonElement.Parse(row)));

    [Fact]
    public void A_row_without_a_state_is_counted_as_unknown() =>
        Assert.StartsWith(
            "items (2 rows, 1 with health=healthy, 1 with health=unknown):",
            Shape("""[{"name":"a","health":"healthy"},{"name":"b","health":null}]"""),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(4_096)]
    [InlineData(8_192)]
    [InlineData(200_000)]
    public void A_cut_keeps_every_problem_and_closes_the_untrusted_text(int contextTokens)
    {
        var text = ModelView.Format(ModelView.CreateAnswer("get_apps", CreateListing(200)));

        var sent = ModelView.Send(text, contextTokens);

        AssertHasProblems(sent, 200);
        Assert.Matches(@"\n</outside [0-9a-f]{24}>\n\(truncated from \d+ characters; call read_more", sent);
        Assert.InRange(sent.Length, 1, 6_000);
    }

    [Fact]
    public void Rows_that_are_left_out_are_named_and_start_at_the_offset_for_read_more()
    {
        var text = ModelView.Format(ModelView.CreateAnswer("get_vms", CreateListing(100)));

        var sent = ModelView.Send(text);

        var offset = int.Parse(sent.Split("offset ")[1].Split(' ')[0], CultureInfo.InvariantCulture);
        var rest = text.Text[offset..];
        Assert.StartsWith("\nitems, continued:\n", rest, StringComparison.Ordinal);
        Assert.Contains("90 with state=running", sent, StringComparison.Ordinal);
        Assert.Matches(@"Left out here: \d+ rows: guest-\d+ \(\d+\); ", sent);
        Assert.All(Enumerable.Range(0, 100), i => Assert.Equal(2, (sent + rest).Split($"| guest-{i} |").Length));
    }

    [Fact]
    public void The_list_of_checks_is_left_for_read_more_unless_a_check_failed()
    {
        var sources = Enumerable
            .Range(0, 40)
            .Select(i => new { name = $"source {i}", error = i == 7 ? "Timed out." : null });
        var result = JsonSerializer.SerializeToElement(new { summary = "No cause found.", @checked = sources });
        var text = ModelView.Format(ModelView.CreateAnswer("diagnose", result));

        var sent = ModelView.Send(text);

        Assert.Contains("source 7", sent, StringComparison.Ordinal);
        Assert.DoesNotContain("source 12", sent, StringComparison.Ordinal);
        Assert.Contains("source 12", text.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_result_that_the_gate_truncated_is_shaped_from_all_of_it()
    {
        var whole = JsonSerializer.Serialize(CreateListing(1_500));
        var answer = ModelView.CreateAnswer("get_apps", null) with
        {
            Text = whole[..65_536],
            ContinuationHandle = "h1",
        };

        AssertHasProblems(ModelView.Send(ModelView.Format(answer, wholeOutput: whole), 8_192), 1_500);
        Assert.StartsWith(
            "This is only the start of the result.",
            ModelView.Send(ModelView.Format(answer), 8_192),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Problems_that_exceed_the_context_are_counted_and_reported_as_incomplete()
    {
        var sent = ModelView.Send(ModelView.Format(ModelView.CreateAnswer("get_apps", CreateListing(9_000))), 8_192);

        Assert.Contains("state=failed (900)", sent, StringComparison.Ordinal);
        Assert.Contains("the list of problems is incomplete", sent, StringComparison.Ordinal);
        Assert.InRange(sent.Length, 1, 7_000);
    }

    [Fact]
    public void A_cut_log_keeps_its_errors_and_its_newest_lines()
    {
        var lines = Enumerable
            .Range(0, 400)
            .Select(i => i == 3 ? "kernel: I/O error on sda" : $"line {i}: the hourly job has finished");

        var sent = ModelView.Send(ModelView.Format(ModelView.CreateAnswer("get_journal", new { lines })), 8_192);

        Assert.Contains("I/O error on sda", sent, StringComparison.Ordinal);
        Assert.Contains("lines (400, newest first):\n- line 399:", sent, StringComparison.Ordinal);
    }

    [Fact]
    public void Declared_sizes_are_formatted_and_a_full_root_file_system_is_a_problem()
    {
        const long Gib = 1L << 30;
        var node = new
        {
            name = "atlas",
            maxMemory = 64 * Gib,
            rootUsed = 94 * Gib,
            rootTotal = 100 * Gib,
        };

        var text = ModelView.Format(ModelView.CreateAnswer("get_node_status", node)).Text;

        Assert.StartsWith("Problems and unknowns:\n- root file system 94% full\n", text, StringComparison.Ordinal);
        Assert.Contains("maxMemoryBytes: 64 GiB", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("drive-scsi0: transferred 1.0 GiB of 32.0 GiB (3.13%) in 9s")]
    [InlineData("2027-01-01 10:00:01 migration active, transferred 1.0 GiB of 8.0 GiB VM-state, 112.0 MiB/s")]
    [InlineData("INFO:   3% (1.0 GiB of 32.0 GiB) in 9s, read: 113.8 MiB/s")]
    [InlineData("progress 3% (read 1073741824 bytes, duration 9 sec)")]
    [InlineData("2027-01-01 10:00:01 xbzrle: send updates to 512 pages in 1.0 MiB encoded memory")]
    [InlineData("2027-01-01 10:00:01 10:00:01   1.20G   rpool/data/vm-100-disk-0@__migration__")]
    [InlineData("2027-01-01 10:00:01 1073741824 bytes (1.1 GB, 1.0 GiB) copied, 9 s, 119 MB/s")]
    [InlineData("32768K ........ ........ ........ ........ 10% 52.1M 11s")]
    public void Only_the_last_of_several_progress_lines_is_kept(string progress) =>
        Assert.Equal(
            $"lines (3):\n- starting\n- {progress}\n- done",
            Shape(JsonSerializer.Serialize(new { lines = new List<string> { "starting", progress, progress, "done" } }))
        );

    [Theory]
    [InlineData("OK", false)]
    [InlineData("WARNINGS: 1", true)]
    public void The_log_of_a_task_is_kept_unless_it_succeeded(string exitStatus, bool isKept) =>
        Assert.Equal(
            isKept,
            Shape($$"""{"exitStatus":"{{exitStatus}}","lastLogLines":["the end"]}""")
                .Contains("the end", StringComparison.Ordinal)
        );

    [Fact]
    public void A_completed_change_passes_on_every_row()
    {
        var sent = ModelView.Send(ModelView.Format(ModelView.CreateAnswer("evacuate_node", CreateListing(200))));

        Assert.All(Enumerable.Range(0, 200), i => Assert.Contains($"| guest-{i} |", sent, StringComparison.Ordinal));
    }

    [Fact]
    public void A_cut_keeps_the_notice_that_a_change_is_not_confirmed()
    {
        var answer = ModelView.CreateAnswer("evacuate_node", CreateListing(200)) with
        {
            Verification = Verification.NotConfirmed("the guests are still there"),
        };

        var sent = ModelView.Send(ModelView.Format(answer), 8_192);

        Assert.StartsWith("Not confirmed.", sent, StringComparison.Ordinal);
        Assert.Equal(sent.Split("<outside ").Length, sent.Split("</outside ").Length);
    }

    [Fact]
    public void A_cut_error_closes_its_untrusted_text()
    {
        var answer = ModelView.CreateAnswer("get_apps", null) with
        {
            Status = ToolStatus.Failed,
            Text = new string('x', 5_000),
        };

        Assert.Matches(@"x\n</outside [0-9a-f]{24}>\n\(truncated", ModelView.Send(ModelView.Format(answer), 8_192));
    }

    private static string Shape(string json, bool wrapInItems = false) =>
        ModelView
            .Format(
                ModelView.CreateAnswer("get_vms", JsonElement.Parse(wrapInItems ? $$"""{"items":{{json}}}""" : json))
            )
            .Text;

    /// <summary>Every tenth row has failed, and the field that lists unread sources is last.</summary>
    private static object CreateListing(int count) =>
        new
        {
            items = Enumerable
                .Range(0, count)
                .Select(i => new
                {
                    vmid = 1_000 + i,
                    name = $"guest-{i}",
                    state = i % 10 == 9 ? "failed" : "running",
                    volume = $"pbs:backup/vm/{1_000 + i}/2027-01-01T02:15:00Z-with-a-long-suffix",
                }),
            unread = new[] { new { source = "pico", reason = "The node is offline." } },
        };

    private static void AssertHasProblems(string sent, int count)
    {
        Assert.Contains("pico: The node is offline.", sent, StringComparison.Ordinal);
        Assert.All(Enumerable.Range(0, count).Where(i => i % 10 == 9), i =>
            Assert.Contains($"guest-{i} ({1_000 + i})", sent, StringComparison.Ordinal)
        );
    }
}
