using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Detects that a guest has crashed, as opposed to being shut down, backed up or migrated. Stateful: use one instance
/// per guest.
/// </summary>
/// <remarks>
/// When a running guest stops, <see cref="RecentTaskTracker"/> looks for a task that explains the stop. Without one,
/// <see cref="GuestStopAnalyzer"/> probes the guest's node. If the probe finds no requested stop either, the state
/// becomes <see cref="TrackedGuestState.Crashed"/> and <see cref="GuestConditions"/> creates the alert condition.
/// </remarks>
internal sealed class GuestCrashDetector
{
    [Limit("Crashes of a guest that count as a crash loop")]
    public const int CrashLoopCount = 3;

    [Limit("Period in which the crashes of a crash loop are counted")]
    public static readonly TimeSpan CrashLoopWindow = TimeSpan.FromMinutes(10);

    [Limit("Time in which a guest that a task stopped temporarily must be running again")]
    private static readonly TimeSpan GraceAfterTask = TimeSpan.FromSeconds(60);

    [Limit("Time after its node's boot in which a guest that starts at boot must be running")]
    private static readonly TimeSpan GraceAfterBoot = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan GraceForHa = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(15);

    /// <summary>How long the cluster resource list may still show a restarted guest as stopped. After that, it is stale.</summary>
    private static readonly TimeSpan MaxListLag = TimeSpan.FromSeconds(60);

    public TrackedGuestState State { get; private set; } = TrackedGuestState.New;
    public string? Lock { get; set; }
    public int MissedPolls { get; set; }

    /// <summary>The monotonic time at which the guest stopped, halted or became unreachable.</summary>
    public TimeSpan ChangedAt { get; private set; }
    public DateTimeOffset ChangedAtUtc { get; private set; }

    /// <summary>A description of the task or event that interrupted the guest.</summary>
    public string? InterruptedBy { get; private set; }
    public GuestStopAnalysis? StopInfo { get; private set; }

    /// <summary>The QEMU status that explains why the guest is halted.</summary>
    public string? Halt { get; private set; }
    public bool IsAfterNodeBoot { get; private set; }

    /// <summary>The guest's own problem, as last reported.</summary>
    public AlertCondition? Problem { get; set; }

    /// <summary>The guest's node became unreachable, and the guest's state has not been established since.</summary>
    public bool IsInOutage { get; private set; }
    public List<TimeSpan> Crashes { get; } = [];
    private TimeSpan _graceUntil;
    private bool _stoppedWithNode;
    private bool _probeRequested;
    private bool _pauseIsIntentional;
    private TimeSpan _investigatingSince;
    private LastKnownState? _lastRun;
    private DateTimeOffset? _lastRunningAt;

    /// <summary>Whether a service check or a tag says that the guest should be running.</summary>
    private bool _isWatched;

    /// <summary>The state to store, or null if the guest is intentionally off.</summary>
    public LastKnownState? LastKnown => State is TrackedGuestState.Off && !_stoppedWithNode ? null : _lastRun;

    public GuestSighting? LastRunning =>
        _lastRun is not null && _lastRunningAt is { } at ? new(_lastRun.Node, at, _lastRun.StartedAt) : null;

    /// <summary>The guest was down when the server stopped, and has not been rechecked since.</summary>
    public bool IsRestored { get; private set; }

    /// <summary>
    /// A guest that is still down after a crash loop stays in the loop: it has had no new crashes only because it was
    /// not started.
    /// </summary>
    public bool IsInCrashLoop(TimeSpan at)
    {
        if (State is TrackedGuestState.Crashed or TrackedGuestState.Investigating && Crashes.Count >= CrashLoopCount)
        {
            return true;
        }

        Crashes.RemoveAll(c => at - c > CrashLoopWindow);
        return Crashes.Count >= CrashLoopCount;
    }

    /// <summary>Restores the state from an alert that was active when the server stopped.</summary>
    public void Restore(
        TrackedGuestState state,
        int crashes,
        GuestStopAnalysis? stopInfo,
        TimeSpan at,
        DateTimeOffset now,
        GuestStopFacts? facts = null
    )
    {
        InterruptedBy = facts?.InterruptedBy;
        IsAfterNodeBoot = facts?.IsAfterNodeBoot is true;
        State = state;
        StopInfo = stopInfo;
        ChangedAt = at;
        ChangedAtUtc = now;
        Crashes.AddRange(Enumerable.Repeat(at, crashes));
        // A user may have started the guest and shut it down in the meantime.
        IsRestored = state is TrackedGuestState.Crashed;
    }

    /// <summary>Restores the state of a halted guest.</summary>
    public void Restore(string? halt, TimeSpan at, DateTimeOffset now)
    {
        Restore(TrackedGuestState.Halted, 0, null, at, now);
        Halt = halt;
    }

