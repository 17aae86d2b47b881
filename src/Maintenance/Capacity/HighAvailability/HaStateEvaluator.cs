using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Judges the HA manager's status. Proxmox keeps reporting the last states after the manager has stopped.</summary>
internal sealed class HaStateEvaluator(ClusterSnapshot snapshot, HaConfiguration ha)
{
    private bool? Quorate => FindRow("quorum")?.Quorate ?? snapshot.View.Header.Quorate;

    private string? ManagerNode =>
        FindRow("master") is { } master && master.Status?.Contains("(active", StringComparison.Ordinal) is true
            ? master.Node
            : null;

    /// <summary>Returns the warning for a cluster that loses quorum with one node; null if it keeps quorum.</summary>
    public static string? DescribeQuorumRisk(int nodeCount, QuorumVotes votesWithoutOneNode)
    {
        if (nodeCount < 2)
        {
            return "There is no other node to fail over to.";
        }

        if (votesWithoutOneNode.Remaining >= votesWithoutOneNode.Needed)
        {
            return null;
        }

        return nodeCount == 2 && votesWithoutOneNode.Note is null
            ? "The cluster has two nodes and no QDevice. If one node fails, the other loses quorum and HA cannot "
                + "fail over. Add a QDevice or a third node."
            : $"One more node failure loses quorum, and HA then cannot fail over. {votesWithoutOneNode.Note}".TrimEnd();
    }

    public HaClusterState Evaluate(string? quorumRisk) =>
        new(
            Quorate,
            ManagerNode,
            PrivilegeCatalog.ParseMajorVersion(snapshot.View.Header.Version) >= 9 && ha.Groups.Count == 0,
            [.. GetWarnings(quorumRisk)],
            [.. ha.Resources.Select(EvaluateGuest).OfType<HaGuestView>().OrderBy(g => g.Health).ThenBy(g => g.Vmid)]
        );

    private HaStatusRow? FindRow(string type) => ha.Status.FirstOrDefault(row => row.Type == type);

    private IEnumerable<string> GetWarnings(string? quorumRisk)
    {
        if (Quorate is false)
        {
            yield return "The cluster has no quorum. HA cannot act, and nodes with running HA guests reset themselves.";
            yield break;
        }

        if (ha.IsDisarmed)
        {
            yield return "HA is disarmed and does not recover guests.";
        }

        if (ha.Resources.Count > 0 && ManagerNode is null)
        {
            yield return "No HA manager is active. If that lasts, check the service pve-ha-crm on the nodes.";
        }

        foreach (var node in snapshot.View.Nodes.Where(n => n.Status is NodeStatus.Online && IsLrmDead(n.Name)))
        {
            yield return $"HA on {node.Name} is not responding. Check the service pve-ha-lrm there.";
        }

        if (quorumRisk is not null)
        {
            yield return quorumRisk;
        }
    }

    private bool IsLrmDead(string node) =>
        ha.Status.Any(row =>
            row.Type == "lrm" && row.Node == node && row.Status?.Contains("dead?", StringComparison.Ordinal) is true
        );

    private HaGuestView? EvaluateGuest(HaResource resource)
    {
        if (!int.TryParse(resource.Sid.Split(':')[^1], NumberStyles.None, CultureInfo.InvariantCulture, out var vmid))
        {
            return null;
        }

        var guest = snapshot.Guest(vmid) is { Missing: false } listed ? listed : null;
        var row = ha.Status.FirstOrDefault(r => r.Sid == resource.Sid);
        var node = guest?.Node ?? row?.Node;
        var health = row?.State switch
        {
            "error" or "fence" or "recovery" or "not found" => HaHealth.Failed,
            "ignored" or "ignore" or "disabled" => HaHealth.Inactive,
            "queued" => HaHealth.Changing,
            null => HaHealth.Unknown,
            _ when !IsCurrent(node) => HaHealth.Unknown,
            "started" => HaHealth.Ok,
            "stopped" => HaHealth.Inactive,
            _ => HaHealth.Changing,
        };
        return new(
            vmid,
            guest?.Name,
            node,
            health is HaHealth.Unknown ? null : row?.State,
            HaScheduler.IsStarted(resource) ? "started" : resource.State!,
            health,
            [.. DescribePlacement(resource)]
        );
    }

    private bool IsCurrent(string? node) =>
        Quorate is true
        && ManagerNode is not null
        && node is not null
        && snapshot.Node(node)?.Status is NodeStatus.Online
        && !IsLrmDead(node);

    private IEnumerable<string> DescribePlacement(HaResource resource)
    {
        if (ha.Groups.FirstOrDefault(g => g.Group == resource.Group) is { } group)
        {
            yield return $"Group {group.Group}: {DescribeNodes(group.Nodes, group.Restricted)}";
        }

        foreach (var rule in HaPlacement.GetRules(resource.Sid, ha.Rules))
        {
            var effect = rule switch
            {
                { Disable: true } => "disabled",
                { Errors: not null } => "ignored because of a conflict",
                { Type: "node-affinity", Affinity: "negative" } => DescribeAvoidedNodes(rule.Nodes, rule.Strict),
                { Affinity: "negative" } => "keep separate",
                { Type: "resource-affinity" } => "keep together",
                _ => DescribeNodes(rule.Nodes, rule.Strict),
            };
            yield return $"Rule {rule.Rule}: {effect}";
        }
    }

    private static string DescribeNodes(string? nodes, bool? isStrict) =>
        $"{(isStrict is true ? "only" : "prefers")} {ListNames(nodes)}";

    private static string DescribeAvoidedNodes(string? nodes, bool? isStrict) =>
        $"{(isStrict is true ? "never on" : "avoids")} {ListNames(nodes)}";

    private static string ListNames(string? nodes) =>
        string.Join(", ", (nodes ?? "").Split(',').Select(entry => entry.Split(':')[0]));
}
