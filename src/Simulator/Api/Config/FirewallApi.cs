using System.Text.Json;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>The options, aliases, IP sets and security groups of a firewall.</summary>
internal static class FirewallApi
{
    /// <summary>Like Proxmox, this does not check that the guest exists.</summary>
    public static VirtualFirewall GetFirewall(this ApiCall call) =>
        call.Cluster.GetFirewall(call.Path.ContainsKey("node") ? GetOwner(call) : "");

    public static void ReadOptions(ApiCall call, Utf8JsonWriter json) =>
        json.WriteSection(call.GetFirewall().Options, GetOptionsList(call).Digest);

    public static void UpdateOptions(ApiCall call, Utf8JsonWriter json)
    {
        var options = call.Edit(GetOptionsList(call))[0];
        if (call.GetList("delete").FirstOrDefault(key => call.Endpoint.FindParameter(key) is null) is { } unknown)
        {
            throw PveException.InvalidParameter("delete", $"no such option '{unknown}'");
        }

        call.ApplyTo(options);
    }

    public static void ListAliases(ApiCall call, Utf8JsonWriter json) => WriteList(call.GetFirewall().Aliases, json);

    public static void ReadAlias(ApiCall call, Utf8JsonWriter json) => json.WriteSection(GetAlias(call), null);

    public static void AddAlias(ApiCall call, Utf8JsonWriter json) => SaveAlias(call, null);

    public static void UpdateAlias(ApiCall call, Utf8JsonWriter json) => SaveAlias(call, GetAlias(call));

    public static void RemoveAlias(ApiCall call, Utf8JsonWriter json)
    {
        var aliases = call.Edit(call.GetFirewall().Aliases);
        aliases.RemoveAll(alias => alias["name"].Equals(call.Path["name"], StringComparison.OrdinalIgnoreCase));
    }

    public static void ListIpSets(ApiCall call, Utf8JsonWriter json) => WriteList(call.GetFirewall().IpSets, json);

    public static void SaveIpSet(ApiCall call, Utf8JsonWriter json) =>
        SaveContainer(call, call.GetFirewall().IpSets, "name", "IPSet");

    public static void RemoveIpSet(ApiCall call, Utf8JsonWriter json) =>
        RemoveContainer(call, call.GetFirewall().IpSets, GetIpSet(call), $"IPSet '{call.Path["name"]}'");

    public static void ListGroups(ApiCall call, Utf8JsonWriter json) => WriteList(call.GetFirewall().Groups, json);

    public static void SaveGroup(ApiCall call, Utf8JsonWriter json)
    {
        SaveContainer(call, call.GetFirewall().Groups, "group", "Security group");
        var rules = call.Cluster.Firewalls.Values.SelectMany(firewall => firewall.Rules);
        foreach (var rule in rules.Where(r => r["type"] == "group" && r["action"] == call.GetOptional("rename")))
        {
            rule["action"] = call.GetRequired("group");
        }
    }

    public static void RemoveGroup(ApiCall call, Utf8JsonWriter json) =>
        RemoveContainer(call, call.GetFirewall().Groups, GetGroup(call), $"Security group '{call.Path["group"]}'");

    public static ConfigSection GetGroup(ApiCall call) =>
        call.GetFirewall().Groups.Find("group", call.Path["group"])
        ?? throw PveException.Failed($"no such security group '{call.Path["group"]}'");

    public static void ListEntries(ApiCall call, Utf8JsonWriter json) => WriteList(GetIpSet(call).Items, json);

    public static void ReadEntry(ApiCall call, Utf8JsonWriter json) =>
        json.WriteSection(GetEntry(call), GetIpSet(call).Items.Digest);

    public static void AddEntry(ApiCall call, Utf8JsonWriter json)
    {
        var entries = call.Edit(GetIpSet(call).Items);
        var cidr = call.GetRequired("cidr");
        if (!FirewallAddresses.IsAlias(cidr))
        {
            cidr = FirewallAddresses.ToNetwork(cidr);
        }
        else if (FirewallAddresses.FindAlias(call, cidr) is null)
        {
            throw PveException.Failed($"no such alias '{cidr.Split('/')[^1]}'");
        }

        if (entries.Find("cidr", cidr) is not null)
        {
            throw PveException.InvalidParameter("cidr", $"address '{cidr}' already exists");
        }

        if (cidr.EndsWith("/0", StringComparison.Ordinal))
        {
            throw PveException.InvalidParameter("cidr", "a zero prefix is not allowed in ipset entries");
        }

        entries.Add(SetEntryOptions(call, new() { ["cidr"] = cidr }));
        entries.SortBy("cidr");
    }

