using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>Indexes the resources of a cluster that a message names, by normalized name (letters and digits only).</summary>
/// <param name="view">The latest snapshot of the cluster.</param>
/// <param name="candidates">The candidate names: the words of the message and runs of consecutive words.</param>
internal sealed class ClusterNameIndex(ClusterView view, HashSet<string> candidates)
{
    private const int MinSimilarity = 50;

    private readonly ILookup<string?, GuestView> _guests = view
        .Guests.Where(guest => !guest.Missing)
        .ToLookup(guest => FuzzyMatcher.FindNormalized(candidates, guest.Name));

    private readonly ILookup<string?, NodeView> _nodes = view.Nodes.ToLookup(node =>
        FuzzyMatcher.FindNormalized(candidates, node.Name)
    );

    private readonly ILookup<string?, StorageView> _storages = view
        .Storages.Where(storage => !storage.Missing)
        .ToLookup(storage => FuzzyMatcher.FindNormalized(candidates, storage.Name));

    /// <summary>A guest and a storage with the same name share one mention. Two guests get one mention each.</summary>
    public IEnumerable<Mention> FindByName(string name, bool includeGroups)
    {
        var members = includeGroups ? view.Guests : [];
        var first = new Mention(0, 0, true, view.Key)
        {
            Guest = _guests[name].FirstOrDefault(),
            Node = _nodes[name].FirstOrDefault(),
            Storage = _storages[name].FirstOrDefault(),
            Tag = members.SelectMany(guest => guest.Tags).FirstOrDefault(HasName),
            Pool = members.Select(guest => guest.Pool ?? "").FirstOrDefault(HasName),
        };
        return first.Called.Length == 0 ? [] : _guests[name].Skip(1).Select(Create).Prepend(first);

        bool HasName(string other) => FuzzyMatcher.FindNormalized(candidates, other) == name;
    }

    public IEnumerable<Mention> FindGuestById(int number) =>
        view.Guests.Where(g => g.Vmid == number && !g.Missing).Take(1).Select(Create);

    /// <summary>"Node 2" matches the node whose name ends in 2.</summary>
    public IEnumerable<Mention> FindNodesByNumber(int number) =>
        view
            .Nodes.Where(n =>
                n.Name.EndsWith($"{number}", StringComparison.Ordinal)
                && !char.IsAsciiDigit(n.Name.ElementAtOrDefault(n.Name.Length - $"{number}".Length - 1))
            )
            .Select(n => new Mention(0, 0, true, view.Key, Node: n));

    /// <summary>Returns the fuzzy matches for a word with their similarity scores.</summary>
    public static IEnumerable<(int Score, Mention Mention)> FindSimilar(string word, ClusterView view)
    {
        var normalized = FuzzyMatcher.Normalize(word);
        var blank = new Mention(0, 0, true, view.Key);
        var guests = view.Guests.Where(g => !g.Missing).Select(g => blank with { Guest = g });
        var nodes = view.Nodes.Select(n => blank with { Node = n });
        var storages = view.Storages.Where(s => !s.Missing).Select(s => blank with { Storage = s });
        return from mention in guests.Concat(nodes).Concat(storages.DistinctBy(storage => storage.Called))
            let score = FuzzyMatcher.ScoreNormalized(normalized, mention.Called)
            where score >= MinSimilarity
            select (score, mention);
    }

    private Mention Create(GuestView guest) => new(0, 0, true, view.Key, guest);
}
