using System.Globalization;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Operations.Guests;

/// <summary>The nodes that an HA group or a node affinity rule assigns to a resource.</summary>
/// <param name="Source">The group or rule, as shown to users.</param>
/// <param name="Nodes">The members with optional priorities, such as <c>pve1:2,pve2</c>.</param>
/// <param name="IsStrict">Whether the resource may run only on members.</param>
/// <param name="Failback">Whether HA moves the resource to an available node with a higher priority.</param>
internal sealed record HaPlacement(string Source, string Nodes, bool IsStrict, bool Failback)
{
    private const int NonMemberPriority = -1;

    /// <summary>Whether <see cref="Nodes"/> are the ones to avoid. HA then treats all other nodes as members.</summary>
    public bool IsNegative { get; init; }

    public static HaPlacement FromGroup(HaGroup group) =>
        new($"the HA group {group.Group}", group.Nodes ?? "", group.Restricted is true, group.NoFailback is not true);

    /// <summary>Returns null if no effective rule applies. Resources with positive affinity share a node affinity rule.</summary>
    public static HaPlacement? FromRules(string sid, IReadOnlyList<HaRule> rules, IReadOnlyList<HaResource> resources)
    {
        var effective = rules.Where(r => r is { Disable: not true, Errors: null }).ToList();
        var together = GetPositiveSet(sid, rules);
        var failback = resources.Any(r => together.Contains(r.Sid) && r.Failback is not false);
        return effective.Find(r => r.Type == "node-affinity" && together.Overlaps(Split(r.Resources))) is { } rule
            ? new($"the HA rule {rule.Rule}", rule.Nodes ?? "", rule.Strict is true, failback)
            {
                IsNegative = rule.Affinity is "negative",
            }
            : null;
    }

    /// <summary>The resource and all resources that positive affinity rules connect to it.</summary>
    public static HashSet<string> GetPositiveSet(string sid, IReadOnlyList<HaRule> rules)
    {
        var effective = rules.Where(r => r is { Disable: not true, Errors: null }).ToList();
        HashSet<string> together = [sid];
        int count;
        do
        {
            count = together.Count;
            foreach (var positive in effective.Where(r => r is { Type: "resource-affinity", Affinity: "positive" }))
            {
                if (together.Overlaps(Split(positive.Resources)))
                {
                    together.UnionWith(Split(positive.Resources));
                }
            }
        } while (together.Count > count);

        return together;
    }

    /// <summary>The rules that name the resource, including those without effect.</summary>
    public static IEnumerable<HaRule> GetRules(string sid, IEnumerable<HaRule> rules) =>
        rules.Where(rule => Split(rule.Resources).Contains(sid));

    /// <summary>The allowed nodes with the highest priority.</summary>
    public List<string> GetPreferredNodes(IReadOnlyList<string> availableNodes) =>
        availableNodes.Max(GetPriority) is { } highest ? [.. availableNodes.Where(n => GetPriority(n) == highest)] : [];

    /// <summary>Explains why HA would move the running resource off <paramref name="target"/>; null if it would stay.</summary>
    public string? DescribeConflict(string target, IReadOnlyList<string> availableNodes)
    {
        if (GetPriority(target) is not { } priority)
        {
            return $"{Source} {(IsNegative ? "forbids" : "allows only")} {string.Join(", ", Split(Nodes).Select(entry => entry.Split(':')[0]))}";
        }

        var highest = availableNodes.Max(GetPriority);
        return Failback && highest > priority
            ? $"{Source} prefers {string.Join(", ", availableNodes.Where(n => GetPriority(n) == highest))} "
                + $"and failback is on"
            : null;
    }

    private int? GetPriority(string node)
    {
        var member = Split(Nodes).Select(entry => entry.Split(':')).FirstOrDefault(parts => parts[0] == node);
        if (IsNegative ? member is not null : member is null)
        {
            return IsStrict ? null : NonMemberPriority;
        }

        return
            member is [_, var text]
            && int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var priority)
            ? priority
            : 0;
    }

    private static string[] Split(string? list) =>
        (list ?? "").Split([',', ';', ' '], StringSplitOptions.RemoveEmptyEntries);
}
