using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>High availability: resources, manager status and migration requests.</summary>
internal static class SimulatedHaApi
{
    public static void Current(ApiCall call, Utf8JsonWriter json)
    {
        var cluster = call.Cluster;
        var quorate = cluster.Quorum.IsQuorateAt(call.LocalNode);
        json.WriteStartArray();
        json.WriteStartObject();
        json.WriteString("id"u8, "quorum");
        json.WriteString("type"u8, "quorum");
        json.WriteString("node"u8, call.LocalNode);
        json.WriteFlag("quorate"u8, quorate);
        json.WriteString("status"u8, quorate ? "OK" : $"No quorum on node '{call.LocalNode}'!");
        json.WriteEndObject();
        if (cluster.Ha.Resources.Count > 0)
        {
            WriteManagers(cluster, json);
        }

        foreach (var resource in cluster.Ha.Resources.Values)
        {
            WriteService(call, resource, json);
        }

        json.WriteEndArray();
    }

    public static void ManagerStatus(ApiCall call, Utf8JsonWriter json)
    {
        var cluster = call.Cluster;
        json.WriteStartObject();
        json.WriteStartObject("manager_status"u8);
        json.WriteString("master_node"u8, cluster.Ha.Master);
        json.WriteNumber("timestamp"u8, cluster.UnixTime);
        json.WriteStartObject("node_status"u8);
        foreach (var node in cluster.Nodes.Values)
        {
            json.WriteString(
                node.Name,
                node switch
                {
                    { IsInMaintenance: true } => "maintenance",
                    { IsMember: true } => "online",
                    _ => "unknown",
                }
            );
        }

        json.WriteEndObject();
        json.WriteStartObject("service_status"u8);
        foreach (var resource in cluster.Ha.Resources.Values)
        {
            json.WriteStartObject(resource.Sid);
            json.WriteString("node"u8, resource.Node);
            json.WriteString("state"u8, resource.State);
            json.WriteNumber("running"u8, resource.State == "started" ? 1 : 0);
            json.WriteEndObject();
        }

        json.WriteEndObject();
        json.WriteEndObject();
        json.WriteStartObject("quorum"u8);
        json.WriteString("node"u8, call.LocalNode);
        json.WriteString("quorate"u8, cluster.Quorum.IsQuorateAt(call.LocalNode) ? "1" : "0");
        json.WriteEndObject();
        json.WriteStartObject("lrm_status"u8);
        foreach (var node in cluster.Nodes.Values)
        {
            json.WriteStartObject(node.Name);
            json.WriteString("mode"u8, node.IsInMaintenance ? "maintenance" : "active");
            json.WriteString("state"u8, HasResources(cluster, node) ? "active" : "wait_for_agent_lock");
            json.WriteStartObject("results"u8);
            json.WriteEndObject();
            json.WriteNumber("timestamp"u8, (node.LostAt ?? cluster.Now).ToUnixTimeSeconds());
            json.WriteEndObject();
        }

        json.WriteEndObject();
        json.WriteEndObject();
    }

