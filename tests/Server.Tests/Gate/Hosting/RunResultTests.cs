using System.Net;
using System.Reflection;
using Jarvis.Assistant.Chat;
using Jarvis.Automation.Schedules;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Mcp;
using Jarvis.Server.Messaging;
using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Gate.Hosting;

[WithWorkers(WorkerGroups.Notifications | WorkerGroups.Assistant | WorkerGroups.Automation)]
public sealed class RunResultTests
{
    /// <summary>These tools affect several guests with one change, which succeeds or fails as a whole.</summary>
    private static readonly string[] SingleChanges =
    [
        "AddToBackupJobAsync",
        "CreateBackupJobAsync",
        "RebootNodeAsync",
        "UpgradeNodeAsync",
    ];

    [Fact]
    public void A_tool_with_several_targets_reports_each_of_them()
    {
        var missing =
            from method in ToolDiscovery.ToolClasses.SelectMany(type => type.GetMethods())
            where method.GetCustomAttribute<ToolAttribute>()?.Tier is > Tier.Green and not Tier.Black
            where HasSeveralTargets(method) && !method.IsDefined(typeof(ReportsTargetsAttribute))
            select method.Name;

        Assert.Equal(SingleChanges, missing.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Starting_a_running_guest_is_nothing_to_do()
    {
        await using var rig = await ToolRig.StartAsync();

        var (status, answer) = await rig.CallAsync("start_vm", new { guest = 102 });

        Assert.Equal((HttpStatusCode.Conflict, "nothingToDo"), (status, answer.GetProperty("cause").GetString()));
        var row = Assert.Single(await rig.ListAsync("/api/audit/actions?tool=start_vm"));
        Assert.Equal("nothingToDo", row.GetProperty("result").GetString());
    }

    [Fact]
    public void No_surface_shows_nothing_to_do_as_a_failure()
    {
        const string text = "Nothing to do: db (102) is running.";
        var verdict = new Verdict(VerdictCode.DenyState, "db (102) is running.") { Cause = CauseCode.NothingToDo };
        var outcome = new ToolOutcome.Refused { AuditId = "a1", Verdict = verdict };
        var tool = ProductCatalogue.Instance.Find("start_vm")!;
        var turn = new Turn("test", "c1");

        var answer = ToolAnswer.FromOutcome(outcome, tool.Name, tool.Tier);
        var mcp = McpResults.Create(outcome, tool, turn, "https://jarvis.example");

        Assert.Equal((false, text), (answer.IsError, ToolResultFormatter.Format(answer, tool, turn).Text));
        Assert.Equal((false, text), (mcp.IsError, mcp.StructuredContent!.Value.GetProperty("text").GetString()));
        Assert.Equal((ScheduleRunStatus.NothingToDo, text), ScheduleRunRecorder.Summarize(tool.Name, outcome));
    }

    [Fact]
    public void A_messenger_says_that_a_run_without_changes_excluded_a_target()
    {
        var outcome = new ToolOutcome.Completed(new ToolOutput("null", true, 4, null), null, null)
        {
            AuditId = "a1",
            Verdict = new(VerdictCode.AllowLogged, "Approved."),
            Summary = new(RunResult.NothingToDo, "Nothing to do", [TargetResult.Excluded("db (102)", "It is locked.")]),
        };

        Assert.Equal(
            "Nothing to do: Update db (102). At least one target was excluded. See Activity in the dashboard.",
            OutcomeMessage.Describe("Update db (102)", outcome)
        );
    }

    private static bool HasSeveralTargets(MethodInfo method) =>
        method.GetCustomAttribute<TraitsAttribute>()?.Traits.HasFlag(ToolTraits.AffectsAllGuests) is true
        || method
            .GetParameters()
            .Any(parameter =>
                parameter.ParameterType == typeof(GuestSelector)
                || parameter.ParameterType == typeof(IReadOnlyList<GuestRef>)
            );
}
