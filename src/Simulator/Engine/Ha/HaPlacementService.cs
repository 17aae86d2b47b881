using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>The HA groups and rules, which decide where the HA manager places a resource.</summary>
internal sealed class HaPlacementService(VirtualCluster cluster)
{
    private readonly SortedDictionary<string, VirtualHaGroup> groups = new(StringComparer.Ordinal);
    private readonly List<VirtualHaRule> rules = [];

    public IReadOnlyCollection<VirtualHaGroup> Groups => groups.Values;

    public IReadOnlyList<VirtualHaRule> Rules => rules;

    /// <summary>The simulated version 9 has always finished its migration from groups to rules.</summary>
    public void RequireGroupSupport(string failure)
    {
        if (cluster.Release.Major >= 9)
        {
            throw PveException.Failed($"{failure}: ha groups have been migrated to rules");
        }
    }

    public void AddGroup(VirtualHaGroup group)
    {
        RequireGroupSupport("cannot create group");
        cluster.Quorum.Require(cluster.Ha.Master);
        _ = ParsePriorities(group.Nodes);
        if (!groups.TryAdd(group.Id, group))
        {
            throw PveException.Failed($"ha group ID '{group.Id}' already defined");
        }

        cluster.HaController.ScheduleStep();
    }

    public void RemoveGroup(string id)
    {
        RequireGroupSupport("cannot delete group");
        cluster.Quorum.Require(cluster.Ha.Master);
        if (cluster.Ha.Resources.Values.FirstOrDefault(r => r.Group == id) is { } member)
        {
            throw PveException.Failed($"ha group is used by service '{member.Sid}'");
        }

        groups.Remove(id);
    }

    public void AddRule(VirtualHaRule rule)
    {
        cluster.Quorum.Require(cluster.Ha.Master);
        if (rules.Exists(r => r.Id == rule.Id))
        {
            throw PveException.Failed($"HA rule '{rule.Id}' already defined");
        }

        if (rule.Resources.Where(sid => !cluster.Ha.Resources.ContainsKey(sid)).ToList() is [_, ..] unmanaged)
        {
            throw PveException.Failed($"cannot use unmanaged resource(s) {string.Join(", ", unmanaged)}.");
        }

        if (
            ParsePriorities(rule.Nodes ?? "").Keys.Where(n => !cluster.Nodes.ContainsKey(n)).ToList() is [_, ..] unknown
        )
        {
            throw PveException.Failed($"cannot use non-existent node(s) {string.Join(", ", unknown)}.");
        }

        rules.Add(rule);
        cluster.HaController.ScheduleStep();
    }

    /// <summary>Deletes the rules that have no other resource.</summary>
    public void RemoveFromRules(string sid)
    {
        var remaining = rules.ConvertAll(rule =>
            rule with
            {
                Resources = [.. rule.Resources.Where(other => other != sid)],
            }
        );
        rules.Clear();
        rules.AddRange(remaining.Where(rule => rule.Resources.Count > 0));
    }

    public void RemoveRule(string id)
    {
        cluster.Quorum.Require(cluster.Ha.Master);
        rules.RemoveAll(r => r.Id == id);
    }

    /// <summary>The other resources that positive affinity rules keep on this resource's node.</summary>
    public IReadOnlyList<VirtualHaResource> GetDependents(VirtualHaResource resource)
    {
        List<VirtualHaResource> together = [resource];
        for (var i = 0; i < together.Count; i++)
        {
            together.AddRange([.. GetRelated(together[i], "positive").Except(together)]);
        }

        return together[1..];
    }

    /// <summary>The resources on a node that negative affinity rules keep apart from this one or its dependents.</summary>
    public IReadOnlyList<VirtualHaResource> GetBlockers(VirtualHaResource resource, string node) =>
        [
            .. GetDependents(resource)
                .Append(resource)
                .SelectMany(r => GetRelated(r, "negative"))
                .Where(r => r.Node == node)
                .Distinct(),
        ];

    /// <summary>The node's priority for the resource, or null if a restricted group or a strict rule excludes it.</summary>
    public int? GetPriority(VirtualHaResource resource, string node)
    {
        string? members;
        bool strict;
        if (groups.TryGetValue(resource.Group ?? "", out var group))
        {
            members = group.Nodes;
            strict = group.Restricted;
        }
        else
        {
            // Resources with positive affinity share their node affinity rule.
            var sids = GetDependents(resource).Append(resource).Select(r => r.Sid).ToList();
            var rule = rules.Find(r => r is { Disabled: false, Nodes: not null } && r.Resources.Any(sids.Contains));
            members = rule?.Affinity is "negative"
                ? string.Join(',', cluster.Nodes.Keys.Except(ParsePriorities(rule.Nodes!).Keys))
                : rule?.Nodes;
            strict = rule?.Strict ?? false;
        }

        if (ParsePriorities(members ?? "").TryGetValue(node, out var priority))
        {
            return priority;
        }

        return strict ? null : -1;
    }

    /// <summary>The node to which the manager moves a running resource by itself, or null if it stays.</summary>
    public string? FindBetterNode(VirtualHaResource resource)
    {
        var mustLeave = cluster.Nodes[resource.Node].MaintenanceRequested;
        if (groups.Count == 0 && rules.Count == 0 && !mustLeave && resource.MaintenanceNode is null)
        {
            return null;
        }

        var current = mustLeave ? null : GetPriority(resource, resource.Node);
        var failback = groups.TryGetValue(resource.Group ?? "", out var group) ? !group.NoFailback : resource.Failback;
        if (current is not null && !failback)
        {
            return null;
        }

        var best = cluster
            .Nodes.Values.Where(n => n is { IsResponding: true, IsMember: true, IsInMaintenance: false })
            .Select(n => (n.Name, Priority: GetPriority(resource, n.Name)))
            .Where(n => n.Priority >= (current ?? int.MinValue) && GetBlockers(resource, n.Name).Count == 0)
            .Where(n => n.Priority != current || n.Name == resource.MaintenanceNode)
            .OrderByDescending(n => n.Priority)
            .ThenByDescending(n => n.Name == resource.MaintenanceNode)
            .ThenBy(n => cluster.Ha.Resources.Values.Count(r => r.Node == n.Name && r.State == "started"))
            .Select(n => n.Name)
            .FirstOrDefault();
        return best == resource.Node ? null : best;
    }

    private IEnumerable<VirtualHaResource> GetRelated(VirtualHaResource resource, string affinity) =>
        rules
            .Where(r =>
                r is { Disabled: false, Nodes: null } && r.Affinity == affinity && r.Resources.Contains(resource.Sid)
            )
            .SelectMany(r => r.Resources)
            .Select(sid => cluster.Ha.Resources.GetValueOrDefault(sid))
            .OfType<VirtualHaResource>()
            .Where(r => r != resource && r.RequestedState != "ignored");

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