    public static void List(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(
            call.Cluster.Ha.Resources.Values.Where(r =>
                call.GetOptional("type") is not { } type || r.Sid.StartsWith(type, StringComparison.Ordinal)
            ),
            r => WriteConfig(call, r, json)
        );

    public static void Read(ApiCall call, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        WriteConfig(call, call.Cluster.Ha.Get(call.Path["sid"]), json);
        json.WriteEndObject();
    }

    public static void Add(ApiCall call, Utf8JsonWriter json) =>
        call.Cluster.Ha.Add(
            call.GetRequired("sid"),
            ReadState(call) ?? "started",
            ReadGroup(call),
            call.GetOptional("comment"),
            call.GetInt("max_restart") ?? 1,
            call.GetInt("max_relocate") ?? 1,
            call.GetFlag("failback", true)
        );

    public static void Update(ApiCall call, Utf8JsonWriter json) =>
        call.Cluster.Ha.Update(
            call.Path["sid"],
            ReadState(call),
            ReadGroup(call),
            call.GetOptional("comment"),
            call.GetInt("max_restart"),
            call.GetInt("max_relocate"),
            call.Arguments.ContainsKey("failback") ? call.GetFlag("failback") : null
        );

    public static void Remove(ApiCall call, Utf8JsonWriter json) =>
        call.Cluster.Ha.Remove(call.Path["sid"], call.GetFlag("purge", true));

    public static void Disarm(ApiCall call, Utf8JsonWriter json) =>
        call.Cluster.HaArm.Request(call.GetRequired("resource-mode"));

    public static void Arm(ApiCall call, Utf8JsonWriter json) => call.Cluster.HaArm.Request(null);

    public static void Migrate(ApiCall call, Utf8JsonWriter json)
    {
        var resource = call.Cluster.Ha.Get(call.Path["sid"]);
        var guest = call.Cluster.FindGuest(resource.VmId)
            ?? throw PveException.Failed($"no such resource '{resource.Sid}'");
        var target = call.GetRequired("node");
        call.Cluster.Migration.Migrate(
            guest,
            target,
            call.User,
            new MigrationOptions { Online = true, Restart = true }
        );
        json.WriteStartObject();
        json.WriteString("sid"u8, resource.Sid);
        json.WriteString("requested-node"u8, target);
        json.WriteEndObject();
    }

    private static string? ReadGroup(ApiCall call)
    {
        if (call.Arguments.ContainsKey("group"))
        {
            call.Cluster.HaPlacement.RequireGroupSupport("invalid parameter 'group'");
        }

        return call.GetOptional("group");
    }

    private static string? ReadState(ApiCall call) =>
        call.GetOptional("state") is "enabled" ? "started" : call.GetOptional("state");

    private static bool HasResources(VirtualCluster cluster, VirtualNode node) =>
        cluster.Ha.Resources.Values.Any(r => r.Node == node.Name);

    private static void WriteManagers(VirtualCluster cluster, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        json.WriteString("id"u8, "master");
        json.WriteString("type"u8, "master");
        json.WriteString("node"u8, cluster.Ha.Master);
        json.WriteString("status"u8, $"{cluster.Ha.Master} (active, {FormatTimestamp(cluster.Now)})");
        json.WriteNumber("timestamp"u8, cluster.UnixTime);
        json.WriteEndObject();
        if (cluster.Release.Major >= 9)
        {
            json.WriteStartObject();
            json.WriteString("id"u8, "fencing");
            json.WriteString("type"u8, "fencing");
            json.WriteString("node"u8, cluster.Ha.Master);
            json.WriteString("status"u8, cluster.HaArm.State);
            json.WriteString("armed-state"u8, cluster.HaArm.State);
            json.WriteOptionalString("resource_mode"u8, cluster.HaArm.ResourceMode);
            json.WriteEndObject();
        }

        foreach (var node in cluster.Nodes.Values)
        {
            var lastHeartbeat = node.LostAt ?? cluster.Now;
            var state = cluster.HaController.GetLrmState(node);
            json.WriteStartObject();
            json.WriteString("id"u8, "lrm:" + node.Name);
            json.WriteString("type"u8, "lrm");
            json.WriteString("node"u8, node.Name);
            json.WriteString("status"u8, $"{node.Name} ({state}, {FormatTimestamp(lastHeartbeat)})");
            json.WriteNumber("timestamp"u8, lastHeartbeat.ToUnixTimeSeconds());
            json.WriteEndObject();
        }
    }

    private static void WriteService(ApiCall call, VirtualHaResource resource, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        json.WriteString("id"u8, "service:" + resource.Sid);
        json.WriteString("type"u8, "service");
        json.WriteString("sid"u8, resource.Sid);
        json.WriteString("node"u8, resource.Node);

        // The manager drops an ignored resource from its state.
        var isIgnored = resource.RequestedState == "ignored";
        json.WriteString("state"u8, isIgnored ? "ignored" : resource.State);
        json.WriteOptionalString("crm_state"u8, isIgnored ? null : resource.State);
        json.WriteString("request_state"u8, resource.RequestedState);
        json.WriteString("status"u8, $"{resource.Sid} ({resource.Node}, {resource.State})");
        json.WriteNumber("max_restart"u8, resource.MaxRestart);
        json.WriteNumber("max_relocate"u8, resource.MaxRelocate);
        if (call.MajorVersion >= 9)
        {
            json.WriteFlag("failback"u8, resource.Failback);
        }

        json.WriteEndObject();
    }

    private static void WriteConfig(ApiCall call, VirtualHaResource resource, Utf8JsonWriter json)
    {
        json.WriteString("sid"u8, resource.Sid);
        json.WriteString("type"u8, resource.Sid[..2]);
        json.WriteString("state"u8, resource.RequestedState);
        json.WriteOptionalString("group"u8, resource.Group);
        json.WriteOptionalString("comment"u8, resource.Comment);
        json.WriteNumber("max_restart"u8, resource.MaxRestart);
        json.WriteNumber("max_relocate"u8, resource.MaxRelocate);
        if (call.MajorVersion >= 9)
        {
            json.WriteFlag("failback"u8, resource.Failback);
        }

        json.WriteString(
            "digest"u8,
            Noise.Key(resource.VmId, resource.RequestedState).ToString("x16", CultureInfo.InvariantCulture)
        );
    }

    private static string FormatTimestamp(DateTimeOffset at) =>
        at.UtcDateTime.ToString("ddd MMM d HH:mm:ss yyyy", CultureInfo.InvariantCulture);
}
