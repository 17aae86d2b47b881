using Jarvis.Simulator.Api;

namespace Jarvis.Simulator.Faults;

/// <summary>The <c>writes-ignored</c> fault: a write reports success and changes nothing.</summary>
internal static class IgnoredWrites
{
    /// <summary>Returns null if the call is not affected.</summary>
    public static PveResponse? TryAnswer(ApiCall call)
    {
        var segments = call.Endpoint.Segments;
        if (
            call.Endpoint.Method == "GET"
            || segments[0] is not ("nodes" or "cluster" or "storage" or "pools")
            || !call.Cluster.Faults.OfKind("writes-ignored").Any(f => f.Target == "*" || f.Target == call.Node)
        )
        {
            return null;
        }

        if (
            segments is ["storage" or "pools", ..] or ["cluster", "mapping" or "backup" or "replication", ..]
            || segments.Contains("firewall")
        )
        {
            return PveResponse.Data(json => json.WriteNullValue());
        }

        var verb = segments.Last(segment => !segment.StartsWith('{'));
        var upid = call.Path.ContainsKey("vmid")
            ? call.Cluster.Tasks.LaunchForGuest(call.Guest, verb, call.User, task => task.Complete())
            : call.Cluster.Tasks.Launch(call.LiveNode, verb, "", call.User, task => task.Complete());
        return PveResponse.Data(json => json.WriteStringValue(upid));
    }
}
