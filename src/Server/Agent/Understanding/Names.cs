using Jarvis.Server.Cluster;

namespace Jarvis.Server.Agent.Understanding;

/// <summary>Those of a cluster's things that are called what a message says, by their names in letters and digits alone.</summary>
internal sealed class Names
{
    private const int LeastLikeness = 50;
    private readonly ClusterView _view;
    private readonly Dictionary<string, List<Mention>> _things = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Mention> _groups = new(StringComparer.Ordinal);

    /// <param name="view">What was last seen of the cluster.</param>
    /// <param name="said">What the message may name: its words, and as many as follow one another.</param>
    public Names(ClusterView view, HashSet<string> said)
    {
        _view = view;
        foreach (var guest in view.Guests)
        {
            if (!guest.Missing && Fuzzy.Among(said, guest.Name) is { } plain)
            {
                Add(plain, new(0, 0, true, view.Key, Guest: guest));
            }

            for (var i = 0; i < guest.Tags.Count; i++)
            {
                if (Fuzzy.Among(said, guest.Tags[i]) is { } group)
                {
                    Group(group, new(0, 0, true, view.Key, Tag: guest.Tags[i]));
                }
            }

            if (guest.Pool is { } pool && Fuzzy.Among(said, pool) is { } pooled)
            {
                Group(pooled, new(0, 0, true, view.Key, Pool: pool));
            }
        }

        foreach (var node in view.Nodes)
        {
            if (Fuzzy.Among(said, node.Name) is { } plain)
            {
                Add(plain, new(0, 0, true, view.Key, Node: node));
            }
        }

        foreach (var storage in view.Storages)
        {
            if (!storage.Missing && Fuzzy.Among(said, storage.Name) is { } plain)
            {
                Add(plain, new(0, 0, true, view.Key, Storage: storage));
            }
        }
    }

    public bool Knows(string plain) => _things.ContainsKey(plain) || _groups.ContainsKey(plain);

    /// <summary>What is called this; several when guests share the name.</summary>
    public IReadOnlyList<Mention> Called(string plain, bool orGroup)
    {
        var things = _things.GetValueOrDefault(plain);
        if (!orGroup || !_groups.TryGetValue(plain, out var group))
        {
            return things ?? [];
        }

        return things is null ? [group] : [things[0] with { Tag = group.Tag, Pool = group.Pool }, .. things.Skip(1)];
    }

    public IEnumerable<Mention> Numbered(int number) =>
        _view
            .Guests.Where(g => g.Vmid == number && !g.Missing)
            .Take(1)
            .Select(g => new Mention(0, 0, true, _view.Key, Guest: g));

    /// <summary>"Node 2" is the one whose name ends so.</summary>
    public IEnumerable<Mention> Node(int number) =>
        _view
            .Nodes.Where(n =>
                n.Name.EndsWith($"{number}", StringComparison.Ordinal)
                && !char.IsAsciiDigit(n.Name.ElementAtOrDefault(n.Name.Length - $"{number}".Length - 1))
            )
            .Select(n => new Mention(0, 0, true, _view.Key, Node: n));

    /// <summary>What a word may have meant, and how like it is.</summary>
    public static IEnumerable<(int Score, Mention Mention)> Like(string word, ClusterView view)
    {
        var wanted = Fuzzy.Plain(word);
        foreach (var guest in view.Guests)
        {
            if (!guest.Missing && Fuzzy.Likeness(wanted, guest.Name) is >= LeastLikeness and var score)
            {
                yield return (score, new(0, 0, true, view.Key, Guest: guest));
            }
        }

        foreach (var node in view.Nodes)
        {
            if (Fuzzy.Likeness(wanted, node.Name) is >= LeastLikeness and var score)
            {
                yield return (score, new(0, 0, true, view.Key, Node: node));
            }
        }

        foreach (var storage in view.Storages.Where(s => !s.Missing).DistinctBy(s => s.Name))
        {
            if (Fuzzy.Likeness(wanted, storage.Name) is >= LeastLikeness and var score)
            {
                yield return (score, new(0, 0, true, view.Key, Storage: storage));
            }
        }
    }

    // One name for a guest and a storage is one mention of both; for two guests it is two.
    private void Add(string plain, Mention one)
    {
        if (!_things.TryGetValue(plain, out var here))
        {
            _things[plain] = [one];
        }
        else if (one.Guest is not null)
        {
            here.Add(one);
        }
        else
        {
            here[0] = here[0] with { Node = here[0].Node ?? one.Node, Storage = here[0].Storage ?? one.Storage };
        }
    }

    private void Group(string plain, Mention one)
    {
        var here = _groups.GetValueOrDefault(plain, one);
        _groups[plain] = here with { Tag = here.Tag ?? one.Tag, Pool = here.Pool ?? one.Pool };
    }
}
