using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Automation.Jobs;

/// <summary>The job that reverses another one, and the indexes of the steps that it reverses.</summary>
internal sealed record JobUndo(UndoCall? Call, IReadOnlySet<int> ReversedSteps);

/// <summary>Builds a job from the undo calls of another one's steps.</summary>
internal sealed class JobUndoPlanner(LiveClusters clusters)
{
    /// <param name="title">The title of the original job.</param>
    /// <param name="undoCalls">The undo call of each of its steps, or null.</param>
    public JobUndo Plan(string title, IReadOnlyList<JsonNode?> undoCalls)
    {
        List<JsonNode> steps = [];
        HashSet<int> reversed = [];
        foreach (var (index, call) in undoCalls.Index().Reverse())
        {
            if (call is null)
            {
                continue;
            }

            if (steps is [.., var last] && CancelsOut(last, call))
            {
                steps.RemoveAt(steps.Count - 1);
                reversed.Add(index);
                continue;
            }

            JsonNode[] calls =
                CreateShutdown(call) is { } shutdown && !steps.Exists(step => IsSameAction(step, shutdown))
                    ? [shutdown, call.DeepClone()]
                    : [call.DeepClone()];
            if (steps.Count + calls.Length > JobLimits.MaxSteps)
            {
                break;
            }

            steps.AddRange(calls);
            reversed.Add(index);
        }

        var arguments = new JsonObject
        {
            ["title"] = ShortText.Truncate($"Undo: {title}", JobTools.MaxTitleLength - 1),
            ["steps"] = new JsonArray([.. steps]),
        };
        return new(
            steps.Count == 0 ? null : new(JobTools.RunTool, JsonElement.Parse(arguments.ToJsonString())),
            reversed
        );
    }

    public static bool DeletesGuest(JsonNode? call) => (string?)call?["tool"] is "delete_guest";

    /// <summary>Whether the calls only turn a guest off and on again, or the reverse.</summary>
    private static bool CancelsOut(JsonNode first, JsonNode second) =>
        GetPowerChange(first) * GetPowerChange(second) < 0
        && JsonNode.DeepEquals(first["args"]!["guest"], second["args"]!["guest"])
        && JsonNode.DeepEquals(first["args"]!["cluster"], second["args"]!["cluster"]);

    private static int GetPowerChange(JsonNode call) => PowerChanges.Get((string?)call["tool"]);

    private static bool IsSameAction(JsonNode step, JsonNode other) =>
        JsonNode.DeepEquals(step["tool"], other["tool"])
        && JsonNode.DeepEquals(step["args"]!["guest"], other["args"]!["guest"]);

    /// <summary>Returns the shutdown that the deletion of a running guest needs first. Null for any other call.</summary>
    private JsonObject? CreateShutdown(JsonNode call)
    {
        if (!DeletesGuest(call))
        {
            return null;
        }

        var (cluster, vmid) = ((string)call["args"]!["cluster"]!, (int)call["args"]!["guest"]!);
        return clusters.Find(cluster)?.Current.Guest(vmid) is { Status: GuestStatus.Running } guest
            ? new()
            {
                ["tool"] = guest.Type is GuestType.Vm ? "shutdown_vm" : "shutdown_container",
                ["args"] = new JsonObject { ["guest"] = vmid, ["cluster"] = cluster },
            }
            : null;
    }
}
