using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>A node's interfaces; changes are staged until they are applied.</summary>
internal static class NetworkApi
{
    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        var type = call.GetOptional("type");
        var staged = call.Context.StagedInterfaces(node.Name);
        // SDN networks are listed only when the type filter asks for them.
        var vnets = type is "any_bridge" or "include_sdn" or "vnet" ? call.Cluster.Vnets : [];
        json.WriteObjectArray(
            node.Interfaces.Concat(staged)
                .Where(i =>
                    type is null or "include_sdn"
                    || i.Type == type
                    || (type is "any_bridge" or "any_local_bridge" && i.Type == "bridge")
                )
                .Concat(vnets.Select(name => new VirtualInterface(name, "vnet"))),
            item =>
            {
                json.WriteString("iface"u8, item.Name);
                Write(item, json, !staged.Contains(item));
            }
        );
        if (staged.Count > 0)
        {
            call.Changes =
                "--- /etc/network/interfaces\n+++ /etc/network/interfaces.new\n"
                + string.Concat(staged.Select(i => $"+iface {i.Name} inet {i.Method}\n"));
        }
    }

    public static void Read(ApiCall call, Utf8JsonWriter json)
    {
        var name = call.Path["iface"];
        var item = call.LiveNode.Interfaces.Find(i => i.Name == name)
            ?? throw PveException.InvalidParameter("iface", "interface does not exist");
        json.WriteStartObject();
        Write(item, json, true);
        json.WriteEndObject();
    }

    public static void Add(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        var name = call.GetRequired("iface");
        var staged = call.Context.StagedInterfaces(node.Name);
        if (name.Length is 0 or > 15 || node.Interfaces.Concat(staged).Any(i => i.Name == name))
        {
            throw PveException.InvalidParameter("iface", "interface already exists");
        }

        staged.Add(
            new VirtualInterface(name, call.GetRequired("type"))
            {
                Active = false,
                Autostart = call.GetFlag("autostart"),
                Method =
                    call.Arguments.ContainsKey("cidr") || call.Arguments.ContainsKey("address") ? "static" : "manual",
                Cidr = call.GetOptional("cidr"),
                Gateway = call.GetOptional("gateway"),
                BridgePorts = call.GetOptional("bridge_ports"),
                Comments = call.GetOptional("comments"),
                Priority = node.Interfaces.Count + 3,
            }
        );
    }

    public static void Apply(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        var staged = call.Context.StagedInterfaces(node.Name);
        var ready = staged.ToArray();
        staged.Clear();
        json.WriteStringValue(
            call.Cluster.Tasks.Launch(node, "srvreload", "networking", call.User, run =>
                run.After(TimeSpan.FromSeconds(1), () =>
                {
                    node.Interfaces.AddRange(ready.Select(i => i with { Active = true }));
                    run.Complete();
                })
            )
        );
    }

    public static void Revert(ApiCall call, Utf8JsonWriter json) =>
        call.Context.StagedInterfaces(call.LiveNode.Name).Clear();

    private static void Write(VirtualInterface item, Utf8JsonWriter json, bool exists)
    {
        json.WriteString("type"u8, item.Type == "loopback" ? "unknown" : item.Type);
        json.WriteString("method"u8, item.Method);
        json.WriteString("method6"u8, item.Method == "loopback" ? "loopback" : "manual");
        json.WriteFlag("autostart"u8, item.Autostart);
        json.WriteNumber("priority"u8, item.Priority);
        json.WriteStringArray("families"u8, ["inet"]);
        if (exists)
        {
            json.WriteNumber("exists"u8, 1);
        }

        if (item.Active)
        {
            json.WriteNumber("active"u8, 1);
        }

        if (item.Cidr is { } cidr)
        {
            var parts = cidr.Split('/');
            json.WriteString("cidr"u8, cidr);
            json.WriteString("address"u8, parts[0]);
            json.WriteString("netmask"u8, parts.Length > 1 ? parts[1] : "32");
        }

        json.WriteOptionalString("gateway"u8, item.Gateway);
        json.WriteOptionalString("comments"u8, item.Comments);
        if (item.Type == "vnet")
        {
            json.WriteNumber("vlanaware"u8, 1);
        }

        if (item.Type == "bridge")
        {
            json.WriteString("bridge_ports"u8, item.BridgePorts ?? "");
            json.WriteString("bridge_stp"u8, "off");
            json.WriteString("bridge_fd"u8, 0.ToString(CultureInfo.InvariantCulture));
        }
    }
}
