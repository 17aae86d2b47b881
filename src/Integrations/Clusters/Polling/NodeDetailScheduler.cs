namespace Jarvis.Integrations.Clusters;

/// <summary>A read in addition to the regular polls: a node's status, or the size of its ZFS cache.</summary>
internal readonly record struct NodeDetailRequest(string Node, bool IsArcSize);

/// <summary>Chooses which details to read next within the spare budget: those that have waited longest. The ZFS cache of
/// a node that seems short of memory is read more often.</summary>
internal sealed class NodeDetailScheduler(TimeProvider clock)
{
    private const int PollsPerCycle = 6;
    private const int UrgentWeight = 3;
    private static readonly TimeSpan InitialWaitTime = TimeSpan.FromHours(1);
    private readonly Dictionary<NodeDetailRequest, long> _lastRequestedAt = [];
    private readonly HashSet<NodeDetailRequest> _inFlight = [];
    private double _credit;

    public bool HasRequestsInFlight => _inFlight.Count > 0;

    public IReadOnlyList<NodeDetailRequest> Next(ClusterView view, int spareCalls)
    {
        var nodes = view.Nodes.Where(n => n.Status is NodeStatus.Online).ToList();
        List<(NodeDetailRequest Request, int Weight)> candidates =
        [
            .. nodes.Select(n => (new NodeDetailRequest(n.Name, IsArcSize: false), 1)),
            .. nodes
                .Where(ArcSizeTracker.IsNeeded)
                .Select(n =>
                    (new NodeDetailRequest(n.Name, IsArcSize: true), ArcSizeTracker.IsUrgent(n) ? UrgentWeight : 1)
                ),
        ];

        // Use half of the spare budget. The rest is for health checks.
        _credit = Math.Min((candidates.Count + PollsPerCycle - 1) / PollsPerCycle, _credit + (spareCalls / 2.0));
        var count = (int)_credit;
        _credit -= count;
        List<NodeDetailRequest> due =
        [
            .. candidates
                .Where(d => !_inFlight.Contains(d.Request))
                .OrderByDescending(d => GetWaitTime(d.Request) * d.Weight)
                .Take(count)
                .Select(d => d.Request),
        ];
        foreach (var request in due)
        {
            _lastRequestedAt[request] = clock.GetTimestamp();
            _inFlight.Add(request);
        }

        return due;
    }

    public void Complete(NodeDetailRequest request) => _inFlight.Remove(request);

    /// <summary>Discards all in-flight requests.</summary>
    public void Reset() => _inFlight.Clear();

    private TimeSpan GetWaitTime(NodeDetailRequest request) =>
        _lastRequestedAt.TryGetValue(request, out var at) ? clock.GetElapsedTime(at) : InitialWaitTime;
}
