using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>The rules of a firewall or a security group, which are addressed by position.</summary>
internal static partial class FirewallRulesApi
{
    private static readonly string[] GroupRuleOptions = ["type", "action", "enable", "iface", "comment"];

    // Some of Proxmox's macros.
    private static readonly string[] Macros =
        "Ceph DHCPfwd DNS FTP HTTP HTTPS IMAPS LDAP MDNS MySQL NTP OpenVPN Ping PostgreSQL RDP Rsync SMB SMTP SNMP SSH VNC Web".Split(
            ' '
        );

    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var rules = GetRules(call);
        json.WriteObjectArray(Enumerable.Range(0, rules.Count), position =>
        {
            json.WriteNumber("pos"u8, position);
            Write(call, rules, position, json);
        });
    }

    public static void Read(ApiCall call, Utf8JsonWriter json)
    {
        var rules = GetRules(call);
        json.WriteStartObject();
        json.WriteString("pos"u8, call.Path["pos"]);
        Write(call, rules, GetPosition(call, rules), json);
        json.WriteEndObject();
    }

    /// <summary>Like Proxmox, this ignores <c>pos</c> and <c>digest</c>.</summary>
    public static void Add(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        GetRules(call).Insert(0, Apply(call, new() { ["enable"] = "0" }));
    }

    /// <summary>A move ignores the other parameters, and puts the rule before the one that was at <c>moveto</c>.</summary>
    public static void Update(ApiCall call, Utf8JsonWriter json)
    {
        var rules = call.Edit(GetRules(call));
        var position = GetPosition(call, rules);
        if (call.GetInt("moveto") is { } target && target != position)
        {
            rules.Insert(Math.Min(target, rules.Count), rules[position]);
            rules.RemoveAt(target < position ? position + 1 : position);
        }
        else
        {
            rules[position] = Apply(call, new(rules[position]));
        }
    }

    public static void Remove(ApiCall call, Utf8JsonWriter json)
    {
        var rules = call.Edit(GetRules(call));
        rules.RemoveAt(GetPosition(call, rules));
    }

    private static ConfigList GetRules(ApiCall call) =>
        call.Path.ContainsKey("group") ? FirewallApi.GetGroup(call).Items : call.GetFirewall().Rules;

    private static int GetPosition(ApiCall call, ConfigList rules)
    {
        var position = call.GetInt("pos")!.Value;
        return position < rules.Count ? position : throw PveException.Failed($"no rule at position {position}");
    }

    private static ConfigSection Apply(ApiCall call, ConfigSection rule)
    {
        call.ApplyTo(rule);
        foreach (var key in call.GetList("delete"))
        {
            if (key is "type" or "action")
            {
                throw PveException.InvalidParameter("delete", $"unable to delete required property '{key}'");
            }

            rule.Remove(
                call.Endpoint.FindParameter(key)?.Name
                    ?? throw PveException.InvalidParameter("delete", $"no such property ('{key}')")
            );
        }

        if (FindError(call, rule) is var (option, error))
        {
            throw PveException.InvalidParameter(option, error);
        }

        rule["enable"] = rule.Get("enable") == "0" ? "0" : "1";
        rule.Set("macro", FindMacro(rule));
        return rule["type"] == "group" ? new(rule.Where(o => GroupRuleOptions.Contains(o.Key))) : rule;
    }

    private static string? FindMacro(ConfigSection rule) =>
        Array.Find(Macros, macro => macro.Equals(rule.Get("macro"), StringComparison.OrdinalIgnoreCase));

    private static (string Option, string Message)? FindError(ApiCall call, ConfigSection rule)
    {
        foreach (var key in (string[])["source", "dest"])
        {
            if (rule.Get(key) is { } address && FirewallAddresses.FindError(call, address) is { } error)
            {
                return (key, error);
            }
        }

        var isGuest = call.Path.ContainsKey("vmid");
        var isInGroup = call.Path.ContainsKey("group");
        var port = Array.Find(["dport", "sport"], rule.ContainsKey);
        return rule.Get("type") switch
        {
            "group" when isInGroup => ("type", "invalid rule type 'group' for rule_env 'group'"),
            _ when isInGroup && rule.ContainsKey("iface") => ("type", "parameter -i not allowed for this rule type"),
            "forward" when isGuest => (
                "type",
                $"invalid rule type 'forward' for rule_env '{(call.Endpoint.Segments[2] == "lxc" ? "ct" : "vm")}'"
            ),
            not "group" when rule.Get("action") is not ("ACCEPT" or "DROP" or "REJECT") => (
                "action",
                $"unknown action '{rule.Get("action")}'"
            ),
            _ when isGuest && !GuestInterface().IsMatch(rule.Get("iface") ?? "net0") => (
                "iface",
                @"value does not match the regex pattern 'net\d+'"
            ),
            _ when rule.ContainsKey("macro") && FindMacro(rule) is null => (
                "macro",
                $"unknown macro '{rule["macro"]}'"
            ),
            _ when port is not null && !rule.ContainsKey("proto") => (
                "proto",
                $"missing property - '{port}' requires this property"
            ),
            _ => null,
        };
    }

    private static void Write(ApiCall call, ConfigList rules, int position, Utf8JsonWriter json)
    {
        var rule = new ConfigSection(rules[position]);
        var ipVersion = rule.Get("proto") switch
        {
            "icmp" => "4",
            "icmpv6" or "ipv6-icmp" => "6",
            _ => FirewallAddresses.GetIpVersion(call, rule.Get("source"))
                ?? FirewallAddresses.GetIpVersion(call, rule.Get("dest")),
        };
        rule.Set("ipversion", ipVersion);
        json.WriteOptions(rule, rules.Digest);

        // An alias or IP set can be removed while a rule uses it.
        if (FindError(call, rule) is var (option, error))
        {
            json.WritePropertyName("errors"u8);
            json.WriteSection(new() { [option] = error }, null);
        }
    }

    [GeneratedRegex(@"\Anet[0-9]+\z")]
    private static partial Regex GuestInterface();
}
