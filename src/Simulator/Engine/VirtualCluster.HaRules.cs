using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>An HA group, as used before version 9. <c>Nodes</c> is a list such as <c>pve1:2,pve2</c>.</summary>
internal sealed record HaGroup(string Id, string Nodes, bool Restricted = false, bool NoFailback = false);

/// <summary>An HA rule: node affinity if it has <c>Nodes</c>, otherwise resource affinity.</summary>
internal sealed record HaRule(string Id, IReadOnlyList<string> Resources)
{
    public string? Nodes { get; init; }
    public bool Strict { get; init; }

    /// <summary>positive or negative.</summary>
    public string? Affinity { get; init; }
    public bool Disabled { get; init; }
    public string Type => Nodes is null ? "resource-affinity" : "node-affinity";
}

// Where the HA manager places its resources.
internal sealed partial class VirtualCluster
{
    private readonly SortedDictionary<string, HaGroup> haGroups = new(StringComparer.Ordinal);
    private readonly List<HaRule> haRules = [];

    public IReadOnlyCollection<HaGroup> HaGroups => haGroups.Values;

    public IReadOnlyList<HaRule> HaRules => haRules;

    /// <summary>The simulated version 9 has always finished its migration from groups to rules.</summary>
    public void RequireHaGroups(string failure)
    {
        if (Release.Major >= 9)
        {
            throw PveException.Failed($"{failure}: ha groups have been migrated to rules");
        }
    }

    public void AddHaGroup(HaGroup group)
    {
        RequireHaGroups("cannot create group");
        RequireQuorum(HaMaster);
        _ = ParsePriorities(group.Nodes);
        if (!haGroups.TryAdd(group.Id, group))
        {
            throw PveException.Failed($"ha group ID '{group.Id}' already defined");
        }

        ScheduleHaStep();
    }

    public void RemoveHaGroup(string id)
    {
        RequireHaGroups("cannot delete group");
        RequireQuorum(HaMaster);
        if (haResources.Values.FirstOrDefault(r => r.Group == id) is { } member)
        {
            throw PveException.Failed($"ha group is used by service '{member.Sid}'");
        }

        haGroups.Remove(id);
    }

    public void AddHaRule(HaRule rule)
    {
        RequireQuorum(HaMaster);
        if (haRules.Exists(r => r.Id == rule.Id))
        {
            throw PveException.Failed($"HA rule '{rule.Id}' already defined");
        }

        if (rule.Resources.Where(sid => !haResources.ContainsKey(sid)).ToList() is [_, ..] unmanaged)
        {
            throw PveException.Failed($"cannot use unmanaged resource(s) {string.Join(", ", unmanaged)}.");
        }

        if (ParsePriorities(rule.Nodes ?? "").Keys.Where(n => !nodes.ContainsKey(n)).ToList() is [_, ..] unknown)
        {
            throw PveException.Failed($"cannot use non-existent node(s) {string.Join(", ", unknown)}.");
        }

        haRules.Add(rule);
        ScheduleHaStep();
    }

    public void RemoveHaRule(string id)
    {
        RequireQuorum(HaMaster);
        haRules.RemoveAll(r => r.Id == id);
    }

    /// <summary>The other resources that positive affinity rules keep on this resource's node.</summary>
    public IReadOnlyList<HaResource> GetHaDependents(HaResource resource)
    {
        List<HaResource> together = [resource];
        for (var i = 0; i < together.Count; i++)
        {
            together.AddRange([.. GetRelated(together[i], "positive").Except(together)]);
        }

        return together[1..];
    }

    /// <summary>The resources on a node that negative affinity rules keep apart from this one or its dependents.</summary>
    public IReadOnlyList<HaResource> GetHaBlockers(HaResource resource, string node) =>
        [
            .. GetHaDependents(resource)
                .Append(resource)
                .SelectMany(r => GetRelated(r, "negative"))
                .Where(r => r.Node == node)
                .Distinct(),
        ];

    private IEnumerable<HaResource> GetRelated(HaResource resource, string affinity) =>
        haRules
            .Where(r => !r.Disabled && r.Affinity == affinity && r.Resources.Contains(resource.Sid))
            .SelectMany(r => r.Resources)
            .Select(sid => haResources.GetValueOrDefault(sid))
            .OfType<HaResource>()
            .Where(r => r != resource && r.RequestedState != "ignored");

    /// <summary>The node's priority for the resource, or null if a restricted group or a strict rule excludes it.</summary>
    private int? GetHaPriority(HaResource resource, string node)
    {
        string? members;
        bool strict;
        if (haGroups.TryGetValue(resource.Group ?? "", out var group))
        {
            (members, strict) = (group.Nodes, group.Restricted);
        }
        else
        {
            // Resources with positive affinity share their node affinity rule.
            var sids = GetHaDependents(resource).Append(resource).Select(r => r.Sid).ToList();
            var rule = haRules.Find(r => r is { Disabled: false, Nodes: not null } && r.Resources.Any(sids.Contains));
            (members, strict) = (rule?.Nodes, rule?.Strict ?? false);
        }

        if (ParsePriorities(members ?? "").TryGetValue(node, out var priority))
        {
            return priority;
        }

        return strict ? null : -1;
    }

    /// <summary>The node to which the manager moves a running resource by itself, or null if it stays.</summary>
    private string? FindFailbackNode(HaResource resource)
    {
        if (haGroups.Count == 0 && haRules.Count == 0)
        {
            return null;
        }

        var current = GetHaPriority(resource, resource.Node);
        var failback = haGroups.TryGetValue(resource.Group ?? "", out var group)
            ? !group.NoFailback
            : resource.Failback;
        if (current is not null && !failback)
        {
            return null;
        }

        return nodes
            .Values.Where(n => n is { IsResponding: true, IsMember: true, Maintenance: false })
            .Select(n => (n.Name, Priority: GetHaPriority(resource, n.Name)))
            .Where(n => n.Priority > (current ?? int.MinValue) && GetHaBlockers(resource, n.Name).Count == 0)
            .OrderByDescending(n => n.Priority)
            .Select(n => n.Name)
            .FirstOrDefault();
    }

    private static Dictionary<string, int> ParsePriorities(string list)
    {
        Dictionary<string, int> priorities = new(StringComparer.Ordinal);
        foreach (var entry in list.Split([',', ';', ' '], StringSplitOptions.RemoveEmptyEntries))
        {
            var parts = entry.Split(':', 2);
            var priority = 0;
            if (
                parts.Length == 2
                && !int.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out priority)
            )
            {
                throw PveException.InvalidParameter(
                    "nodes",
                    "invalid format - value does not look like a valid ha node"
                );
            }

            priorities[parts[0]] = priority;
        }

        return priorities;
    }
}
