using CsCheck;
using Jarvis.Monitoring.Problems;
using static Jarvis.Server.Tests.Monitoring.Problems.RunbookSamples;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class RunbookParserTests
{
    [Theory]
    [InlineData("", "\n")]
    [InlineData("\uFEFF", "\n")]
    [InlineData("", "\r\n")]
    [InlineData("\uFEFF", "\r\n")]
    public void A_byte_order_mark_and_CRLF_change_neither_values_nor_line_numbers(string prefix, string lineEnding)
    {
        var yaml = prefix + SnapshotAndStart.ReplaceLineEndings(lineEnding);

        var definition = Load(yaml).Definition;

        Assert.Equal("sample", definition.Name);
        Assert.Equal("""{"guest":"${guest}","name":"fix-${time}"}""", definition.Steps[0].Args!.ToJsonString());
        AssertError(yaml.Replace("start_vm", "strat_vm", StringComparison.Ordinal), 9, "no tool named 'strat_vm'");
    }

    [Theory]
    [InlineData("", 1, "empty")]
    [InlineData("# only a comment", 1, "empty")]
    [InlineData("just text", 1, "must be a mapping")]
    [InlineData("- a\n- b", 1, "must be a mapping")]
    [InlineData("name: a\nname: b", 2, "specified twice")]
    [InlineData("name: a\n? [x]\n: b", 2, "A key must be text")]
    [InlineData("name: a\n---\nname: b", 2, "Only one YAML document")]
    [InlineData("name: a\nsteps: !!binary AAAA", 2, "tags are not supported")]
    [InlineData("name: a\nsteps: *other", 2, "aliases are not supported")]
    [InlineData("name: a\na: &a [x, x]\nb: &b [*a, *a]\nc: [*b, *b]", 2, "aliases are not supported")]
    public void A_document_that_is_not_one_plain_mapping_is_refused(string yaml, int line, string message) =>
        AssertError(yaml, line, message);

    [Theory]
    [InlineData("name: a\nsteps: [1, 2")]
    [InlineData("name: a\nsteps: \"open")]
    [InlineData("name: a\nsteps: b: c")]
    [InlineData("name: a\nsteps: {a: [}")]
    public void Malformed_YAML_is_reported(string yaml) =>
        Assert.StartsWith("Invalid YAML", Assert.Single(Parse(yaml).Errors).Message, StringComparison.Ordinal);

    [Fact]
    public void The_size_limit_counts_bytes()
    {
        var padding = RunbookYaml.MaxBytes - SnapshotAndStart.Length - 1;
        Assert.Empty(Parse($"{SnapshotAndStart}#{new string('x', padding)}").Errors);
        AssertError($"{SnapshotAndStart}#{new string('x', padding - 1)}é", 1, "larger than 16 KiB");
    }

    [Theory]
    [InlineData("[", "]")]
    [InlineData("{a: ", "}")]
    [InlineData("- ", "")]
    public void Deep_nesting_is_refused(string open, string close) =>
        AssertError(
            $"{string.Concat(Enumerable.Repeat(open, 900))}x{string.Concat(Enumerable.Repeat(close, 900))}",
            1,
            "nested more than 8 levels"
        );

    [Theory]
    [InlineData("name: sample", "name: Sample One", 1, "lowercase letters")]
    [InlineData("name: sample", "name: restart-crashed-vm", 1, "built-in runbook")]
    [InlineData("name: sample", "name: sample\ntier: green", 2, "tier is not a known key")]
    [InlineData("name: sample", "name: sample\napproval: never", 2, "cannot be 'never'")]
    [InlineData("name: sample", "name: sample\ncooldown: 1s", 2, "between 60s and 24h")]
    [InlineData("name: sample", "name: sample\nconditions: [{field: guest.status, above: 1}]", 2, "is or is_not")]
    [InlineData("name: sample", "name: sample\nconditions: [{field: node.cpu_percent}]", 2, "above or below")]
    [InlineData("guest-crashed", "quorum-lost", 3, "cannot be 'quorum-lost'")]
    [InlineData("guest-crashed", "guest-crashed\n  selector: {guests: [102]}", 4, "needs clusters")]
    [InlineData("guest-crashed", "guest-crashed\n  selector: {tags: []}", 4, "1 to 100 entries")]
    [InlineData("start_vm", "destroy_vm", 9, "never allowed")]
    [InlineData("start_vm", "get_guest_status", 9, "read-only")]
    [InlineData("start_vm", "remember", 9, "not available to runbooks")]
    [InlineData("fix-${time}", "${guest.name}", 6, "unknown placeholder 'guest.name'")]
    [InlineData("fix-${time}", "2026", 8, "put it in quotes")]
    [InlineData("name: fix-${time}", "description: x", 6, "steps[0].args.name is missing")]
    [InlineData("fix-${time}", "x1\n      cluster: other", 9, "cluster is not a known key")]
    [InlineData("fix-${time}", "x1\n      confirmed: true", 9, "confirmed is not a known key")]
    public void An_invalid_value_is_reported_on_its_line(
        string original,
        string replacement,
        int line,
        string message
    ) => AssertError(SnapshotAndStart.Replace(original, replacement, StringComparison.Ordinal), line, message);

    [Fact]
    public void The_steps_must_fit_in_the_policy() =>
        AssertError(
            SnapshotAndStart + string.Concat(Enumerable.Repeat("  - {tool: notify, args: {text: hello}}\n", 2)),
            4,
            "the policy allows 3"
        );

    [Fact]
    public void Any_edit_gives_either_a_runbook_or_errors() =>
        Gen.Select(Gen.Int[0, SnapshotAndStart.Length - 1], Gen.Char["[]{}&*!|>'\"%@`#:-?, \t\r\n\0\\1.é"])
            .Array[1, 6]
            .Sample(
                edits =>
                {
                    var text = SnapshotAndStart.ToCharArray();
                    foreach (var (index, character) in edits)
                    {
                        text[index] = character;
                    }

                    var (definition, errors) = Parse(new string(text));
                    Assert.Equal(definition is null, errors.Count > 0);
                    Assert.All(errors, error => Assert.InRange(error.Line, 1, 20));
                },
                iter: 500
            );

    [Fact]
    public void The_published_schema_lists_only_allowed_tools_and_arguments()
    {
        var schema = RunbookSchema.Create(Catalog);

        var tools = schema["properties"]!["steps"]!["items"]!["properties"]!["tool"]!["enum"]!.AsArray();
        Assert.Contains("start_vm", tools.GetValues<string>());
        Assert.DoesNotContain(tools.GetValues<string>(), tool =>
            tool is "destroy_vm" or "create_schedule" or "create_scheduled_snapshot"
        );
        Assert.DoesNotContain("\"password\"", schema.ToJsonString(), StringComparison.Ordinal);
        Assert.Empty(SchemaValidator.Validate(RunbookYaml.Parse(SnapshotAndStart).Root, schema, ""));
    }

    private static void AssertError(string yaml, int line, string message)
    {
        var (definition, errors) = Parse(yaml);
        Assert.Null(definition);
        var error = Assert.Single(errors);
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
        Assert.Equal(line, error.Line);
    }
}
