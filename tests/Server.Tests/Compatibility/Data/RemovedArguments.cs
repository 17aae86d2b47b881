using System.Text.Json.Nodes;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>Takes the arguments that the rule for restore points has replaced out of a release's responses.</summary>
internal static class RemovedArguments
{
    private static readonly string[] Names =
    [
        "apt_only",
        "delete_snapshot",
        "delete_snapshots",
        "replace_snapshots",
        "scheduled_comparison",
        "scheduled_rollback",
    ];

    /// <summary>Audit rows and approvals keep their arguments, as text.</summary>
    public static void Apply(JsonNode? node, string? parent = null)
    {
        if (node is JsonArray items)
        {
            foreach (var item in items)
            {
                Apply(item, parent);
            }
        }
        else if (node is JsonObject fields)
        {
            foreach (var (name, value) in fields.ToList())
            {
                if ((parent is "args" && Names.Contains(name)) || (parent, name) is ("choices", "deleteSnapshots"))
                {
                    fields.Remove(name);
                }

                Apply(value, name);
            }
        }
    }
}
