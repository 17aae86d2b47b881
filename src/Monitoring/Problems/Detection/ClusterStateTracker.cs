using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>A request to ask a node why one of its guests has stopped or paused without explanation.</summary>
internal sealed record GuestProbeRequest(GuestView Guest, bool IsHalted, GuestSighting? LastRunning);

/// <summary>
/// The result of one evaluation. While the cluster is unreachable, earlier problems are assumed to persist.
/// </summary>
/// <param name="Conditions">The conditions, one per kind and target.</param>
/// <param name="IsUnreachable">Whether the cluster is unreachable.</param>
/// <param name="ProbeRequests">The guests that need a probe.</param>
/// <param name="IsSettled">Whether all state restored from before the server started has been rechecked.</param>
internal sealed record EvaluationResult(
    IReadOnlyList<AlertCondition> Conditions,
    bool IsUnreachable,
    IReadOnlyList<GuestProbeRequest> ProbeRequests,
    bool IsSettled
)
{
    /// <summary>The guests and nodes that are expected to be running. Null while the cluster is unreachable.</summary>
    public IReadOnlyList<LastKnownState>? LastKnown { get; init; }
}

/// <summary>
/// Detects lost quorum in one cluster, and runs a <see cref="NodeTracker"/> for each node and a
/// <see cref="GuestCrashDetector"/> for each guest. It does no I/O and reads no clock, so the same inputs give the same
/// results.
/// </summary>
[AlertKind(AlertKinds.GuestCrashed, "stopped unexpectedly", Cleared = "{name} is running again.")]
[AlertKind(
    AlertKinds.MassCrash,
    "has many guests that stopped unexpectedly",
    Cleared = "The guests are running again or are intentionally off."
)]
[AlertKind(AlertKinds.GuestFlapping, "keeps crashing", Cleared = "{name} has not crashed recently.")]
[AlertKind(AlertKinds.GuestPaused, "is paused", Cleared = "{name} is running again.")]
[AlertKind(AlertKinds.GuestDiskError, "is halted by an I/O error", Cleared = "{name} is running again.")]
[AlertKind(AlertKinds.GuestInternalError, "is halted by an internal error", Cleared = "{name} is running again.")]
[AlertKind(
    AlertKinds.GuestMissing,
    "is no longer listed by Proxmox",
    Cleared = "{name} is listed again or was removed."
)]
[AlertKind(AlertKinds.GuestUnreachable, "is in an unknown state", Cleared = "{name} is reachable again.")]
[AlertKind(
    AlertKinds.NodeOffline,
    "is offline",
    Cleared = "{name} is online again, is intentionally off, or was removed."
)]
[AlertKind(
    AlertKinds.NodeMissing,
    "is no longer listed by Proxmox",
    Cleared = "{name} is listed again or was removed."
)]
[AlertKind(AlertKinds.NodeNotReporting, "does not report its status", Cleared = "The status of {name} is known again.")]
[AlertKind(AlertKinds.QuorumLost, "has no quorum", Cleared = "{name} has quorum again.")]
[AlertKind(AlertKinds.ClusterUnreachable, "is unreachable", Cleared = "{name} is reachable again.")]
internal sealed class ClusterStateTracker(IReadOnlyList<Alert> active, IReadOnlyList<LastKnownState> lastKnown)
{
    private readonly RecentTaskTracker _tasks = new();
    private readonly MassCrashTracker _massCrash = new(active);
    private readonly Dictionary<int, GuestCrashDetector> _guests = [];
    private readonly Dictionary<string, NodeTracker> _nodes = new(StringComparer.Ordinal);
    private readonly ILookup<string, Alert> _activeAlerts = active.ToLookup(a => a.Target);

