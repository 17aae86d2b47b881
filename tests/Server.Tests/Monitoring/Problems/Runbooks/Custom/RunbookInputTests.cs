using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Monitoring.Problems;
using static Jarvis.Server.Tests.Monitoring.Problems.RunbookSamples;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Runbooks as users type them, and the wait step, guest names and check triggers.</summary>
public sealed class RunbookInputTests
{
    private const string Start = "  - tool: start_vm";
    private static readonly RemediationAttempt Done = new(Now, "sample", "audit", RemediationAttempt.Completed);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("fix-${time}", "fix-$time", 8, "not a placeholder")]
    [InlineData("fix-${time}", "\"fix-{{ time }}\"", 8, "not a placeholder")]
    [InlineData("fix-${time}", "fix-${TIME}", 8, "not a placeholder")]
    [InlineData("fix-${time}", "fix-${ time }", 8, "not a placeholder")]
    [InlineData("fix-${time}", "fix-${time", 8, "not a placeholder")]
    [InlineData("fix-${time}", "fix-{time}", 8, "not a placeholder")]
    [InlineData("fix-${time}", "“fix”", 8, "typographic quotes")]
    [InlineData("${guest}\n      name", "$guest\n      name", 7, "not a placeholder")]
    [InlineData("${guest}\n      name", "web (102)\n      name", 7, "not a valid name")]
    [InlineData("guest-crashed", "guest-crashed\n  selector: {pools: [Media]}", 4, "Write 'media'")]
    [InlineData("guest-crashed", "guest-crashed\n  selector: {tags: [media;web]}", 4, "with commas")]
    [InlineData("guest-crashed", "guest-crashed\n  selector: {nodes: [“pve1”]}", 4, "typographic quotes")]
    [InlineData(
        "name: sample",
        "name: sample\nconditions: [{field: node.cpu_percent, above: 9, below: 1}]",
        2,
        "never"
    )]
    public void A_value_that_cannot_work_is_refused_when_entered_but_still_loads(
        string original,
        string replacement,
        int line,
        string message
    )
    {
        var yaml = Edit(original, replacement);

        var error = Assert.Single(Enter(yaml).Errors);

        Assert.Contains(message, error.Message, StringComparison.Ordinal);
        Assert.Equal(line, error.Line);
        Assert.NotNull(Parse(yaml).Definition);
    }

    [Theory]
    [InlineData("  alert", "\talert", 3, "with a tab")]
    [InlineData("      name", "\tname", 8, "with a tab")]
    [InlineData("      name", "      \tname", 8, "with a tab")]
    [InlineData("  alert", "\u00A0\u00A0alert", 3, "no-break space")]
    [InlineData("name: sample", "name:\u00A0sample", 1, "no-break space")]
    [InlineData("fix-${time}", "{{ time }}", 8, "write a placeholder as")]
    [InlineData("guest-crashed", "guest-crashed\n  for: 10", 4, "such as 90s")]
    [InlineData("guest-crashed", "guest-crashed\n  for: 10 moons", 4, "such as 90s")]
    [InlineData("guest-crashed", "guest-crashed\n  for: 999999999w", 4, "and 24h")]
    [InlineData("guest-crashed", "guest-crashed\n  selector:\n    tags:", 5, "is empty")]
    [InlineData("guest-crashed", "guest-crashed\n  check: Web", 4, "service-down")]
    [InlineData(Start, Start + "\n    wait: 5s", 10, "a step of its own")]
    [InlineData(Start, "  - wait: 0s\n" + Start, 9, "between 1s and 24h")]
    public void An_error_names_its_line_and_cause(string original, string replacement, int line, string message)
    {
        var error = Assert.Single(Enter(Edit(original, replacement)).Errors);

        Assert.Contains(message, error.Message, StringComparison.Ordinal);
        Assert.Equal(line, error.Line);
    }

    [Theory]
    [InlineData("for node in a b; do echo $node ${HOME}; done", true)]
    [InlineData("docker inspect -f '{{.State.Status}}' $(hostname)", true)]
    [InlineData("echo $guest", false)]
    [InlineData("echo {{ guest }}", false)]
    public void A_command_keeps_its_own_variables(string command, bool isValid) =>
        Assert.Equal(isValid, Placeholders.FindMisspelled(command, isCommand: true) is null);

    [Fact]
    public void Common_spellings_are_read()
    {
        var runbook = Load(
            """
            ```yaml
            name: sample
            description:
            trigger: {alert: Guest-Crashed, for: 1h30m, selector: {tags: web}}
            cooldown: 5 min
            steps:
              - {tool: create_snapshot, args: {guest: "102", name: fix, description: False, with_memory: False}}
            ```
            """
        );

        Assert.Equal((TimeSpan.FromMinutes(90), TimeSpan.FromMinutes(5)), (runbook.Delay, runbook.CoolDown));
        Assert.True(runbook.AppliesTo(CreateContext()));
        Assert.Equal(
            """{"guest":102,"name":"fix","description":"False","with_memory":false}""",
            runbook.Definition.Calls[0].Args!.ToJsonString()
        );
    }

    [Theory]
    [InlineData("WEB", true)]
    [InlineData("db", false)]
    public void A_guest_is_selected_by_name_and_an_unknown_name_is_a_warning(string name, bool exists)
    {
        var yaml = Edit("guest-crashed", $"guest-crashed\n  selector: {{guests: [{name}]}}");

        Assert.Equal(exists, Load(yaml).AppliesTo(CreateContext()));
        Assert.Empty(Enter(yaml).Errors);
        Assert.Equal(exists ? [] : [4], Enter(yaml).Warnings.Select(warning => warning.Line));
    }

    [Theory]
    [InlineData("web ui", true)]
    [InlineData("Database", false)]
    public void A_trigger_can_name_one_service_check(string failing, bool applies)
    {
        var context = CreateContext() with
        {
            Kind = AlertKinds.ServiceDown,
            Facts = JsonSerializer.SerializeToElement(
                new ServiceCheckFacts([new(failing, "Down.", Now)]),
                JsonSerializerOptions.Web
            ),
        };

        Assert.Equal(applies, Load(Edit("guest-crashed", "service-down\n  check: Web UI")).AppliesTo(context));
    }

    [Theory]
    [InlineData(89, false)]
    [InlineData(90, true)]
    public async Task Waits_add_up_and_delay_the_next_step_and_the_verification(int seconds, bool isOver)
    {
        var runbook = Load(Edit(Start, $"  - wait: 1m\n  - wait: 30s\n{Start}") + "  - wait: 90s");
        var context = CreateContext() with { Attempts = [Done with { EndedAt = Now.AddSeconds(-seconds) }] };

        Assert.Equal((2, TimeSpan.FromSeconds(390)), (runbook.StepCount, runbook.ReadinessTimeout));
        Assert.Equal(isOver, await runbook.AtNextStep([Done]).PlanAsync(context, Cancellation) is RemediationPlan.Call);
        Assert.Equal(isOver, await runbook.IsFixedAsync(context, Cancellation));
    }

    [Theory]
    [InlineData("""{"exitCode":0,"output":"cut of""", true)]
    [InlineData("""{"exitCode":127,"output":"\"exitCode\":0"}""", false)]
    [InlineData("""{"exitCode":null,"output":"\"exitCode\":0"}""", false)]
    public void Only_a_command_that_exited_with_zero_is_drafted(string result, bool isDrafted) =>
        Assert.Equal(isDrafted, ToolCommandResult.Parse(null, result) is { Failure: null });

    private static string Edit(string original, string replacement) =>
        SnapshotAndStart.Replace(original, replacement, StringComparison.Ordinal);

    private static ParsedRunbook Enter(string yaml) =>
        new RunbookParser(Catalog, [], 3).Parse(yaml, new(new([CreateContext().Snapshot.View]), []));
}
