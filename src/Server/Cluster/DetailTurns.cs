namespace Jarvis.Server.Cluster;

/// <summary>Something to ask a node beside the rounds: how it is itself, or how its virtual machines run.</summary>
internal readonly record struct NodeTurn(string Node, bool Machines);

/// <summary>Chooses which details are asked for next, within what the budget has to spare: whichever has waited longest. Where a machine stands
/// still, or looks like it, the others wait longer.</summary>
internal sealed class DetailTurns(TimeProvider clock)
{
    private const int Round = 6;
    private const int Pressing = 3;

    /// <summary>What QEMU itself uses while the machine in it stands still, as a part of a core.</summary>
    private const double Idle = 0.003;
    private static readonly TimeSpan Never = TimeSpan.FromHours(1);
    private readonly Dictionary<NodeTurn, long> _asked = [];
    private readonly HashSet<NodeTurn> _underWay = [];
    private double _credit;

    public bool AnyUnderWay => _underWay.Count > 0;

    public IReadOnlyList<NodeTurn> Next(ClusterView view, int spare)
    {
        // True where a machine may stand still.
        var hosts = view
            .Guests.Where(g => g is { Type: GuestType.Vm, Status: GuestStatus.Running or GuestStatus.Paused })
            .GroupBy(g => g.Node, StringComparer.Ordinal)
            .ToDictionary(g => g.Key, g => g.Any(MayStandStill), StringComparer.Ordinal);
        var nodes = view.Nodes.Where(n => n.Status is NodeStatus.Online).Select(n => n.Name).ToList();
        List<(NodeTurn What, int Weight)> all =
        [
            .. nodes.Select(n => (new NodeTurn(n, Machines: false), 1)),
            .. nodes.Where(hosts.ContainsKey).Select(n => (new NodeTurn(n, Machines: true), hosts[n] ? Pressing : 1)),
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

    private static bool MayStandStill(GuestView machine) =>
        machine.Status is GuestStatus.Paused || machine.Cpu * (machine.MaxCpu ?? 1) < Idle;
}