    /// <summary>The states from before the server started. Each is removed when its guest or node is first seen.</summary>
    private readonly Dictionary<string, LastKnownState> _stored = lastKnown.ToDictionary(s => s.Target);
    private HashSet<(string Kind, string Target)> _reported = [.. active.Select(a => (a.Kind, a.Target))];
    private DateTimeOffset? _lastObservedAt;
    private bool _isOutage = active.Any(a => a.Kind == AlertKinds.ClusterUnreachable);
    private bool _noQuorum = active.Any(a => a.Kind == AlertKinds.QuorumLost);

    public static IReadOnlySet<string> Kinds { get; } = AlertCatalog.GetDeclaredKinds(typeof(ClusterStateTracker));

    /// <summary>Returns null until the cluster has been read or found to be unreachable.</summary>
    public EvaluationResult? Evaluate(ClusterView view, EvaluationContext context)
    {
        if (view.Header.UnreachableSince is { } since)
        {
            var isRebooting = view.Nodes is [var onlyNode] && context.RebootingNodes.Contains(onlyNode.Name);

            // Only an answer ends an outage. An attempt to start the cluster does not.
            _isOutage |= !isRebooting && !context.IsClusterShutDown;
            return new(
                _isOutage ? [CreateUnreachableCondition(view, since)] : [],
                IsUnreachable: true,
                [],
                IsSettled: false
            );
        }

        if (view.Header.ObservedAt is null)
        {
            return null;
        }

        _isOutage = false;
        var isNewPoll = view.Header.ObservedAt != _lastObservedAt;
        _lastObservedAt = view.Header.ObservedAt;
        _tasks.Update(view.Tasks, context.Elapsed);
        List<AlertCondition> conditions = [];
        if (view.Header.Quorate is { } quorate)
        {
            // The plan of a reboot states when it costs quorum.
            _noQuorum = !quorate && (_noQuorum || (context.RebootingNodes.Count == 0 && !context.IsClusterShutDown));
        }

        if (_noQuorum)
        {
            conditions.Add(
                new(
                    AlertKinds.QuorumLost,
                    ResourceRef.Cluster,
                    null,
                    view.Header.Name,
                    AlertSeverity.Critical,
                    $"{view.Header.Name} has lost quorum. Nothing can be started or changed until quorum is restored.",
                    [Evidence.ForMismatch("quorate", "no", "yes", view.Header.ObservedAt)]
                )
            );
        }

        List<LastKnownState> expectedUp = [];
        var unreachableNodes = new Dictionary<string, AlertCondition?>(StringComparer.Ordinal);
        foreach (var node in view.Nodes)
        {
            if (!_nodes.TryGetValue(node.Name, out var tracker))
            {
                _nodes[node.Name] = tracker = RestoreNode(node);
            }

            var condition = tracker.Evaluate(
                node,
                isNewPoll,
                () =>
                    context.FindShutdown(node.Ref, node.Name) is not null
                    || (node.Missing && context.HasOwnWindow(node.Ref))
                    || _tasks.FindNodeShutdown(node.Name, context.Elapsed) is not null,
                () => _tasks.IsBlockingStatistics(node.Name, context.Elapsed),
                context
            );
            if (tracker.LastKnown is { } nodeState)
            {
                expectedUp.Add(nodeState);
            }

            if (condition is not null && IsPostponed(condition, context))
            {
                condition = null;
            }

            // Without quorum, an offline node cannot be distinguished from a partitioned one, so all are grouped under
            // the quorum alert.
            if (_noQuorum && condition is not null)
            {
                condition = condition with { Parent = (AlertKinds.QuorumLost, ResourceRef.Cluster) };
            }

            if (condition is not null)
            {
                conditions.Add(condition);
            }

            if (node.Status is not NodeStatus.Online)
            {
                unreachableNodes[node.Name] = condition;
            }
        }

        // A node that joins under the name of a removed one starts afresh.
        foreach (var removed in _nodes.Keys.Except(view.Nodes.Select(node => node.Name)).ToList())
        {
            _nodes.Remove(removed);
        }

        List<GuestProbeRequest> probeRequests = [];
        foreach (var guest in view.Guests)
        {
            if (guest.Template)
            {
                continue;
            }

            if (!_guests.TryGetValue(guest.Vmid, out var detector))
            {
                _guests[guest.Vmid] = detector = GuestConditions.RestoreDetector(_activeAlerts[guest.Ref], context);
                if (_stored.Remove(guest.Ref, out var stored))
                {
                    detector.Restore(stored);
                }
            }

            if (Evaluate(view, guest, detector, unreachableNodes, isNewPoll, context))
            {
                probeRequests.Add(new(guest, detector.State is TrackedGuestState.Halted, detector.LastRunning));
            }

            if (detector.LastKnown is { } guestState)
            {
                expectedUp.Add(guestState);
            }

            if (GuestConditions.Evaluate(guest, detector, unreachableNodes, context) is not { } condition)
            {
                continue;
            }

            if (detector.Problem == condition && IsPostponed(condition, context))
            {
                // Stops during maintenance are no crash loop.
                detector.Crashes.Clear();
                continue;
            }

            var isHidden = unreachableNodes.ContainsKey(guest.Node) || context.IsShutDown(guest.Ref, guest.Node);
            var isEarlier = isHidden && detector.Problem == condition;
            conditions.Add(isEarlier ? condition with { Measurement = MeasuredItem.Missing } : condition);
        }

        var pendingProbes = _guests.Values.Count(g => g is { State: TrackedGuestState.Investigating, StopInfo: null });
        _massCrash.Group(conditions, _reported, pendingProbes, view.Header.Name, context);
        _reported = [.. conditions.Select(condition => condition.Key)];

        if (unreachableNodes.Count > 0)
        {
            AffectedGuests.AddToOutages(conditions);
        }

        if (_guests.Count > view.Guests.Count)
        {
            foreach (
                var removedVmid in _guests
                    .Keys.Where(v => ClusterSnapshot.Find(view.Guests, g => g.Vmid.CompareTo(v)) is null)
                    .ToList()
            )
            {
                _guests.Remove(removedVmid);
            }
        }

        return new(conditions, IsUnreachable: false, probeRequests, !_guests.Values.Any(g => g.IsRestored))
        {
            LastKnown = expectedUp,
        };
    }

