using System.Globalization;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>The inputs of an evaluation other than the cluster state.</summary>
/// <param name="Elapsed">The monotonic time.</param>
/// <param name="Now">The wall-clock time.</param>
/// <param name="FindMaintenance">
/// Given a target and its node, describes the active maintenance window, or returns null if there is none.
/// </param>
internal sealed record EvaluationContext(
    TimeSpan Elapsed,
    DateTimeOffset Now,
    Func<string, string?, string?> FindMaintenance
)
{
    public static EvaluationContext WithoutMaintenance(TimeSpan at, DateTimeOffset now) =>
        new(at, now, static (_, _) => null);
}

/// <summary>A request to ask a node why one of its guests has stopped or paused without explanation.</summary>
internal sealed record GuestProbeRequest(GuestView Guest, bool IsHalted);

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
);

/// <summary>
/// Detects crashed guests, offline nodes and lost quorum in one cluster. It does no I/O and reads no clock, so the same
/// inputs give the same results.
/// </summary>
internal sealed class ClusterStateTracker(IReadOnlyList<Alert> active)
{
    private const int MissedPollsBeforeAlert = 3;
    private const string StartAtBootLabel = "starts with its node";
    private const string StateLabel = "state";
    private readonly RecentTaskTracker _tasks = new();
    private readonly Dictionary<int, GuestTracker> _guests = [];
    private readonly Dictionary<string, NodeTracker> _nodes = new(StringComparer.Ordinal);
    private readonly ILookup<string, Alert> _activeAlerts = active.ToLookup(a => a.Target);
    private DateTimeOffset? _lastObservedAt;
    private bool _noQuorum = active.Any(a => a.Kind == AlertKinds.QuorumLost);

    /// <summary>The alert kinds that this class evaluates.</summary>
    public static IReadOnlySet<string> HandledKinds { get; } =
        new HashSet<string>
        {
            AlertKinds.GuestCrashed,
            AlertKinds.GuestFlapping,
            AlertKinds.GuestPaused,
            AlertKinds.GuestDiskError,
            AlertKinds.GuestInternalError,
            AlertKinds.GuestMissing,
            AlertKinds.GuestUnreachable,
            AlertKinds.NodeOffline,
            AlertKinds.NodeMissing,
            AlertKinds.NodeNotReporting,
            AlertKinds.QuorumLost,
            AlertKinds.ClusterUnreachable,
        };

