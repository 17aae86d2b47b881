namespace Jarvis.Server.Cluster;

/// <summary>A read beside the regular polls: a node's status, or the size of its ZFS cache.</summary>
internal readonly record struct NodeTurn(string Node, bool Arc);

/// <summary>Chooses which details to read next within the spare budget: those that have waited longest. The ZFS cache of
/// a node that seems short of memory is read more often.</summary>
internal sealed class DetailTurns(TimeProvider clock)
{
    private const int Round = 6;
    private const int Pressing = 3;
    private static readonly TimeSpan Never = TimeSpan.FromHours(1);
    private readonly Dictionary<NodeTurn, long> _asked = [];
    private readonly HashSet<NodeTurn> _underWay = [];
    private double _credit;

    public bool AnyUnderWay => _underWay.Count > 0;

    public IReadOnlyList<NodeTurn> Next(ClusterView view, int spare)
    {
        var nodes = view.Nodes.Where(n => n.Status is NodeStatus.Online).ToList();
        List<(NodeTurn What, int Weight)> all =
        [
            .. nodes.Select(n => (new NodeTurn(n.Name, Arc: false), 1)),
            .. nodes
                .Where(ArcSizes.IsNeeded)
                .Select(n => (new NodeTurn(n.Name, Arc: true), ArcSizes.IsUrgent(n) ? Pressing : 1)),
        ];

        // Half of what can be spared; the rest is for checks.
        _credit = Math.Min((all.Count + Round - 1) / Round, _credit + (spare / 2.0));
        var count = (int)_credit;
        _credit -= count;
        List<NodeTurn> turn =
        [
            .. all.Where(d => !_underWay.Contains(d.What))
                .OrderByDescending(d => Waited(d.What) * d.Weight)
                .Take(count)
                .Select(d => d.What),
        ];
        foreach (var what in turn)
        {
            _asked[what] = clock.GetTimestamp();
            _underWay.Add(what);
        }

        return turn;
    }

    public void Done(NodeTurn what) => _underWay.Remove(what);

    /// <summary>Nothing is under way any more, whatever became of it.</summary>
    public void Restart() => _underWay.Clear();

    private TimeSpan Waited(NodeTurn what) => _asked.TryGetValue(what, out var at) ? clock.GetElapsedTime(at) : Never;
}