    /// <summary>Marks a requested probe as started. The guest then waits for its result without a timeout.</summary>
    public void BeginProbe(int vmid) => _guests.GetValueOrDefault(vmid)?.BeginProbe();

    /// <summary>Records why a guest stopped. Takes effect in the next evaluation.</summary>
    public void CompleteProbe(int vmid, GuestStopAnalysis stopInfo) =>
        _guests.GetValueOrDefault(vmid)?.CompleteProbe(stopInfo);

    /// <summary>Records whether a guest was paused intentionally. Takes effect in the next evaluation.</summary>
    public void CompleteProbe(int vmid, bool isIntentional) =>
        _guests.GetValueOrDefault(vmid)?.CompleteProbe(isIntentional);

    /// <summary>
    /// Nodes and guests are tracked during a maintenance window as at any other time, so a problem that outlasts the
    /// window is reported at its end. An earlier alert stays, unless the window is for its own target.
    /// </summary>
    private bool IsPostponed(AlertCondition condition, EvaluationContext context) =>
        context.IsInWindow(condition.Target, condition.Node)
        && (!_reported.Contains(condition.Key) || context.HasOwnWindow(condition.Target));

    private NodeTracker RestoreNode(NodeView node)
    {
        var target = node.Ref;
        // The node may have been shut down while the server was not running.
        var wasUp = _stored.Remove(target) && !_tasks.EndsWithShutdown(node.Name);
        var alert = _activeAlerts[target]
            .FirstOrDefault(a =>
                a.Kind is AlertKinds.NodeOffline or AlertKinds.NodeMissing or AlertKinds.NodeNotReporting
            );
        return new(node.Name, wasUp, alert);
    }

