using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>
/// Checks the guest state machine against a table. Each state is reached through a realistic sequence of polls.
/// </summary>
public sealed class GuestTransitionTests
{
    /// <summary>
    /// The columns are the previous state, the observed status, the reason and the next state. Unlisted combinations
    /// keep the state.
    /// </summary>
    private const string Table = """
        New            Stopped  any           Off
        New            Paused   any           Off
        New            Running  any           Running
        Running        Stopped  None          Investigating
        Running        Stopped  Requested     Off
        Running        Stopped  NodeShutdown  Off
        Running        Stopped  Temporary     Interrupted
        Running        Paused   None          Halted
        Running        Paused   Requested     Off
        Running        Paused   NodeShutdown  Off
        Running        Paused   Temporary     Interrupted
        Running        Unknown  any           Unreachable
        Off            Running  any           Running
        Interrupted    Running  any           Running
        Interrupted    Stopped  Requested     Off
        Interrupted    Stopped  NodeShutdown  Off
        Interrupted    Stopped  Overdue       Investigating
        Interrupted    Paused   Requested     Off
        Interrupted    Paused   NodeShutdown  Off
        Interrupted    Paused   Overdue       Halted
        Interrupted    Unknown  any           Unreachable
        Investigating  Running  any           Running
        Investigating  Stopped  Requested     Off
        Investigating  Stopped  NodeShutdown  Off
        Investigating  Stopped  Temporary     Interrupted
        Investigating  Stopped  Crashed       Crashed
        Investigating  Paused   any           Halted
        Investigating  Unknown  any           Unreachable
        Crashed        Running  any           Running
        Crashed        Stopped  Requested     Off
        Crashed        Stopped  NodeShutdown  Off
        Crashed        Paused   any           Halted
        Crashed        Unknown  any           Unreachable
        Halted         Running  any           Running
        Halted         Stopped  None          Investigating
        Halted         Stopped  Requested     Off
        Halted         Stopped  NodeShutdown  Off
        Halted         Stopped  Temporary     Interrupted
        Halted         Paused   Requested     Off
        Halted         Paused   NodeShutdown  Off
        Halted         Unknown  any           Unreachable
        Unreachable    Running  any           Running
        Unreachable    Stopped  None          Interrupted
        Unreachable    Stopped  Requested     Off
        Unreachable    Stopped  NodeShutdown  Off
        Unreachable    Stopped  Temporary     Interrupted
        Unreachable    Paused   None          Halted
        Unreachable    Paused   Requested     Off
        Unreachable    Paused   NodeShutdown  Off
        Unreachable    Paused   Temporary     Interrupted
        """;

    /// <summary>The reasons that tasks can give. The others come from a timeout or a probe.</summary>
    private static readonly DowntimeReason[] TaskReasons =
    [
        DowntimeReason.None,
        DowntimeReason.Requested,
        DowntimeReason.NodeShutdown,
        DowntimeReason.Temporary,
    ];
    private static readonly GuestView Guest = TrackerHarness.CreateGuest(101);
    private TimeSpan _at;

    [Fact]
    public void Guest_transitions_match_the_table_exactly()
    {
        var rows = Table
            .Split('\n')
            .Select(l => l.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .ToDictionary(r => (r[0], r[1], r[2]), r => r[3]);
        List<string> mismatches = [];
        foreach (var previous in Enum.GetValues<TrackedGuestState>())
        {
            foreach (var observed in Enum.GetValues<ObservedGuestState>())
            {
                DowntimeReason[] derivedReasons = previous switch
                {
                    TrackedGuestState.Interrupted => [DowntimeReason.Overdue],
                    TrackedGuestState.Investigating => [DowntimeReason.Crashed],
                    _ => [],
                };
                foreach (var reason in TaskReasons.Concat(derivedReasons))
                {
                    var expected = rows.GetValueOrDefault(($"{previous}", $"{observed}", $"{reason}"))
                        ?? rows.GetValueOrDefault(($"{previous}", $"{observed}", "any"))
                        ?? $"{previous}";
                    var tracker = CreateTrackerInState(previous);
                    if (reason is DowntimeReason.Overdue)
                    {
                        _at += TimeSpan.FromHours(1);
                    }

                    if (reason is DowntimeReason.Crashed)
                    {
                        tracker.CompleteProbe(new GuestStopAnalysis(GuestStopCause.Crashed, "segfault", true));
                    }

                    Update(
                        tracker,
                        observed,
                        reason is DowntimeReason.Overdue or DowntimeReason.Crashed ? DowntimeReason.None : reason
                    );
                    if ($"{tracker.State}" != expected)
                    {
                        mismatches.Add($"{previous} {observed} {reason}: {tracker.State}, not {expected}");
                    }
                }
            }
        }

        Assert.Empty(mismatches);
    }

    [Fact]
    public void A_guest_stopped_by_a_node_shutdown_is_expected_to_return_with_the_node()
    {
        var tracker = CreateTrackerInState(TrackedGuestState.Running);
        Update(tracker, ObservedGuestState.Stopped, DowntimeReason.NodeShutdown);
        Update(tracker, ObservedGuestState.Unknown, DowntimeReason.None);
        Assert.Equal(TrackedGuestState.Unreachable, tracker.State);
        Update(tracker, ObservedGuestState.Stopped, DowntimeReason.None);
        Assert.Equal(TrackedGuestState.Interrupted, tracker.State);
    }

    /// <summary>Creates a tracker and drives it into the given state.</summary>
    private GuestCrashDetector CreateTrackerInState(TrackedGuestState state)
    {
        var tracker = new GuestCrashDetector();
        if (state is TrackedGuestState.New)
        {
            return tracker;
        }

        Update(tracker, ObservedGuestState.Running, DowntimeReason.None);
        switch (state)
        {
            case TrackedGuestState.Off:
                Update(tracker, ObservedGuestState.Stopped, DowntimeReason.Requested);
                break;
            case TrackedGuestState.Interrupted:
                Update(tracker, ObservedGuestState.Stopped, DowntimeReason.Temporary);
                break;
            case TrackedGuestState.Unreachable:
                Update(tracker, ObservedGuestState.Unknown, DowntimeReason.None);
                break;
            case TrackedGuestState.Halted:
                Update(tracker, ObservedGuestState.Paused, DowntimeReason.None);
                break;
            case TrackedGuestState.Investigating or TrackedGuestState.Crashed:
                Update(tracker, ObservedGuestState.Stopped, DowntimeReason.None);
                break;
        }

        if (state is TrackedGuestState.Crashed)
        {
            tracker.CompleteProbe(new GuestStopAnalysis(GuestStopCause.Crashed, "segfault", true));
            Update(tracker, ObservedGuestState.Stopped, DowntimeReason.None);
        }

        Assert.Equal(state, tracker.State);
        return tracker;
    }

    private void Update(GuestCrashDetector tracker, ObservedGuestState observed, DowntimeReason reason) =>
        tracker.Update(
            Guest,
            observed,
            new(reason, "a task"),
            null,
            new EvaluationContext(_at += TimeSpan.FromSeconds(1), Readings.Start + _at)
        );
}
