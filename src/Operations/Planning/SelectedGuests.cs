using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Operations.Planning;

/// <summary>The order in which guests are processed: by VMID, by name, or as listed in the request.</summary>
public enum BulkOrder
{
    Number,
    Name,
    Given,
}

/// <summary>Finds the guests that a change selects.</summary>
internal static class SelectedGuests
{
    public static LiveCluster GetCluster(TargetResolver resolver, ClusterKey? cluster) =>
        resolver.GetClusters(cluster) is [var match]
            ? match
            : throw new WrongStateException(
                $"Several clusters are configured. Specify one of: {string.Join(", ", resolver.GetClusters(null).Select(c => c.Key))}."
            );

    public static (LiveCluster At, IReadOnlyList<GuestView> Guests) Find(
        TargetResolver resolver,
        GuestSelector selector,
        BulkOrder order,
        ClusterKey? cluster
    )
    {
        if ((selector.Node, selector.Tag, selector.Pool, selector.Names) is (null, null, null, null))
        {
            throw new WrongStateException("The selector is empty. Specify a node, tag, pool or names.");
        }

        if (selector.Names is { Count: 0 })
        {
            throw new WrongStateException("The list of names is empty.");
        }

        var liveCluster = GetCluster(resolver, cluster);
        var all = liveCluster.Current.View.Guests.Where(g => !g.Missing).ToList();
        var named = selector.Names?.Select(n => GuestLookup.Find(liveCluster, all, n)).Distinct().ToList() ?? all;
        var matching = named.Where((selector with { Names = null }).Matches);
        List<GuestView> guests = order switch
        {
            BulkOrder.Given when selector.Names is not null => [.. matching],
            BulkOrder.Name => [.. matching.OrderBy(g => g.Name, StringComparer.Ordinal).ThenBy(g => g.Vmid)],
            _ => [.. matching.OrderBy(g => g.Vmid)],
        };
        return guests.Count > 0
            ? (liveCluster, guests)
            : throw new WrongStateException($"No guest in {liveCluster.Entry.Name} matches the selector.");
    }
}