    private bool Evaluate(
        ClusterView view,
        GuestView guest,
        GuestCrashDetector detector,
        Dictionary<string, AlertCondition?> unreachableNodes,
        bool isNewPoll,
        EvaluationContext context
    )
    {
        if (!guest.Missing)
        {
            detector.MissedPolls = 0;
        }
        else if (isNewPoll)
        {
            detector.MissedPolls++;
        }

        var observed =
            guest.Missing || unreachableNodes.ContainsKey(guest.Node)
                ? ObservedGuestState.Unknown
                : guest.Status switch
                {
                    GuestStatus.Running => ObservedGuestState.Running,
                    GuestStatus.Paused => ObservedGuestState.Paused,
                    GuestStatus.Unknown => ObservedGuestState.Unknown,
                    _ => ObservedGuestState.Stopped,
                };
        var needsProbe = false;
        if (observed is not ObservedGuestState.Running || detector.State is not TrackedGuestState.Running)
        {
            var node = ClusterSnapshot.Find(view.Nodes, n => string.CompareOrdinal(n.Name, guest.Node));
            // Stale statistics say nothing about a guest, so its state and its alert stay as they are.
            // Neither does the outage of its node end an earlier crash.
            var hasCrashed = detector is { State: TrackedGuestState.Crashed, IsRestored: false } && !guest.Missing;
            if (
                node is { Status: NodeStatus.Unknown, StaleSince: not null }
                || (hasCrashed && observed is ObservedGuestState.Unknown)
            )
            {
                return false;
            }

            var explanation = ExplainDowntime(guest, detector, observed, context);
            needsProbe = detector.Update(guest, observed, explanation, node?.StartedAt, context);
        }

        if (observed is ObservedGuestState.Running)
        {
            detector.RecordRunning(guest, context.Now);
        }

        if (guest.Lock is not null || observed is ObservedGuestState.Running)
        {
            detector.Lock = guest.Lock;
        }

        return needsProbe;
    }

    private DowntimeExplanation ExplainDowntime(
        GuestView guest,
        GuestCrashDetector detector,
        ObservedGuestState observed,
        EvaluationContext context
    )
    {
        var isFault = HaltReasons.IsFault(guest.Halt);
        var wasAlreadyOff = detector.State is TrackedGuestState.Off or TrackedGuestState.New;
        if (observed is ObservedGuestState.Running or ObservedGuestState.Unknown || (wasAlreadyOff && !isFault))
        {
            return DowntimeExplanation.None;
        }

        // A shutdown stops what is running. It does not say that a crashed guest may stay off.
        var hasCrashed = detector.State is TrackedGuestState.Crashed;
        if (hasCrashed && context.IsShutDown(guest.Ref, guest.Node))
        {
            return DowntimeExplanation.None;
        }

        // A completed start does not explain the stop of a guest that has run since. The alert waits for the grace period.
        var hasRun =
            detector.State
            is TrackedGuestState.Running
                or TrackedGuestState.Investigating
                or TrackedGuestState.Interrupted
                or TrackedGuestState.Halted;
        var findShutdown = hasRun ? context.FindOngoingShutdown : context.FindShutdown;
        if (findShutdown(guest.Ref, guest.Node) is { } shutdown)
        {
            return new(DowntimeReason.Requested, shutdown);
        }

        // No task explains a fault.
        var explanation = isFault
            ? DowntimeExplanation.None
            : _tasks.ExplainStop(guest, detector.Lock, context.Elapsed);
        return hasCrashed && explanation.Reason is DowntimeReason.NodeShutdown ? DowntimeExplanation.None : explanation;
    }

    private static AlertCondition CreateUnreachableCondition(ClusterView view, DateTimeOffset since) =>
        new(
            AlertKinds.ClusterUnreachable,
            ResourceRef.Cluster,
            null,
            view.Header.Name,
            AlertSeverity.Critical,
            $"{view.Header.Name} is unreachable: {view.Header.ErrorDescription ?? "no response"}",
            [new("last response", Timestamps.FormatExact(since), "3 failed polls", since)]
        );
}
