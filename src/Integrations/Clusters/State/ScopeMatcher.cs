using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>What a scope matches now, and the names that it can list.</summary>
/// <param name="Guests">The number of guests in the scope.</param>
/// <param name="Warnings">The entries that match nothing, and the clusters that could not be searched.</param>
/// <param name="Names">All clusters, and the nodes, pools and tags in the clusters that the scope lists.</param>
public sealed record ScopePreview(int Guests, IReadOnlyList<string> Warnings, AccessScope Names);

/// <summary>Compares a scope with the polled state, of which a caller with a scope sees only their part.</summary>
internal sealed class ScopeMatcher(LiveClusters clusters) : IScopeMatcher
{
    public IReadOnlyList<string>? FindWarnings(AccessScope? scope) =>
        scope is not null && Preview(scope).Warnings is { Count: > 0 } warnings ? warnings : null;

    public ScopePreview Preview(AccessScope scope)
    {
        var all = new KnownNames([.. clusters.All.Select(cluster => cluster.Current.View)]);
        var selected = all.InClusters(scope.Clusters);
        var names = new AccessScope
        {
            Clusters = all.Clusters,
            Nodes = selected.Nodes,
            Pools = [.. selected.Pools.SelectMany(GetPoolAndParents).Distinct()],
            Tags = selected.Tags,
        };
        var count = selected.CountGuests(scope);
        List<string> warnings = [.. FindMissing(scope.Clusters, names.Clusters, "There is no cluster with the ID")];
        if (selected.ClustersWithoutData is { Count: > 0 } unknown)
        {
            warnings.Add($"There is no data from {string.Join(", ", unknown)}, so the scope may match more guests.");
            return new(count, warnings, names);
        }

        warnings.AddRange(FindMissing(scope.Nodes, names.Nodes, "There is no node"));
        warnings.AddRange(FindMissing(scope.Pools, names.Pools, "No guest is in the pool"));
        warnings.AddRange(FindMissing(scope.Tags, names.Tags, "No guest has the tag"));
        if (count == 0 && !scope.Equals(AccessScope.Nothing))
        {
            warnings.Add("The scope matches no guest.");
        }

        return new(count, warnings, names);
    }

    private static IEnumerable<string> GetPoolAndParents(string pool)
    {
        var parts = pool.Split('/');
        return Enumerable.Range(1, parts.Length).Select(count => string.Join('/', parts[..count]));
    }

    private static IEnumerable<string> FindMissing(
        IReadOnlyList<string> entries,
        IReadOnlyList<string> existing,
        string text
    ) =>
        entries
            .Except(existing)
            .Select(entry =>
                KnownNames.FindOtherCase(entry, existing) is { } other
                    ? $"{text} '{entry}'. Names are case-sensitive: did you mean '{other}'?"
                    : $"{text} '{entry}'."
            );
}
