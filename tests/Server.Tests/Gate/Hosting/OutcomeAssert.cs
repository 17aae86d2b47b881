using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Assistant.Chat;
using Jarvis.Automation.Schedules;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;
using Jarvis.Server.Mcp;
using Jarvis.Server.Messaging;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>Renders a stored run as each surface does.</summary>
internal static class OutcomeAssert
{
    /// <summary>Asserts that a run has ended with a result other than done, and that every surface says so.</summary>
    public static async Task<RunSummary?> NoSurfaceClaimsSuccessAsync(
        IServiceProvider services,
        string auditId,
        RunResult expected
    )
    {
        var kernel = services.GetRequiredService<SafetyKernel>();
        var outcome = await kernel.Invoker.EndOfAsync(auditId, TestContext.Current.CancellationToken);
        Assert.True(outcome?.Result == expected, $"Expected {expected}: {outcome} {outcome?.Summary?.Describe()}");
        var action = services.GetRequiredService<ActionRecordReader>().Read(auditId)!;
        var tool = kernel.Invoker.Catalogue.Find(action.Tool)!;
        var turn = new Turn("test", "outcomes");
        var answer = ToolAnswer.FromOutcome(outcome!, tool.Name, tool.Tier);
        var line = new ChatToolLine(
            "c1",
            tool.Name,
            JsonElement.Parse("{}"),
            tool.Tier,
            answer.Status,
            null,
            false,
            null,
            auditId,
            null,
            null
        );
        var mcp = McpResults.Create(outcome!, tool, turn, "https://jarvis.example");
        var modelText = ToolResultFormatter.Format(answer, tool, turn).Text;
        var chatText = services.GetRequiredService<OutcomeDescriber>().Describe(line, answer, null).Text;

        Assert.NotEqual(ActivityStatus.Done, action.Status);
        // The past tense of "shut down" is also its infinitive.
        Assert.DoesNotMatch(
            $"(?<!tried to ){Regex.Escape(ActionPhrases.ToPast(action.Phrase))}",
            action.Describe(showKeyName: false)
        );
        Assert.Matches(
            @"\A(Partly done|Nothing to do|Failed|Ran|Result unknown)\b",
            OutcomeMessage.Describe("Title", outcome)
        );
        Assert.Matches(@"\A(Partly done|Nothing to do|Rolled back|Failed|Ran|Result unknown)\b", chatText);
        Assert.Matches("partly done|Nothing to do|failed|Not confirmed|unknown", modelText);
        Assert.NotEqual(ScheduleRunStatus.Succeeded, ScheduleRunRecorder.Summarize(tool.Name, outcome).Status);

        // A run that had nothing to do, or whose read-back failed, must not be repeated by a script.
        if (outcome is not ToolOutcome.Completed)
        {
            Assert.True(ToolCallResponse.From(outcome!).Outcome is CallOutcome.Failed or CallOutcome.Unknown);
            Assert.True(mcp.IsError);
            Assert.NotEqual("completed", mcp.StructuredContent!.Value.GetProperty("outcome").GetString());
            Assert.NotEqual(
                AuditActionResult.Succeeded,
                kernel.Audit.ReadActions().Single(row => row.Id == auditId).Result
            );
        }

        return outcome!.Summary;
    }
}
