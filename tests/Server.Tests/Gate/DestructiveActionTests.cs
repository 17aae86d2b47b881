using Jarvis.Safety;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Tests.Gate;

public sealed class DestructiveActionTests
{
    [Theory]
    [InlineData("start_vm", "{}", Effect.Changes, false)]
    [InlineData("shutdown_vm", "{}", Effect.Interrupts, false)]
    [InlineData("stop_vm", "{}", Effect.Interrupts, true)]
    [InlineData("rollback_snapshot", "{}", Effect.Interrupts, true)]
    [InlineData("delete_snapshot", "{\"trunc", Effect.Changes, true)]
    [InlineData("restore_backup", "{}", Effect.Adds, false)]
    [InlineData("delete_backup", "{}", Effect.Removes, true)]
    [InlineData("bulk_guests", """{"action":"start"}""", Effect.Changes, false)]
    [InlineData("bulk_guests", """{"action":"stop"}""", Effect.Interrupts, true)]
    [InlineData("run_pbs_job", """{"type":"verify"}""", Effect.Changes, false)]
    [InlineData("run_pbs_job", """{"type":"prune"}""", Effect.Changes, true)]
    [InlineData("create_schedule", """{"tool":"start_vm","args":{}}""", Effect.Changes, false)]
    [InlineData("create_schedule", """{"tool":"bulk_guests","args":{"action":"stop"}}""", Effect.Changes, true)]
    public void A_plan_is_destructive_if_it_removes_a_target_or_its_tool_says_so(
        string tool,
        string arguments,
        Effect effect,
        bool expected
    )
    {
        var plan = new ShownPlan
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

        Assert.Equal(expected, DestructiveActions.Includes(plan));
    }
}
