using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Decides which tools and arguments a step of a custom runbook can use.</summary>
internal static class RunbookTools
{
    /// <summary>The incident decides the cluster, and a runbook is stored as plain text.</summary>
    public static IReadOnlyList<string> ReservedArguments { get; } = ["cluster", "password"];

    /// <summary>
    /// Allows the tools that change a cluster, and those that reach out to people and devices. Tools that act for a user,
    /// need a browser or a schedule, or call another tool later are excluded.
    /// </summary>
    public static bool IsAllowed(Tool tool) =>
        tool is { Tier: > Tier.Green and < Tier.Black, MinRole: <= Role.Operator, UserOnly: false }
        && !ToolFacts.Get(tool.Name).Has(ToolTraits.NotInRunbooks)
        && (HasParameter(tool, "cluster") || ToolFacts.Get(tool.Name).IsOfferedTo(Audiences.Runbook))
        && !HasParameter(tool, "tool")
        && !HasParameter(tool, "upload");

    public static bool HasParameter(Tool tool, string name) =>
        tool.Schema.GetProperty("properties").TryGetProperty(name, out _);

    /// <summary>Returns the tool's schema without the reserved arguments.</summary>
    public static JsonObject GetArgumentSchema(Tool tool)
    {
        var schema = JsonNode.Parse(tool.Schema.GetRawText())!.AsObject();
        foreach (var name in ReservedArguments)
        {
            schema["properties"]!.AsObject().Remove(name);
        }

        schema["required"]!.AsArray().RemoveAll(name => ReservedArguments.Contains((string)name!));
        return schema;
    }
}
