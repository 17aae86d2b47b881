using System.Text.Json;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Ceph status. Ceph counts as installed only if a storage uses it or a Ceph fault is active.</summary>
internal static class CephApi
{
    public static void Status(ApiCall call, Utf8JsonWriter json)
    {
        RequireInstalled(call);
        var (health, check) = call.Cluster.Faults.CephHealth;
        var nodes = call.Cluster.Nodes.Values.Where(n => n.IsResponding).Select(n => n.Name).ToArray();
        json.WriteStartObject();
        json.WriteString("fsid"u8, "5d1f8e0a-7e0b-4f3e-9a53-1f0c9ad0c001");
        json.WriteStartObject("health"u8);
        json.WriteString("status"u8, health);
        json.WriteStartObject("checks"u8);
        if (check is not null)
        {
            json.WriteStartObject(check);
            json.WriteString("severity"u8, health);
            json.WriteStartObject("summary"u8);
            json.WriteString("message"u8, check == "OSD_NEARFULL" ? "1 nearfull osd(s)" : check);
            json.WriteNumber("count"u8, 1);
            json.WriteEndObject();
            json.WriteBoolean("muted"u8, false);
            json.WriteEndObject();
        }

        json.WriteEndObject();
        json.WriteEndObject();
        json.WriteStringArray("quorum_names"u8, nodes);
        json.WriteStartObject("monmap"u8);
        json.WriteNumber("num_mons"u8, call.Cluster.Nodes.Count);
        json.WriteEndObject();
        json.WriteStartObject("osdmap"u8);
        json.WriteNumber("num_osds"u8, call.Cluster.Nodes.Count);
        json.WriteNumber("num_up_osds"u8, nodes.Length);
        json.WriteNumber("num_in_osds"u8, nodes.Length);
        json.WriteEndObject();
        json.WriteStartObject("pgmap"u8);
        json.WriteNumber("num_pgs"u8, 128);
        json.WritePropertyName("pgs_by_state"u8);
        json.WriteObjectArray([call.Cluster.Nodes.Values.Any(call.Cluster.Ceph.IsDegradedOn)], degraded =>
        {
            json.WriteString("state_name"u8, degraded ? "active+undersized+degraded" : "active+clean");
            json.WriteNumber("count"u8, 128);
        });
        json.WriteNumber("bytes_used"u8, 400 * ByteSizes.GiB);
        json.WriteNumber("bytes_avail"u8, 1200 * ByteSizes.GiB);
        json.WriteNumber("bytes_total"u8, 1600 * ByteSizes.GiB);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    public static void Osds(ApiCall call, Utf8JsonWriter json)
    {
        RequireInstalled(call);
        json.WriteStartObject();
        json.WriteString("flags"u8, string.Join(',', call.Cluster.Ceph.Flags.Append("sortbitwise,recovery_deletes")));
        json.WriteStartObject("root"u8);
        json.WriteNumber("leaf"u8, 0);
        json.WritePropertyName("children"u8);
        json.WriteObjectArray(call.Cluster.Nodes.Values, node =>
        {
            json.WriteString("id"u8, (-node.NodeId - 1).ToString(null, null));
            json.WriteString("name"u8, node.Name);
            json.WriteString("type"u8, "host");
            json.WritePropertyName("children"u8);
            json.WriteObjectArray([node], host =>
            {
                json.WriteString("id"u8, (host.NodeId - 1).ToString(null, null));
                json.WriteString("name"u8, $"osd.{host.NodeId - 1}");
                json.WriteString("type"u8, "osd");
                json.WriteString("status"u8, host.IsResponding ? "up" : "down");
                json.WriteString("host"u8, host.Name);
                json.WriteFlag("in"u8, host.IsResponding || call.Cluster.Ceph.Flags.Contains("noout"));
                json.WriteNumber("percent_used"u8, 25.4);
            });
        });
        json.WriteEndObject();
        json.WriteEndObject();
    }

    public static void Pools(ApiCall call, Utf8JsonWriter json)
    {
        RequireInstalled(call);
        json.WriteObjectArray(["vm-pool"], name =>
        {
            json.WriteNumber("pool"u8, 1);
            json.WriteString("pool_name"u8, name);
            json.WriteString("type"u8, "replicated");
            json.WriteNumber("size"u8, 3);
            json.WriteNumber("min_size"u8, 2);
            json.WriteNumber("pg_num"u8, 128);
            json.WriteNull("pg_num_min"u8);
            json.WriteNumber("crush_rule"u8, 0);
            json.WriteString("crush_rule_name"u8, "replicated_rule");
            json.WriteNumber("bytes_used"u8, 400 * ByteSizes.GiB);
            json.WriteNumber("percent_used"u8, .25);
        });
    }

    public static void Monitors(ApiCall call, Utf8JsonWriter json)
    {
        RequireInstalled(call);
        json.WriteObjectArray(call.Cluster.Nodes.Values, node =>
        {
            json.WriteString("name"u8, node.Name);
            json.WriteString("host"u8, node.Name);
            json.WriteString("addr"u8, node.Ip + ":6789/0");
            json.WriteNumber("rank"u8, node.NodeId - 1);
            json.WriteFlag("quorum"u8, node.IsResponding);
            json.WriteString("state"u8, node.IsResponding ? "running" : "unknown");
        });
    }

    internal static void RequireInstalled(ApiCall call)
    {
        // The node that handles the request reports its own installation, even for paths under /cluster.
        if (call.Cluster.Faults.OfKind("ceph-absent").Any(f => f.Target == call.Node))
        {
            throw PveException.Failed("binary not installed: /usr/bin/ceph-mon");
        }

        if (
            !call.Cluster.Faults.IsActive("ceph")
            && !call.Cluster.Faults.IsActive("ceph-warn")
            && !call.Cluster.Storages.Values.Any(s => s.Type is "rbd" or "cephfs")
        )
        {
            throw PveException.Failed("binary not installed: /usr/bin/ceph-mon");
        }
    }
}