    public static void UpdateEntry(ApiCall call, Utf8JsonWriter json)
    {
        call.Edit(GetIpSet(call).Items);
        SetEntryOptions(call, GetEntry(call));
    }

    public static void RemoveEntry(ApiCall call, Utf8JsonWriter json) =>
        call.Edit(GetIpSet(call).Items).RemoveAll(entry => entry["cidr"] == call.Path["cidr"]);

    private static string GetOwner(ApiCall call) =>
        call.Path.TryGetValue("vmid", out var vmid) ? "vms/" + vmid : "nodes/" + call.LiveNode.Name;

    private static ConfigList GetOptionsList(ApiCall call) => [call.GetFirewall().Options];

    private static void WriteList(ConfigList list, Utf8JsonWriter json) => json.WriteSections(list, list.Digest);

    private static ConfigSection GetAlias(ApiCall call) =>
        call.GetFirewall().Aliases.Find("name", call.Path["name"], ignoreCase: true)
        ?? throw PveException.InvalidParameter("name", "no such alias");

    private static ConfigSection GetIpSet(ApiCall call) =>
        call.GetFirewall().IpSets.Find("name", call.Path["name"])
        ?? throw PveException.Failed($"no such IPSet '{call.Path["name"]}'");

    private static ConfigSection GetEntry(ApiCall call) =>
        GetIpSet(call).Items.Find("cidr", call.Path["cidr"])
        ?? throw PveException.InvalidParameter("cidr", "no such IP/Network");

    /// <summary>An update replaces the whole entry.</summary>
    private static ConfigSection SetEntryOptions(ApiCall call, ConfigSection entry)
    {
        entry.Set("nomatch", call.GetFlag("nomatch") ? "1" : null);
        entry.Set("comment", call.GetOptional("comment")?.Trim());
        return entry;
    }

    /// <summary>An update replaces the whole alias.</summary>
    private static void SaveAlias(ApiCall call, ConfigSection? current)
    {
        var aliases = call.Edit(call.GetFirewall().Aliases);
        var name = call.GetOptional("rename") ?? call.GetRequired("name");
        if (aliases.Find("name", name, ignoreCase: true) is { } other && other != current)
        {
            throw PveException.InvalidParameter("name", $"alias '{name}' already exists");
        }

        var alias = call.ApplyTo([]);
        alias["name"] = name;
        alias["cidr"] = FirewallAddresses.TrimHostPrefix(alias["cidr"]);
        alias.Set("ipversion", FirewallAddresses.GetIpVersion(call, alias["cidr"]));
        aliases.RemoveAll(existing => existing == current);
        aliases.Add(alias);
        aliases.SortBy("name");
    }

    /// <summary>Creates an IP set or a group, or updates the one that <c>rename</c> names. Names become lowercase.</summary>
    private static void SaveContainer(ApiCall call, ConfigList list, string key, string label)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        var name = call.GetRequired(key).ToLowerInvariant();
        ConfigSection? current = null;
        if (call.GetOptional("rename") is { } oldName)
        {
            current = call.Edit(list).Find(key, oldName)
                ?? throw PveException.InvalidParameter(key, $"{label} '{oldName}' does not exist");
        }

        if (list.Find(key, name) is { } other && other != current)
        {
            throw PveException.InvalidParameter(key, $"{label} '{name}' already exists");
        }

        var section = call.ApplyTo(current ?? []);
        section[key] = name;
        list.Remove(section);
        list.Add(section);
        list.SortBy(key);
    }

    private static void RemoveContainer(ApiCall call, ConfigList list, ConfigSection section, string label)
    {
        if (section.Items.Count > 0 && !call.GetFlag("force"))
        {
            throw PveException.Failed($"{label} is not empty");
        }

        call.Edit(list).Remove(section);
    }
}
