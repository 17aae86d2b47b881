using System.Globalization;
using System.Text.Json;

namespace Jarvis.Simulator.Api;

/// <summary>The Ceph calls used around a node reboot: OSD flags and the ok-to-stop check.</summary>
internal static class CephMaintenanceApi
{
    private static readonly string[] Flags =
    [
        "nobackfill",
        "nodeep-scrub",
        "nodown",
        "noin",
        "noout",
        "norebalance",
        "norecover",
        "noscrub",
        "notieragent",
        "noup",
        "pause",
    ];

    public static void ReadFlag(ApiCall call, Utf8JsonWriter json) =>
        json.WriteNumberValue(call.Cluster.Ceph.Flags.Contains(GetFlag(call)) ? 1 : 0);

    public static void UpdateFlag(ApiCall call, Utf8JsonWriter json)
    {
        var flag = GetFlag(call);
        if (call.GetFlag("value"))
        {
            call.Cluster.Ceph.Flags.Add(flag);
        }
        else
        {
            call.Cluster.Ceph.Flags.Remove(flag);
        }
    }

    /// <summary>The pool has size 3 and min_size 2, so an OSD may stop only while all others are healthy.</summary>
    public static void CheckSafety(ApiCall call, Utf8JsonWriter json)
    {
        CephApi.RequireInstalled(call);
        var nodes = call.Cluster.Nodes.Values.ToList();
        var id = call.GetRequired("id");
        var isMonitor = call.GetRequired("service") == "mon";
        var others = nodes.FindAll(n =>
            id != (isMonitor ? n.Name : (n.NodeId - 1).ToString(CultureInfo.InvariantCulture))
        );
        var safe = isMonitor
            ? others.Count(n => n.IsResponding) * 2 > nodes.Count
            : others.Count >= 2 && !others.Exists(call.Cluster.Ceph.IsDegradedOn);
        json.WriteStartObject();
        if (call.MajorVersion >= 9)
        {
            json.WriteBoolean("safe"u8, safe);
        }
        else
        {
            json.WriteFlag("safe"u8, safe);
        }

        if (!safe)
        {
            json.WriteString(
                "status"u8,
                isMonitor ? "not enough monitors would be available" : "128 PGs would become offline"
            );
        }
        else if (call.MajorVersion < 9)
        {
            json.WriteString("status"u8, "");
        }

        json.WriteEndObject();
    }

    private static string GetFlag(ApiCall call)
    {
        CephApi.RequireInstalled(call);
        var flag = call.Path["flag"];
        return Flags.Contains(flag)
            ? flag
            : throw PveException.InvalidParameter(
                "flag",
                $"value '{flag}' does not have a value in the enumeration '{string.Join(", ", Flags)}'"
            );
    }
}
