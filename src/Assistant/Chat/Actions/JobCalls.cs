using System.Text.Json;
using Jarvis.Automation.Jobs;
using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Assistant.Chat;

/// <summary>Reads the steps in the arguments of a job. The gate may have refused them, so they can have any form.</summary>
internal static class JobCalls
{
    /// <summary>Returns the steps of a job. Any other call, and a job without readable steps, is its own only step.</summary>
    public static List<(string Tool, JsonElement Args)> ListSteps(string tool, JsonElement args)
    {
        var steps = (tool is JobTools.RunTool ? args.ReadRows("steps") : [])
            .Where(step => step.ReadString("tool") is not null)
            .Select(step => (step.ReadString("tool")!, step.ReadElement("args") ?? JsonElement.Parse("{}")))
            .ToList();
        return steps.Count > 0 ? steps : [(tool, args)];
    }

    /// <summary>Returns the steps of a call, each with the status of the whole call.</summary>
    public static IEnumerable<ChatToolLine> ListSteps(ChatToolLine call) =>
        ListSteps(call.Name, call.Args).Select(step => call with { Name = step.Tool, Args = step.Args });
}
