using System.Text.RegularExpressions;
using static Jarvis.Monitoring.Problems.AuditCheck;

namespace Jarvis.Monitoring.Problems;

/// <summary>Checks of quorum, HA, replication and settings that all nodes should share.</summary>
internal sealed partial class ClusterChecks : IAuditCheckSet
{
    public IReadOnlyList<AuditCheck> All =>
        [
            ForCluster("quorum-two-nodes", c =>
                When(c.List(AuditSource.Members).Count == 2 && !HasQDevice(c), "QDevice", "none")
            ),
            ForCluster("quorum-dominant-node", FindDominantNodes),
            ForCluster("corosync-single-link", c =>
                from member in c.List(AuditSource.Members)
                where UsesHa(c) && member.Properties.Count(p => LinkKey().IsMatch(p.Key)) == 1
                select new Evidence(member["node"].Text, "1 link")
            ),
            ForCluster("ha-too-few-nodes", c =>
                When(UsesHa(c) && c.List(AuditSource.Members).Count < 3 && !HasQDevice(c), "voters", "fewer than 3")
            ),
            ForCluster("migration-insecure", c => When(IsMigrationInsecure(c), "migration type", "insecure")),
            ForCluster("replication-disabled", c =>
                from job in c.List(AuditSource.Replication)
                where job["disable"].IsOn
                select new Evidence($"job {job["id"].Text}", "disabled") { Item = new(job["id"].Text) }
            ),
            ForCluster("version-mismatch", c =>
                FindDifferences(c, AuditSource.Status, status => NodeChecks.GetRelease(status)?.ToString() ?? "")
            ),
            ForCluster("time-zone-mismatch", c => FindDifferences(c, AuditSource.Time, time => time["timezone"].Text)),
            ForCluster("duplicate-mac", FindDuplicateMacs),
        ];

    private static bool HasQDevice(AuditContext context) => context.Read(AuditSource.QDevice).Properties.Count > 0;

    private static bool UsesHa(AuditContext context) =>
        context.List(AuditSource.HaResources).Any(resource => resource["state"].Text is not "ignored");

    private static bool IsMigrationInsecure(AuditContext context) =>
        context.Read(AuditSource.Datacenter)["migration"].GetOption("type", isDefaultKey: true) is "insecure";

    /// <summary>Finds a node without which the others have no majority. Two nodes have their own check.</summary>
    private static IEnumerable<Evidence> FindDominantNodes(AuditContext context)
    {
        var members = context.List(AuditSource.Members);
        var total = members.Sum(member => member["quorum_votes"].Number ?? 1);
        return from member in members
            where members.Count > 2 && member["quorum_votes"].Number * 2 >= total && !HasQDevice(context)
            select new Evidence(member["node"].Text, $"{member["quorum_votes"].Text} votes");
    }

    private static List<Evidence> FindDifferences(
        AuditContext context,
        AuditSource source,
        Func<ApiValue, string> getValue
    )
    {
        var values = context
            .Facts.Nodes.Select(node => new Evidence(node.Name, getValue(context.ReadFromNode(source, node))))
            .ToList();
        return values.DistinctBy(value => value.Value).Count() > 1 ? values : [];
    }

    /// <summary>The same address on different bridges or VLANs does not conflict.</summary>
    private static IEnumerable<Evidence> FindDuplicateMacs(AuditContext context) =>
        from guest in context.Facts.Guests
        from network in context.ReadSettings(guest).Networks
        let mac = MacAddress().Match(network.Value.Text).Value.ToUpperInvariant()
        where mac.Length > 0
        group AuditContext.Describe(guest) by (
            Mac: mac,
            Bridge: network.Value.GetOption("bridge"),
            Tag: network.Value.GetOption("tag")
        ) into owners
        where owners.Count() > 1
        select new Evidence(owners.Key.Mac, string.Join(", ", owners));

    [GeneratedRegex(@"^ring\d_addr$")]
    private static partial Regex LinkKey();

    [GeneratedRegex("(?<==)([0-9A-Fa-f]{2}:){5}[0-9A-Fa-f]{2}(?=,|$)")]
    private static partial Regex MacAddress();
}
