using System.Text;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class ErrorCatalogTests : IDisposable
{
    private const string Widget = """
        - id: widget-jammed
          pattern: 'widget (?<name>.+) jammed'
          appliesTo: [backup, journal]
          title: Widget jammed
          cause: "The widget {name} is jammed."
          nextStep: "Run `widgetctl free {name}`."
          fix: { tool: restart_service, arguments: { service: "{name}" } }
          sample: 'widget w1 jammed'

        """;

    private readonly TestFolder _folder = new();
    private readonly ErrorCatalog _catalog;

    public ErrorCatalogTests() => _catalog = new(new UserEntryFile(Path, isRequired: false));

    private string Path => _folder.File("known-errors.yaml");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void The_most_specific_match_wins_and_a_tie_goes_to_the_earlier_line()
    {
        Write(Entry("low", "zork low", "specificity: 20") + Entry("late", "zork late") + Entry("early", "zork early"));

        var result = _catalog.ExplainTask("qmstart", ["zork low", "zork early", "zork late", "ZORK EARLY"]);

        Assert.Equal(("early", "zork early", 2, 3), (result?.Id, result?.Line, result?.Count, result?.LastLineIndex));
    }

    [Theory]
    [InlineData("vzdump", "widget-jammed")]
    [InlineData("qmstart", null)]
    [InlineData("storage", null)]
    public void An_entry_applies_only_to_its_task_types(string type, string? id)
    {
        Write(Widget);
        Assert.Equal(id, _catalog.ExplainTask(type, ["widget w1 jammed"])?.Id);
    }

    [Fact]
    public void Without_a_match_the_first_unusual_line_is_shown_and_nothing_is_guessed()
    {
        Write(Entry("wrap", "zork failed", "kind: wrapper") + Entry("harmless", "zork cannot sing", "kind: noise"));

        var result = _catalog.ExplainTask(
            "qmstart",
            ["starting", "zork cannot sing", "zork failed", "frob: cannot frob", "frob: error 2"]
        );

        Assert.Equal(
            (null, null, null, "frob: cannot frob"),
            (result?.Id, result?.Cause, result?.NextStep, result?.Line)
        );
        Assert.Equal("zork failed", _catalog.ExplainTask("qmstart", ["starting", "zork failed"])?.Line);
        Assert.Null(_catalog.ExplainTask("qmstart", ["starting", "started"]));
    }

    [Fact]
    public void The_log_of_a_guest_that_was_backed_up_does_not_explain_the_failure_of_another()
    {
        Write(Widget);
        string[] log =
        [
            "INFO: Starting Backup of VM 100 (qemu)",
            "INFO: widget w1 jammed",
            "INFO: Finished Backup of VM 100 (00:00:01)",
            "INFO: Starting Backup of VM 101 (qemu)",
            "INFO: widget w2 jammed",
        ];

        Assert.Equal("The widget w2 is jammed.", _catalog.ExplainTask("vzdump", log)?.Cause);
    }

    [Fact]
    public void An_entry_with_a_required_line_matches_only_with_that_line()
    {
        Write(Entry("both", "zork", "requires: 'quux'").Replace("sample: 'zork'", "sample: \"zork\\nquux\""));

        Assert.Null(_catalog.ExplainTask("qmstart", ["zork"])?.Id);
        Assert.Equal("both", _catalog.ExplainTask("qmstart", ["quux", "zork"])?.Id);
    }

    [Fact]
    public void Captured_text_is_redacted_shortened_and_kept_out_of_commands()
    {
        Write(Widget);

        var plain = _catalog.ExplainTask("vzdump", ["widget w1 jammed"])!;
        var secret = _catalog.ExplainTask("vzdump", ["widget password=hunter2222 jammed"])!;
        var command = _catalog.ExplainTask("vzdump", ["widget w1; reboot \u001b[31m jammed"])!;
        var large = _catalog.ExplainTask("vzdump", [$"widget {new string('x', 100_000)} jammed"])!;

        Assert.Equal(("Run `widgetctl free w1`.", "w1"), (plain.NextStep, plain.Fix?.Arguments["service"]?.ToString()));
        Assert.DoesNotContain("hunter2222", secret.Summary + secret.Line, StringComparison.Ordinal);
        Assert.Equal("The widget w1; reboot is jammed. Run `widgetctl free NAME`.", command.Summary);
        Assert.Null(command.Fix);
        Assert.InRange(large.Summary.Length + large.Line.Length, 1, 700);
    }

    [Fact]
    public void A_journal_is_matched_without_time_and_host_and_noise_hides_a_line()
    {
        Write(
            Widget.Replace("'widget (", "'^(?:\\w+: )?widget (")
                + Entry("spare", "widget spare jammed", "kind: noise").Replace("[task]", "[journal]")
        );
        string[] journal =
        [
            "Mar  4 03:12:40 pve1 kernel: widget spare jammed",
            "Mar  4 03:12:41 pve1 kernel: widget w1 jammed",
            "Mar  4 03:12:42 pve1 frob[12]: cannot frob",
        ];

        var match = Assert.Single(_catalog.ScanJournal(journal));

        Assert.Equal((journal[1], 1), (match.Line, match.Count));
        Assert.Equal(journal[1..], _catalog.RemoveNoise(journal));
        Assert.Equal(["frob[12]: cannot frob"], _catalog.FindUnknownErrors(journal));
    }

    [Fact]
    public void A_changed_or_deleted_file_is_picked_up()
    {
        Assert.Empty(_catalog.ReadUserEntries().Entries);
        Write(Entry("one", "zork"));
        Assert.Equal("one", _catalog.ExplainTask("qmstart", ["zork"])?.Id);
        Write(Entry("second", "zork"));
        Assert.Equal("second", _catalog.ExplainTask("qmstart", ["zork"])?.Id);
        File.Delete(Path);
        Assert.Null(_catalog.ExplainTask("qmstart", ["zork"])?.Id);
    }

    [Theory]
    [InlineData("utf-8", "\r\n", "  ")]
    [InlineData("utf-16", "\r\n", "  ")]
    [InlineData("utf-16BE", "\r", "  ")]
    [InlineData("utf-8", "\n", "\t")]
    public void Files_are_read_as_editors_save_them(string encoding, string lineEnd, string indentation)
    {
        var text = $"---\n# Größe\n{Widget.Replace("is jammed", "ist blöd")}".Replace("\n  ", $"\n{indentation}");
        File.WriteAllText(Path, text.ReplaceLineEndings(lineEnd), Encoding.GetEncoding(encoding));

        Assert.Equal("The widget w1 ist blöd.", _catalog.ExplainTask("vzdump", ["widget w1 jammed"])?.Cause);
    }

    [Fact]
    public void Text_that_was_pasted_from_a_web_page_is_read()
    {
        Write($"```yaml\n{Entry("pasted", "zork").Replace(": ", ":\u00A0")}```\n");

        Assert.Equal("pasted", _catalog.ExplainTask("qmstart", ["zork"])?.Id);
        Assert.Empty(_catalog.ReadUserEntries().Errors);
    }

    [Theory]
    [InlineData("pattern: 'zork'", "pattern: 'zork ('", 2, "not a valid regular expression")]
    [InlineData("pattern: 'zork'", "pattern: \"zork \\d\"", 2, "Put patterns in single quotes")]
    [InlineData("pattern: 'zork'", "pattern: '^(\\w+\\s?)+$'", 2, "too slow")]
    [InlineData("pattern: 'zork'", "pattern: 'zork|'", 2, "matches an empty line")]
    [InlineData("pattern: 'zork'", "pattern: 'zork|'\n  kind: noise", 2, "matches an empty line")]
    [InlineData("pattern: 'zork'", "pattern: 'quux'", 2, "does not match the sample")]
    [InlineData("pattern: 'zork'", "patern: 'zork'", 2, "'patern' is not a field")]
    [InlineData("[task]", "[backups]", 3, "Did you mean backup?")]
    [InlineData("cause: C.", "cause: 'Of {what}.'", 4, "no group (?<what>")]
    [InlineData("cause: C.", "", 1, "cause is missing")]
    [InlineData("#", "specificity: 101", 7, "from 1 to 100")]
    [InlineData("#", "severity: high", 7, "one of: warning, critical")]
    [InlineData("#", "fix: { tool: frob }", 2, "there is no tool 'frob'")]
    [InlineData("#", "fix: { tool: unlock_guest, arguments: { frob: 1 } }", 2, "has no argument 'frob'")]
    public void An_error_names_the_file_the_line_and_the_cause_and_other_entries_work(
        string from,
        string to,
        int line,
        string message
    )
    {
        Write(Entry("broken", "zork").Replace(from, to) + Entry("good", "plugh"));

        var error = Assert.Single(_catalog.GetUserErrors(ProductCatalogue.Instance)).ToString();

        Assert.StartsWith($"{Path}, line {line}: ", error, StringComparison.Ordinal);
        Assert.Contains(message, error, StringComparison.Ordinal);
        Assert.Equal("good", _catalog.ExplainTask("qmstart", ["plugh"])?.Id);
    }

    [Fact]
    public void A_pattern_that_is_slow_only_on_a_real_line_is_turned_off_and_reported()
    {
        Write(Entry("slow", "zork").Replace("pattern: 'zork'", "pattern: 'zork|(7+)+x'") + Entry("good", "plugh"));
        Assert.Empty(_catalog.GetUserErrors(ProductCatalogue.Instance));

        var result = _catalog.ExplainTask(
            "qmstart",
            [.. Enumerable.Repeat($"x{new string('7', 80)}", 10_000), "plugh"]
        );

        Assert.Equal("good", result?.Id);
        var error = Assert.Single(_catalog.GetUserErrors(ProductCatalogue.Instance));
        Assert.Equal((2, $"entry 'slow': {PatternMatcher.TooSlowMessage}"), (error.Line, error.Message));
    }

    [Fact]
    public void Entries_beyond_the_limit_and_a_missing_configured_file_are_reported()
    {
        Write(string.Concat(Enumerable.Range(0, 600).Select(number => Entry($"e{number}", "zork"))));

        var content = _catalog.ReadUserEntries();
        var missing = new UserEntryFile(_folder.File("other.yaml"), isRequired: true).Read();

        Assert.Equal(CatalogReader.MaxCustomEntries, content.Entries.Count);
        Assert.Contains("the limit is 500", Assert.Single(content.Errors).Message, StringComparison.Ordinal);
        Assert.Equal("the file does not exist.", Assert.Single(missing.Errors).Message);
    }

    [Theory]
    [InlineData(@"no space left", "no space left")]
    [InlineData(@"^kvm: .*colou?r of \[x\]", "r of [x]")]
    [InlineData(@"(?:first one|second one) x|third\d+", "first one|second one|third")]
    [InlineData(@"ab(?<name>optional)?[)|(]+c{0,2}", "ab")]
    [InlineData(@"abc|\d+", "")]
    [InlineData(@"(?!never)a", "")]
    [InlineData(@"\x41BC", "")]
    [InlineData(@"a(b[\", "a")]
    public void Required_literals_are_found(string pattern, string literals) =>
        Assert.Equal(literals, string.Join('|', RequiredLiterals.Find(pattern)));

    private static string Entry(string id, string text, string extra = "#") =>
        $"- id: {id}\n  pattern: '{text}'\n  appliesTo: [task]\n  cause: C.\n  nextStep: N.\n  sample: '{text}'\n  {extra}\n";

    private void Write(string text) => File.WriteAllText(Path, text);
}
