using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>The names that exist in some clusters, to check the ones that a user has typed. Lists are sorted.</summary>
internal sealed class KnownNames(IReadOnlyList<ClusterView> views)
{
    private readonly List<ClusterInventory> _inventories = [.. views.Select(ClusterInventory.From)];

    /// <summary>The names of the clusters that have no data yet. Anything may exist in them.</summary>
    public IReadOnlyList<string> ClustersWithoutData =>
        Sort(views.Where(view => view.Header.ObservedAt is null).Select(view => view.Header.Name));

    public IReadOnlyList<string> Clusters => Sort(views.Select(view => view.Key));

    public IReadOnlyList<string> Nodes => Sort(_inventories.SelectMany(inventory => inventory.Nodes));

    public IReadOnlyList<string> Storages => Sort(_inventories.SelectMany(i => i.Storages).Select(s => s.Name));

    public IEnumerable<InventoryGuest> Guests => _inventories.SelectMany(inventory => inventory.Guests);

    /// <summary>The pools that have a guest.</summary>
    public IReadOnlyList<string> Pools => Sort(Guests.Select(guest => guest.Pool).OfType<string>());

    public IReadOnlyList<string> Tags => Sort(Guests.SelectMany(guest => guest.Tags));

    /// <summary>Returns the existing name that differs from a missing one only in case, or null.</summary>
    public static string? FindOtherCase(string name, IReadOnlyList<string> existing) =>
        existing.FirstOrDefault(other => other.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns the names in the clusters with these keys, or in all if there are no keys.</summary>
    public KnownNames InClusters(IReadOnlyList<string>? keys) =>
        keys is null or [] ? this : new([.. views.Where(view => keys.Contains(view.Key))]);

    public int CountGuests(AccessScope scope) =>
        views.Sum(view => view.Guests.Count(g => !g.Missing && scope.IncludesGuest(view.Key, g.Node, g.Pool, g.Tags)));

    private static List<string> Sort(IEnumerable<string> names) => [.. names.Distinct().Order(StringComparer.Ordinal)];
}