    /// <summary>Returns null until the cluster has been read or found to be unreachable.</summary>
    public EvaluationResult? Evaluate(ClusterView view, EvaluationContext context)
    {
        if (view.Header.BlindSince is { } since)
        {
            return new([CreateUnreachableCondition(view, since)], IsUnreachable: true, [], IsSettled: false);
        }

        if (view.Header.ObservedAt is null)
        {
            return null;
        }

        var isNewPoll = view.Header.ObservedAt != _lastObservedAt;
        _lastObservedAt = view.Header.ObservedAt;
        _tasks.Update(view.Tasks, context.Elapsed);
        List<AlertCondition> conditions = [];
        if (view.Header.Quorate is { } quorate)
        {
            _noQuorum = !quorate;
        }

        if (_noQuorum)
        {
            conditions.Add(
                new(
                    AlertKinds.QuorumLost,
                    "cluster",
                    null,
                    view.Header.Name,
                    AlertSeverity.Critical,
                    $"{view.Header.Name} has lost quorum. Nothing can be started or changed until quorum is restored.",
                    [new("quorate", "no", "yes", view.Header.ObservedAt)]
                )
            );
        }

        var unreachableNodes = new Dictionary<string, AlertCondition?>(StringComparer.Ordinal);
        foreach (var node in view.Nodes)
        {
            if (!_nodes.TryGetValue(node.Name, out var tracker))
            {
                _nodes[node.Name] = tracker = new(
                    _activeAlerts[$"node/{node.Name}"]
                        .Any(a => a.Kind is AlertKinds.NodeOffline or AlertKinds.NodeMissing)
                );
            }

            var condition = tracker.Evaluate(
                node,
                isNewPoll,
                () =>
                    context.FindMaintenance($"node/{node.Name}", node.Name)
                    ?? _tasks.FindNodeShutdown(node.Name, context.Elapsed),
                context.Now
            );
            // Without quorum, an offline node cannot be distinguished from a partitioned one, so all are grouped under
            // the quorum alert.
            if (_noQuorum && condition is not null)
            {
                condition = condition with { Parent = (AlertKinds.QuorumLost, "cluster") };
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

        List<GuestProbeRequest> probeRequests = [];
        foreach (var guest in view.Guests)
        {
            if (guest.Template)
            {
                continue;
            }

            if (!_guests.TryGetValue(guest.Vmid, out var tracker))
            {
                _guests[guest.Vmid] = tracker = CreateGuestTracker(guest, context);
            }

            if (Evaluate(guest, tracker, unreachableNodes, isNewPoll, context))
            {
                probeRequests.Add(new(guest, tracker.State is TrackedGuestState.Halted));
            }

            AddGuestConditions(guest, tracker, unreachableNodes, context, conditions);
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

        return new(conditions, IsUnreachable: false, probeRequests, !_guests.Values.Any(g => g.IsRestored));
    }

    /// <summary>Marks a requested probe as started. The guest then waits for its result without a timeout.</summary>
    public void BeginProbe(int vmid) => _guests.GetValueOrDefault(vmid)?.BeginProbe();

    /// <summary>Records why a guest stopped. Takes effect in the next evaluation.</summary>
    public void CompleteProbe(int vmid, GuestStopAnalysis stopInfo) =>
        _guests.GetValueOrDefault(vmid)?.CompleteProbe(stopInfo);

    /// <summary>Records whether a guest was paused intentionally. Takes effect in the next evaluation.</summary>
    public void CompleteProbe(int vmid, bool isIntentional) =>
        _guests.GetValueOrDefault(vmid)?.CompleteProbe(isIntentional);

    private GuestTracker CreateGuestTracker(GuestView guest, EvaluationContext context)
    {
        var tracker = new GuestTracker();
        var alertsByKind = _activeAlerts[$"guest/{guest.Vmid}"].DistinctBy(a => a.Kind).ToDictionary(a => a.Kind);
        if (alertsByKind.GetValueOrDefault(AlertKinds.GuestFlapping) is { } loop)
        {
            tracker.Restore(
                TrackedGuestState.Crashed,
                GuestTracker.CrashLoopCount,
                RestoreStopInfo(loop),
                context.Elapsed,
                context.Now
            );
        }
        else if (alertsByKind.GetValueOrDefault(AlertKinds.GuestCrashed) is { } crash)
        {
            tracker.Restore(TrackedGuestState.Crashed, 1, RestoreStopInfo(crash), context.Elapsed, context.Now);
        }
        else if (alertsByKind.ContainsKey(AlertKinds.GuestUnreachable))
        {
            tracker.Restore(TrackedGuestState.Unreachable, 0, null, context.Elapsed, context.Now);
        }
        else if (
            alertsByKind.Values.FirstOrDefault(a =>
                a.Kind is AlertKinds.GuestPaused or AlertKinds.GuestDiskError or AlertKinds.GuestInternalError
            ) is
            { } halt
        )
        {
            tracker.Restore(halt.Why.FirstOrDefault(w => w.What == StateLabel)?.Seen, context.Elapsed, context.Now);
        }

        return tracker;
    }

    /// <summary>Reads how the guest stopped from an alert's evidence. The inverse of <see cref="GetStopEvidence"/>.</summary>
    private static GuestStopAnalysis RestoreStopInfo(Alert alert)
    {
        var proof = alert.Why.FirstOrDefault(w => w.What == Evidence.ProofOfCrash)?.Seen;
        return new(
            proof is null ? GuestStopCause.Unknown : GuestStopCause.Crashed,
            proof,
            alert.Why.FirstOrDefault(w => w.What == StartAtBootLabel)?.Seen switch
            {
                "yes" => true,
                "no" => false,
                _ => null,
            }
        );
    }

    private bool Evaluate(
        GuestView guest,
        GuestTracker tracker,
        Dictionary<string, AlertCondition?> unreachableNodes,
        bool isNewPoll,
        EvaluationContext context
    )
    {
        if (!guest.Missing)
        {
            tracker.MissedPolls = 0;
        }
        else if (isNewPoll)
        {
            tracker.MissedPolls++;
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
        if (observed is not ObservedGuestState.Running || tracker.State is not TrackedGuestState.Running)
        {
            var explanation =
                observed is ObservedGuestState.Running or ObservedGuestState.Unknown
                || tracker.State is TrackedGuestState.Off or TrackedGuestState.New && !HaltReasons.IsFault(guest.Halt)
                    ? (DowntimeReason.None, null)
                : context.FindMaintenance($"guest/{guest.Vmid}", guest.Node) is { } window
                    ? (DowntimeReason.Requested, window)
                // No task explains a fault.
                : HaltReasons.IsFault(guest.Halt) ? (DowntimeReason.None, null)
                : _tasks.ExplainStop(guest, tracker.Lock, context.Elapsed);
            needsProbe = tracker.Update(guest, observed, explanation, context.Elapsed, context.Now);
        }

        if (guest.Lock is not null || observed is ObservedGuestState.Running)
        {
            tracker.Lock = guest.Lock;
        }

        return needsProbe;
    }

    private static void AddGuestConditions(
        GuestView guest,
        GuestTracker tracker,
        Dictionary<string, AlertCondition?> unreachableNodes,
        EvaluationContext context,
        List<AlertCondition> conditions
    )
    {
        if (tracker is { State: TrackedGuestState.Running or TrackedGuestState.Off, MissedPolls: 0, Crashes.Count: 0 })
        {
            return;
        }

        var name = string.Create(CultureInfo.InvariantCulture, $"{guest.Name} ({guest.Vmid})");
        if (tracker.MissedPolls >= MissedPollsBeforeAlert)
        {
            conditions.Add(
                CreateCondition(
                    AlertKinds.GuestMissing,
                    AlertSeverity.Warning,
                    $"{name} is no longer listed, although no task destroyed it.",
                    [new("missing from", $"{tracker.MissedPolls} polls", $"{MissedPollsBeforeAlert}", context.Now)]
                )
            );
        }
        else if (
            tracker.State is TrackedGuestState.Unreachable
            && unreachableNodes.GetValueOrDefault(guest.Node) is { } node
        )
        {
            conditions.Add(
                CreateCondition(
                    AlertKinds.GuestUnreachable,
                    AlertSeverity.Warning,
                    $"{name} was running on {guest.Node}, which is unreachable.",
                    [new("last seen running", guest.Node, At: tracker.ChangedAtUtc)]
                ) with
                {
                    Parent = node.Key,
                }
            );
        }
        else if (tracker.IsInCrashLoop(context.Elapsed))
        {
            conditions.Add(
                CreateCondition(
                    AlertKinds.GuestFlapping,
                    AlertSeverity.Critical,
                    $"{name} keeps crashing.",
                    [
                        new(
                            "crashes",
                            $"{tracker.Crashes.Count} within {GuestTracker.CrashLoopWindow.TotalMinutes:0} minutes",
                            $"{GuestTracker.CrashLoopCount}",
                            context.Now
                        ),
                        .. GetStopEvidence(tracker),
                    ]
                )
            );
        }
        else if (tracker.State is TrackedGuestState.Crashed)
        {
            var isConfirmed =
                tracker.StopInfo is { Cause: GuestStopCause.Crashed } or { StartsOnBoot: true }
                || tracker is { InterruptedBy: not null, IsAfterNodeBoot: false };
            conditions.Add(
                CreateCondition(
                    AlertKinds.GuestCrashed,
                    isConfirmed ? AlertSeverity.Critical : AlertSeverity.Warning,
                    tracker.InterruptedBy is { } interruption
                        ? $"{name} did not restart after {interruption}."
                        : $"{name} stopped unexpectedly.",
                    GetStopEvidence(tracker)
                )
            );
        }
        else if (tracker.State is TrackedGuestState.Halted && !tracker.IsProbePending(context.Elapsed))
        {
            var isFault = HaltReasons.IsFault(tracker.Halt);
            conditions.Add(
                CreateCondition(
                    tracker.Halt is "io-error" ? AlertKinds.GuestDiskError
                        : isFault ? AlertKinds.GuestInternalError
                        : AlertKinds.GuestPaused,
                    isFault ? AlertSeverity.Critical : AlertSeverity.Warning,
                    $"{name} is {HaltReasons.Describe(tracker.Halt)}{(isFault ? "" : ", and no task requested it")}.",
                    [new(StateLabel, tracker.Halt ?? HaltReasons.Paused, "running", tracker.ChangedAtUtc)]
                )
            );
        }

        AlertCondition CreateCondition(
            string kind,
            AlertSeverity severity,
            string summary,
            IReadOnlyList<Evidence> evidence
        ) => new(kind, $"guest/{guest.Vmid}", guest.Node, name, severity, summary, evidence);
    }

    private static IReadOnlyList<Evidence> GetStopEvidence(GuestTracker tracker) =>
        [
            new(StateLabel, "stopped", "running", tracker.ChangedAtUtc),
            tracker.StopInfo switch
            {
                { Cause: GuestStopCause.Crashed, Evidence: { } proof } => new(Evidence.ProofOfCrash, proof),
                { Cause: GuestStopCause.ShutDownFromInside, Evidence: { } line } => new("node journal", line),
                _ => new("node journal", "no entry, or not readable; the guest may have been shut down from inside"),
            },
            new(
                StartAtBootLabel,
                tracker.StopInfo?.StartsOnBoot switch
                {
                    true => "yes",
                    false => "no",
                    _ => "could not be read",
                }
            ),
        ];

    private static AlertCondition CreateUnreachableCondition(ClusterView view, DateTimeOffset since) =>
        new(
            AlertKinds.ClusterUnreachable,
            "cluster",
            null,
            view.Header.Name,
            AlertSeverity.Critical,
            $"{view.Header.Name} is unreachable: {view.Header.Trouble ?? "no response"}",
            [new("last response", since.ToString("u", CultureInfo.InvariantCulture), "3 failed polls", since)]
        );
}