    /// <summary>Restores a guest that was expected to be running when the server stopped.</summary>
    public void Restore(LastKnownState stored)
    {
        _lastRun = stored;
        _lastRunningAt = stored.StartedAt;
        if (State is TrackedGuestState.New)
        {
            State = TrackedGuestState.Running;
        }
    }

    /// <summary>Notes that the guest is running. <see cref="LastKnown"/> changes only after a start or a migration.</summary>
    public void RecordRunning(GuestView guest, DateTimeOffset now)
    {
        _lastRunningAt = now;
        var hasRestarted = (guest.StartedAt - _lastRun?.StartedAt)?.Duration() >= UptimeTracker.StartJitter;
        if (_lastRun?.Node != guest.Node || hasRestarted)
        {
            _lastRun = new(guest.Ref, guest.Node, guest.StartedAt ?? now);
        }
    }

    /// <summary>Whether the guest is paused and a probe is still finding out if that was intentional.</summary>
    public bool IsProbePending(TimeSpan at) => !HaltReasons.IsFault(Halt) && at <= _graceUntil;

    /// <param name="guest">The current state of the guest.</param>
    /// <param name="observed">Its simplified status.</param>
    /// <param name="explanation">The explanation from tasks and shutdowns.</param>
    /// <param name="nodeStartedAt">When the guest's node booted, or null if that is unknown.</param>
    /// <param name="context">The time and the service checks.</param>
    /// <returns>Whether the guest has just stopped or halted and needs a probe.</returns>
    public bool Update(
        GuestView guest,
        ObservedGuestState observed,
        DowntimeExplanation explanation,
        DateTimeOffset? nodeStartedAt,
        EvaluationContext context
    )
    {
        var at = context.Elapsed;
        if (observed is ObservedGuestState.Stopped && State is not (TrackedGuestState.Off or TrackedGuestState.New))
        {
            _isWatched = guest.Tags.Contains(Guardrails.KeepRunningTag) || context.HasServiceCheck(guest.Vmid);
            CheckForNodeBoot(guest, nodeStartedAt);
        }

        if (guest.Halt is { } halt)
        {
            // A fault is never intentional, even if the guest was paused before or was never seen running.
            if (HaltReasons.IsFault(halt) && halt != Halt && State is TrackedGuestState.Off or TrackedGuestState.New)
            {
                State = TrackedGuestState.Running;
            }

            Halt = halt;
        }

        var previous = State;
        var reason = DetermineReason(guest, explanation, at);
        State = GuestTransitions.Next(previous, observed, reason);
        if (State == previous)
        {
            var needsProbe = IsRestored && !_probeRequested;
            _probeRequested |= needsProbe;
            return needsProbe;
        }

        IsRestored = false;
        IsInOutage =
            State is TrackedGuestState.Unreachable
            || IsInOutage && State is TrackedGuestState.Interrupted or TrackedGuestState.Investigating;
        _stoppedWithNode = reason is DowntimeReason.NodeShutdown;
        if (
            previous is TrackedGuestState.Running or TrackedGuestState.New
            || State is TrackedGuestState.Running or TrackedGuestState.Unreachable
        )
        {
            ChangedAt = at;
            ChangedAtUtc = context.Now;
        }

        switch (State)
        {
            case TrackedGuestState.Running:
                StopInfo = null;
                Halt = null;
                InterruptedBy = null;
                IsAfterNodeBoot = false;
                // Without an uptime, the start time of the previous run would suggest a reboot of the node.
                _lastRun = guest.StartedAt is null ? null : _lastRun;
                break;
            case TrackedGuestState.Interrupted:
                // A node can reboot between two polls without being seen offline.
                IsAfterNodeBoot = previous is TrackedGuestState.Unreachable || explanation.IsNodeBoot;
                InterruptedBy = IsAfterNodeBoot
                    ? $"the boot of {guest.Node}"
                    : explanation.Description ?? "an HA restart";
                _graceUntil = at + GetGracePeriod(explanation.Reason);
                break;
            case TrackedGuestState.Off:
                // An intentional stop resets the crash count.
                Crashes.Clear();
                break;
            case TrackedGuestState.Crashed:
                Crashes.Add(at);
                break;
            case TrackedGuestState.Investigating or TrackedGuestState.Halted:
                StopInfo = null;
                _pauseIsIntentional = false;
                _investigatingSince = at;
                _graceUntil = at + ProbeTimeout;
                return State is TrackedGuestState.Investigating || !HaltReasons.IsFault(Halt);
        }

        return false;
    }

    /// <summary>Suppresses alerts until the probe that has just started completes.</summary>
    public void BeginProbe() => _graceUntil = TimeSpan.MaxValue;

