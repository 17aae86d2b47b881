using System.Text.Json;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>HA groups (before version 9) and HA rules (from version 9).</summary>
internal static class HaRulesApi
{
    public static void ListGroups(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.HaPlacement.RequireGroupSupport("cannot index groups");
        json.WriteObjectArray(call.Cluster.HaPlacement.Groups, group =>
        {
            json.WriteString("group"u8, group.Id);
            json.WriteString("type"u8, "group");
            json.WriteString("nodes"u8, group.Nodes);
            json.WriteFlag("restricted"u8, group.Restricted);
            json.WriteFlag("nofailback"u8, group.NoFailback);
        });
    }

    public static void AddGroup(ApiCall call, Utf8JsonWriter json) =>
        call.Cluster.HaPlacement.AddGroup(
            new(
                call.GetRequired("group"),
                call.GetRequired("nodes"),
                call.GetFlag("restricted"),
                call.GetFlag("nofailback")
            )
        );

    public static void RemoveGroup(ApiCall call, Utf8JsonWriter json) =>
        call.Cluster.HaPlacement.RemoveGroup(call.Path["group"]);

    public static void ListRules(ApiCall call, Utf8JsonWriter json)
    {
        var type = call.GetOptional("type");
        var resource = call.GetOptional("resource");
        var rules = call.Cluster.HaPlacement.Rules.Where(r =>
            (type is null || r.Type == type) && (resource is null || r.Resources.Contains(resource))
        );
        json.WriteObjectArray(rules, rule =>
        {
            json.WriteString("rule"u8, rule.Id);
            json.WriteString("type"u8, rule.Type);
            json.WriteString("resources"u8, string.Join(',', rule.Resources));
            json.WriteOptionalString("affinity"u8, rule.Affinity);
            if (rule.Nodes is not null)
            {
                json.WriteString("nodes"u8, rule.Nodes);
                json.WriteFlag("strict"u8, rule.Strict);
            }

            if (rule.Disabled)
            {
                json.WriteFlag("disable"u8, true);
            }
        });
    }

    public static void AddRule(ApiCall call, Utf8JsonWriter json)
    {
        var rule = new VirtualHaRule(call.GetRequired("rule"), call.GetList("resources"))
        {
            Disabled = call.GetFlag("disable"),
        };
        call.Cluster.HaPlacement.AddRule(
            call.GetRequired("type") == "node-affinity"
                ? rule with
                {
                    Nodes = call.GetRequired("nodes"),
                    Strict = call.GetFlag("strict"),
                    Affinity = call.GetOptional("affinity"),
                }
                : rule with
                {
                    Affinity = call.GetRequired("affinity"),
                }
        );
    }

    public static void RemoveRule(ApiCall call, Utf8JsonWriter json) =>
        call.Cluster.HaPlacement.RemoveRule(call.Path["rule"]);
}
