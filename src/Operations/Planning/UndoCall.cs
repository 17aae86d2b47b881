using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Planning;

/// <summary>
/// The tool call that reverses a change. In a result's <c>Undo</c>, the gate stores its exact values, hides those that
/// cannot be shown, and adds the argument <c>undo_of</c>, by which it runs the call only once and over the same state.
/// </summary>
public sealed record UndoCall(string Tool, JsonElement Args)
{
    internal static UndoCall Create(string tool, GuestHandle handle, JsonObject? arguments = null)
    {
        arguments ??= [];
        arguments["guest"] = handle.Vmid;
        return Create(tool, handle.Cluster, arguments);
    }

    internal static UndoCall Create(string tool, LiveCluster cluster, JsonObject arguments)
    {
        arguments["cluster"] = cluster.Key;
        return new(tool, JsonElement.Parse(arguments.ToJsonString()));
    }

    /// <summary>Removes a new object of Proxmox's configuration. Null unless the caller is an administrator, who alone can approve that.</summary>
    internal static UndoCall? ForNewObject(LiveCluster cluster, string path, Caller caller) =>
        caller.Role is Role.Admin
            ? Create(SettingCall.Tool, cluster, new() { ["method"] = SettingObject.Delete, ["path"] = path })
            : null;

    /// <summary>Deletes a guest that was created, cloned or restored. Null if its name could not be read.</summary>
    internal static UndoCall? ForNewGuest(LiveCluster cluster, int vmid, GuestConfig? config)
    {
        if (config is null)
        {
            return null;
        }

        var name = config.Name is { Length: > 0 } ? config.Name : PlanText.FormatNumber(vmid);
        return Create("delete_guest", cluster, new() { ["guest"] = vmid, ["confirm_name"] = name });
    }
}