    public void CompleteProbe(GuestStopAnalysis stopInfo)
    {
        StopInfo = (IsRestored, StopInfo?.Cause, stopInfo.Cause) switch
        {
            // A guest that crashed and was later shut down from inside must have been restarted in between.
            (true, GuestStopCause.Crashed, GuestStopCause.ShutDownFromInside) when !IsExpectedToRun(stopInfo) =>
                stopInfo with
                {
                    Cause = GuestStopCause.Requested,
                },
            (true, _, GuestStopCause.Unknown) => StopInfo,
            _ => stopInfo,
        };
        IsRestored = false;
        if (IsAfterNodeBoot && stopInfo.RanSinceNodeBoot)
        {
            IsAfterNodeBoot = false;
            InterruptedBy = null;
        }
    }

    public void CompleteProbe(bool isIntentional)
    {
        _pauseIsIntentional = isIntentional;
        _graceUntil = TimeSpan.MinValue;
    }

    /// <summary>Whether a stop without a task is a problem even if nothing shows a crash.</summary>
    private bool IsExpectedToRun(GuestStopAnalysis stopInfo) => _isWatched || stopInfo.StartsOnBoot is not false;

    /// <summary>
    /// A node can reboot unseen, while the server is down. It can also stop reporting without a reboot. Its boot time
    /// decides whether a stopped guest waits for the node to start it, or is probed at once.
    /// </summary>
    private void CheckForNodeBoot(GuestView guest, DateTimeOffset? nodeStartedAt)
    {
        if (
            State is TrackedGuestState.Running or TrackedGuestState.Unreachable
            && _lastRun?.Node == guest.Node
            && nodeStartedAt - _lastRun.StartedAt is { } bootedAfter
        )
        {
            State = bootedAfter > UptimeTracker.StartJitter ? TrackedGuestState.Unreachable : TrackedGuestState.Running;
        }
    }

    private TimeSpan GetGracePeriod(DowntimeReason reason)
    {
        if (IsAfterNodeBoot)
        {
            return GraceAfterBoot;
        }

        return reason is DowntimeReason.Temporary ? GraceAfterTask : GraceForHa;
    }

    private DowntimeReason DetermineReason(GuestView guest, DowntimeExplanation explanation, TimeSpan at)
    {
        if (State is TrackedGuestState.Off)
        {
            return _stoppedWithNode ? DowntimeReason.NodeShutdown : DowntimeReason.None;
        }

        if (explanation.Reason is DowntimeReason.NodeShutdown)
        {
            return DowntimeReason.NodeShutdown;
        }

        if (
            explanation.Reason is DowntimeReason.Requested
            || guest.Status is GuestStatus.Suspended
            || guest.Halt is HaltReasons.Asleep
            || guest.HaState is "stopped" or "request_stop" or "disabled"
        )
        {
            return DowntimeReason.Requested;
        }

        switch (State)
        {
            case TrackedGuestState.Interrupted when HaltReasons.IsFault(guest.Halt):
                return DowntimeReason.Overdue;
            case TrackedGuestState.Interrupted when explanation.Reason is DowntimeReason.Temporary:
                _graceUntil = _graceUntil > at + GraceAfterTask ? _graceUntil : at + GraceAfterTask;
                return DowntimeReason.Temporary;
            case TrackedGuestState.Interrupted:
                return at > _graceUntil ? DowntimeReason.Overdue : DowntimeReason.Temporary;
            case TrackedGuestState.Investigating when explanation.Reason is DowntimeReason.Temporary:
                return DowntimeReason.Temporary;
            case TrackedGuestState.Investigating:
                return StopInfo switch
                {
                    // If the node rebooted, the stop request came from the node's own shutdown.
                    { Cause: GuestStopCause.Requested } when !IsAfterNodeBoot => DowntimeReason.Requested,
                    // A guest without "Start at boot" is expected to stay off after its node reboots.
                    { StartsOnBoot: false, Cause: GuestStopCause.Requested } => DowntimeReason.Requested,
                    { StartsOnBoot: false } when IsAfterNodeBoot && !_isWatched => DowntimeReason.Requested,
                    // A killed process leaves the same journal lines as a shutdown from inside.
                    { Cause: GuestStopCause.ShutDownFromInside }
                        when InterruptedBy is null && !IsExpectedToRun(StopInfo) => DowntimeReason.Requested,
                    { IsRunningAgain: true } when at - _investigatingSince <= MaxListLag => DowntimeReason.None,
                    null when at <= _graceUntil => DowntimeReason.None,
                    _ => DowntimeReason.Crashed,
                };
            case TrackedGuestState.Crashed when StopInfo is { Cause: GuestStopCause.Requested } && !IsAfterNodeBoot:
            case TrackedGuestState.Halted when _pauseIsIntentional && !HaltReasons.IsFault(guest.Halt):
                return DowntimeReason.Requested;
            case TrackedGuestState.Running
                when explanation.Reason is not DowntimeReason.Temporary
                    && guest.Status is not GuestStatus.Paused
                    && guest.HaState is { Length: > 0 } and not ("ignored" or "error"):
                // HA restarts the guest on this node or another.
                return DowntimeReason.Temporary;
            default:
                return explanation.Reason;
        }
    }
}
