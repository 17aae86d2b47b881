using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Clusters.Actions;

namespace Jarvis.Server.Operations;

/// <summary>The tool call that restores the previous values. It passes the safety gate like any other call.</summary>
public sealed record UndoCall(string Tool, JsonElement Args)
{
    internal static UndoCall Create(string tool, GuestHandle handle, JsonObject arguments)
    {
        arguments["guest"] = handle.Vmid;
        arguments["cluster"] = handle.Cluster.Key;
        return new(tool, JsonElement.Parse(arguments.ToJsonString()));
    }
}
