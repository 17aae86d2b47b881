using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Task lists of a node and of the cluster, task status and task logs.</summary>
internal static class TasksApi
{
    private const int RecentPerNode = 25;
    private static readonly Privileges Audit = Privileges.From("Sys.Audit");

    public static void ClusterList(ApiCall call, Utf8JsonWriter json)
    {
        var finished = new Dictionary<string, int>(StringComparer.Ordinal);
        var tasks = new List<VirtualTask>();
        for (var i = call.Cluster.Tasks.All.Count - 1; i >= 0; i--)
        {
            var task = call.Cluster.Tasks.All[i];
            if (!IsVisible(call, task, task.Upid.Node))
            {
                continue;
            }

            if (task.Running)
            {
                tasks.Add(task);
                continue;
            }

            var count = finished.GetValueOrDefault(task.Upid.Node);
            if (count < RecentPerNode)
            {
                finished[task.Upid.Node] = count + 1;
                tasks.Add(task);
            }
        }

        json.WriteObjectArray(tasks.OrderByDescending(t => t.Started), task =>
        {
            WriteIdentity(json, task, withProcess: false);
            json.WriteString("saved"u8, task.Running ? "0" : "1");
            WriteResult(json, task);
        });
    }

    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode.Name;
        var source = call.GetOptional("source") ?? "archive";
        var types = call.GetOptional("typefilter");
        var user = call.GetOptional("userfilter");
        var statuses = call.GetList("statusfilter");
        var since = call.GetInt("since") ?? 0;
        var until = call.GetInt("until") ?? int.MaxValue;
        var matches = call
            .Cluster.Tasks.OnNode(node)
            .Reverse()
            .Where(t =>
                IsVisible(call, t, node)
                && (source == "all" || t.Running == (source == "active"))
                && (!call.GetFlag("errors") || (!t.Running && GetStatusCategory(t) is "error" or "unknown"))
                && (types is null || t.Upid.Type == types)
                && (user is null || t.Upid.User.Contains(user, StringComparison.Ordinal))
                && (call.GetOptional("vmid") is not { } id || t.Upid.Id == id)
                && (statuses.Length == 0 || (!t.Running && statuses.Contains(GetStatusCategory(t))))
                && t.Upid.StartTime >= since
                && t.Upid.StartTime <= until
            )
            .ToArray();
        call.Total = matches.Length;
        var limit = call.GetInt("limit") ?? 50;
        var page = matches.Skip(call.GetInt("start") ?? 0);
        json.WriteObjectArray(limit == 0 ? page : page.Take(limit), task =>
        {
            WriteIdentity(json, task);
            if (task.Running)
            {
                json.WriteString("status"u8, "RUNNING");
            }

            WriteResult(json, task);
        });
    }

    public static void Status(ApiCall call, Utf8JsonWriter json)
    {
        var task = Find(call, "Sys.Audit");
        json.WriteStartObject();
        WriteIdentity(json, task);
        json.WriteString("status"u8, task.Running ? "running" : "stopped");
        if (!task.Running)
        {
            json.WriteString("exitstatus"u8, task.ExitStatus);
        }

        json.WriteEndObject();
    }

    public static void Log(ApiCall call, Utf8JsonWriter json)
    {
        var log = Find(call, "Sys.Audit").Log;
        IReadOnlyList<string> lines = log.Count == 0 ? ["no content"] : log;
        var start = call.GetInt("start") ?? 0;
        var limit = call.GetInt("limit") ?? 50;
        call.Total = lines.Count;
        var page = lines.Select((text, i) => (Number: i + 1, Text: text)).Skip(start);
        json.WriteObjectArray(limit == 0 ? page : page.Take(limit), line =>
        {
            json.WriteNumber("n"u8, line.Number);
            json.WriteString("t"u8, line.Text);
        });
    }

    public static void Stop(ApiCall call, Utf8JsonWriter json) => call.Cluster.Tasks.Stop(Find(call, "Sys.Modify").Id);

    private static VirtualTask Find(ApiCall call, string privilege)
    {
        var text = call.Path["upid"];
        var upid = VirtualUpid.Parse(text)
            ?? throw PveException.InvalidParameter("upid", $"unable to parse worker upid '{text}'");
        if (upid.Node != call.Node)
        {
            throw PveException.InvalidParameter("upid", "no such task");
        }

        if (!IsOwnTask(call, upid))
        {
            call.Permissions.Require("/nodes/" + call.Node, privilege);
        }

        _ = call.LiveNode;
        return call.Cluster.Tasks.Find(text) ?? throw PveException.InvalidParameter("upid", "no such task");
    }

    private static bool IsVisible(ApiCall call, VirtualTask task, string node) =>
        IsOwnTask(call, task.Upid) || call.Permissions.HasAny("/nodes/" + node, Audit);

    private static bool IsOwnTask(ApiCall call, in VirtualUpid upid) =>
        upid.User == call.User || (!call.Permissions.Principal.IsToken && Principal.Parse(upid.User).User == call.User);

    private static string GetStatusCategory(VirtualTask task) =>
        task.ExitStatus switch
        {
            "OK" => "ok",
            { } text when text.StartsWith("WARNINGS", StringComparison.Ordinal) => "warning",
            "unexpected status" or null => "unknown",
            _ => "error",
        };

    private static void WriteIdentity(Utf8JsonWriter json, VirtualTask task, bool withProcess = true)
    {
        var upid = task.Upid;
        var owner = Principal.Parse(upid.User);
        json.WriteString("upid"u8, task.Id);
        json.WriteString("node"u8, upid.Node);
        if (withProcess)
        {
            json.WriteNumber("pid"u8, upid.Pid);
            json.WriteNumber("pstart"u8, upid.PStart);
        }

        json.WriteNumber("starttime"u8, upid.StartTime);
        json.WriteString("type"u8, upid.Type);
        json.WriteString("id"u8, upid.Id);
        json.WriteString("user"u8, owner.User);
        json.WriteOptionalString("tokenid"u8, owner.TokenId);
    }

    private static void WriteResult(Utf8JsonWriter json, VirtualTask task)
    {
        if (task.Ended is { } ended)
        {
            json.WriteNumber("endtime"u8, ended.ToUnixTimeSeconds());
            json.WriteString("status"u8, task.ExitStatus);
        }
    }
}
