using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Finds protections and two-person rules that match nothing, which usually means a typing error.</summary>
internal static class UnmatchedRules
{
    /// <summary>Returns the rules of the configuration, each with the key that sets it.</summary>
    public static List<(string Source, TargetRule Rule)> FromConfiguration(SafetyOptions options) =>
        [
            // The services of a node are not part of the cluster state.
            .. options.Protected.Where(rule => rule.Kind != Kind.Service).Select(rule => (GetSettingKey(rule), rule)),
            .. options.TwoPersons.Select(rule => ("Safety:TwoPersonTags", rule)),
        ];

    /// <param name="rules">The rules, each with the place where it is set.</param>
    /// <param name="clusters">The clusters that were read. Without any, nothing is reported.</param>
    /// <param name="unread">The keys of the clusters without data, in which a rule might still match.</param>
    public static List<string> Describe(
        IEnumerable<(string Source, TargetRule Rule)> rules,
        IReadOnlyList<ClusterInventory> clusters,
        IReadOnlyList<string> unread
    )
    {
        if (clusters.Count == 0)
        {
            return [];
        }

        var targets = clusters.SelectMany(Targets).ToList();
        var searched = string.Join(", ", clusters.Select(cluster => cluster.Key));
        var caveat = unread.Count == 0 ? "" : $" Not checked (no data): {string.Join(", ", unread)}.";
        return
        [
            .. rules
                .Where(entry => entry.Rule.Cluster is not { } key || !unread.Contains(key))
                .Where(entry => !targets.Exists(entry.Rule.Fits))
                .Select(entry => $"{entry.Source}: {Criteria(entry.Rule)} matches nothing in {searched}.{caveat}")
                .Distinct(),
        ];
    }

    private static string GetSettingKey(TargetRule rule) =>
        rule switch
        {
            { Kind: Kind.Node } => "Safety:ProtectedNodes",
            { Pool: not null } => "Safety:ProtectedPools",
            { Tag: not null } => "Safety:ProtectedTags",
            _ => "Safety:ProtectedGuests",
        };

    private static string Criteria(TargetRule rule)
    {
        var kind = rule.Kind.ToString().ToLowerInvariant();
        (string Label, string? Value)[] parts =
        [
            (kind, rule.Id),
            (kind, rule.Name),
            ("tag", rule.Tag),
            ("pool", rule.Pool),
            ("cluster", rule.Cluster),
        ];
        return string.Join(", ", parts.Where(p => p.Value is not null).Select(p => $"{p.Label} '{p.Value}'"));
    }

    private static IEnumerable<TargetState> Targets(ClusterInventory cluster)
    {
        foreach (var node in cluster.Nodes)
        {
            yield return Create(Kind.Node, node, node);
        }

        foreach (var guest in cluster.Guests)
        {
            var state = Create(Kind.Guest, guest.Vmid.ToString(CultureInfo.InvariantCulture), guest.Name);
            yield return state with
            {
                Tags = guest.Tags,
                Pool = guest.Pool,
            };
        }

        foreach (var storage in cluster.Storages)
        {
            yield return Create(Kind.Storage, storage.Id, storage.Name);
        }

        TargetState Create(Kind kind, string id, string name) =>
            new()
            {
                Target = new(cluster.Key, kind, id),
                Name = name,
                Fingerprint = "",
            };
    }
}
