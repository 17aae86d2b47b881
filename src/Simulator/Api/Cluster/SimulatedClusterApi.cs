using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Hosting;

namespace Jarvis.Simulator.Api;

/// <summary>/version, /cluster/status and other cluster-wide endpoints.</summary>
internal static class SimulatedClusterApi
{
    public static void Version(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.Cluster.Nodes[call.Node];
        json.WriteStartObject();
        json.WriteString("version"u8, node.PveVersion);
        json.WriteString("release"u8, GetRelease(node.PveVersion));
        json.WriteString("repoid"u8, node.RepoId);
        json.WriteEndObject();
    }

    public static void Status(ApiCall call, Utf8JsonWriter json)
    {
        var cluster = call.Cluster;
        json.WriteStartArray();
        if (cluster.Nodes.Count > 1)
        {
            json.WriteStartObject();
            json.WriteString("id"u8, "cluster");
            json.WriteString("type"u8, "cluster");
            json.WriteString("name"u8, cluster.Name);
            json.WriteNumber("version"u8, cluster.Nodes.Count);
            json.WriteNumber("nodes"u8, cluster.Nodes.Count);
            json.WriteFlag("quorate"u8, cluster.Quorum.IsQuorateAt(call.LocalNode));
            json.WriteEndObject();
        }

        foreach (var node in cluster.Nodes.Values)
        {
            json.WriteStartObject();
            json.WriteString("id"u8, "node/" + node.Name);
            json.WriteString("type"u8, "node");
            json.WriteString("name"u8, node.Name);
            json.WriteNumber("nodeid"u8, cluster.Nodes.Count > 1 ? node.NodeId : 0);
            json.WriteString("ip"u8, call.Context.Addresses[node.Name].Address.ToString());
            json.WriteFlag("local"u8, node.Name == call.LocalNode);
            json.WriteFlag("online"u8, cluster.Quorum.CanSee(call.LocalNode, node.Name));
            json.WriteString("level"u8, "");
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    public static string GetRelease(string version) => PveRelease.Parse(version).ToString();

    public static void NextId(ApiCall call, Utf8JsonWriter json)
    {
        if (call.GetInt("vmid") is not { } vmid)
        {
            json.WriteStringValue(call.Cluster.NextId().ToString(CultureInfo.InvariantCulture));
            return;
        }

        if (call.Cluster.FindGuest(vmid) is { } guest)
        {
            throw PveException.InvalidParameter("vmid", $"{guest.TypeLabel} {vmid} already exists");
        }

        if (call.Cluster.IdPolicy.FindError(vmid) is { } error)
        {
            throw PveException.InvalidParameter("vmid", error);
        }

        json.WriteStringValue(vmid.ToString(CultureInfo.InvariantCulture));
    }

    public static void Log(ApiCall call, Utf8JsonWriter json)
    {
        var all = call.Permissions.HasAny("/", Privileges.From("Sys.Syslog"));
        var rows = call
            .Cluster.Tasks.All.Where(t => all || t.Upid.User == call.User)
            .SelectMany(t =>
                t.Ended is { } ended
                    ? new[]
                    {
                        (At: t.Started, Task: t, Text: "starting task "),
                        (At: ended, Task: t, Text: "end task "),
                    }
                    : [(At: t.Started, Task: t, Text: "starting task ")]
            )
            .Select(r => new ClusterLogEntry(
                r.At,
                (uint)Noise.Key(r.Task.Upid.Pid, r.Text + r.Task.Id),
                r.Task.Upid.Pid,
                r.Task.Upid.Node,
                r.Task.Upid.User,
                r.Text + r.Task.Id
            ))
            .Concat(call.Context.ClusterLog.Entries.Where(entry => all || entry.User == call.User))
            .OrderByDescending(r => r.At)
            .Take(call.GetInt("max") ?? 50);
        json.WriteObjectArray(rows, row =>
        {
            json.WriteString("uid"u8, row.Uid.ToString(CultureInfo.InvariantCulture));
            json.WriteString("id"u8, $"{row.Uid}:{row.Node}");
            json.WriteNumber("time"u8, row.At.ToUnixTimeSeconds());
            json.WriteNumber("pri"u8, 6);
            json.WriteString("tag"u8, "pvedaemon");
            json.WriteNumber("pid"u8, row.Pid);
            json.WriteString("node"u8, row.Node);
            json.WriteString("user"u8, row.User);
            json.WriteString("msg"u8, row.Message);
        });
    }

    public static void Options(ApiCall call, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        foreach (var (key, value) in call.Cluster.Options)
        {
            if (value.Contains('=', StringComparison.Ordinal))
            {
                json.WriteStartObject(key);
                foreach (var pair in value.Split(',').Select(p => p.Split('=', 2)).Where(p => p.Length == 2))
                {
                    json.WriteString(pair[0], pair[1]);
                }

                json.WriteEndObject();
            }
            else
            {
                json.WriteString(key, value);
            }
        }

        json.WriteEndObject();
    }

    public static void UpdateOptions(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        foreach (var key in call.GetList("delete"))
        {
            call.Cluster.Options.Remove(key);
        }

        foreach (var (key, values) in call.Arguments.Where(a => a.Key != "delete"))
        {
            call.Cluster.Options[key] = values[0];
        }
    }

    public static void Join(ApiCall call, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        json.WriteString(
            "config_digest"u8,
            Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(call.Cluster.Name)))[..40]
        );
        json.WriteString("preferred_node"u8, call.GetOptional("node") ?? call.LocalNode);
        json.WritePropertyName("nodelist"u8);
        json.WriteObjectArray(call.Cluster.Nodes.Values, node =>
        {
            WriteMember(call, node, json);
            json.WriteString("pve_addr"u8, call.Context.Addresses[node.Name].Address.ToString());
            json.WriteString("pve_fp"u8, NodeCertificates.Fingerprint(call.Context.Certificates.Leaf(node.Name)));
        });
        json.WritePropertyName("totem"u8);
        Totem(call, json);
        json.WriteEndObject();
    }

    public static void Totem(ApiCall call, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        json.WriteString("cluster_name"u8, call.Cluster.Name);
        json.WriteString("config_version"u8, call.Cluster.Nodes.Count.ToString(CultureInfo.InvariantCulture));
        json.WriteString("version"u8, "2");
        json.WriteString("ip_version"u8, "ipv4-6");
        json.WriteString("link_mode"u8, "passive");
        json.WriteString("secauth"u8, "on");
        json.WriteStartObject("interface"u8);
        json.WriteStartObject("0"u8);
        json.WriteString("linknumber"u8, "0");
        json.WriteEndObject();
        json.WriteEndObject();
        json.WriteEndObject();
    }

    public static void ConfigNodes(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(call.Cluster.Nodes.Values, node =>
        {
            json.WriteString("node"u8, node.Name);
            WriteMember(call, node, json);
        });

    public static void EmptyList(ApiCall call, Utf8JsonWriter json)
    {
        json.WriteStartArray();
        json.WriteEndArray();
    }

    private static void WriteMember(ApiCall call, VirtualNode node, Utf8JsonWriter json)
    {
        json.WriteString("name"u8, node.Name);
        json.WriteString("nodeid"u8, node.NodeId.ToString(CultureInfo.InvariantCulture));
        json.WriteString("ring0_addr"u8, call.Context.Addresses[node.Name].Address.ToString());
        json.WriteString("quorum_votes"u8, "1");
    }
}
