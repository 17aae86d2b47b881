using System.Text.Json.Nodes;
using Jarvis.Automation.Jobs;

namespace Jarvis.Automation.Schedules;

/// <summary>Edits the arguments that a schedule stores as JSON.</summary>
internal static class StoredArguments
{
    /// <summary>Edits the arguments of a call, or those of each step of a job. Returns null if no edit changed any.</summary>
    public static string? Edit(string tool, string arguments, Func<string, JsonObject, bool> edit)
    {
        var root = JsonNode.Parse(arguments)!.AsObject();
        var isChanged = edit(tool, root);
        if (tool is JobTools.RunTool)
        {
            foreach (var step in root["steps"]!.AsArray())
            {
                isChanged |= step!["args"] is JsonObject stepArguments && edit($"{step["tool"]}", stepArguments);
            }
        }

        return isChanged ? root.ToJsonString() : null;
    }
}
