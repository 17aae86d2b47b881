using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Gate.Hosting;

public sealed class DestructiveActionTests
{
    [Theory]
    [InlineData("start_vm", "{}", Effect.Changes, false)]
    [InlineData("shutdown_vm", "{}", Effect.Interrupts, false)]
    [InlineData("stop_vm", "{}", Effect.Interrupts, true)]
    [InlineData("rollback_snapshot", "{}", Effect.Interrupts, true)]
    [InlineData("delete_snapshot", "{}", Effect.Changes, true)]
    [InlineData("restore_backup", "{}", Effect.Adds, false)]
    [InlineData("delete_backup", "{}", Effect.Removes, true)]
    [InlineData("bulk_guests", """{"action":"start"}""", Effect.Changes, false)]
    [InlineData("bulk_guests", """{"action":"stop"}""", Effect.Interrupts, true)]
    [InlineData("run_pbs_job", """{"type":"verify"}""", Effect.Changes, false)]
    [InlineData("run_pbs_job", """{"type":"prune"}""", Effect.Changes, true)]
    [InlineData("create_schedule", """{"tool":"start_vm","args":{}}""", Effect.Changes, false)]
    [InlineData("create_schedule", """{"tool":"bulk_guests","args":{"action":"stop"}}""", Effect.Changes, true)]
    [InlineData("run_job", """{"steps":[{"tool":"run_pbs_job","args":{"type":"verify"}}]}""", Effect.Changes, false)]
    [InlineData("run_job", """{"steps":[{"tool":"run_pbs_job","args":{"type":"prune"}}]}""", Effect.Changes, true)]
    public void A_plan_is_destructive_if_it_removes_a_target_or_its_tool_says_so(
        string tool,
        string arguments,
        Effect effect,
        bool expected
    )
    {
        var open = CreatePlan(tool, "{\"trunc", effect) with { CanonicalArguments = arguments };
        var closed = CreatePlan(tool, arguments, effect);

        Assert.Equal(expected, DestructiveActions.Includes(open));
        Assert.Equal(expected, DestructiveActions.Includes(closed));
    }

    [Fact]
    public void A_closed_request_with_truncated_arguments_is_judged_by_its_tool() =>
        Assert.True(DestructiveActions.Includes(CreatePlan("delete_snapshot", "{\"trunc", Effect.Changes)));

    private static ShownPlan CreatePlan(string tool, string arguments, Effect effect) =>
        new()
        {
            Tool = tool,
            Arguments = arguments,
            Tier = Tier.Red,
            RaisedBecause = null,
            Summary = "",
            Changes = [],
            Targets = [new("web (101) in lab", effect, [])],
            WarningDetails = [],
            Duration = null,
            Undo = null,
            UntrustedSources = [],
            ModelSays = null,
        };
}
