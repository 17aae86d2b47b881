using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Converts between the state of a <see cref="GuestCrashDetector"/> and the alerts of its guest.</summary>
internal static class GuestConditions
{
    private const int MissedPollsBeforeAlert = 3;

    /// <summary>Returns the condition for the guest's state, or null if that state is not a problem.</summary>
    public static AlertCondition? Evaluate(
        GuestView guest,
        GuestCrashDetector detector,
        Dictionary<string, AlertCondition?> unreachableNodes,
        EvaluationContext context
    )
    {
        // An outage of the node does not end a problem that the guest had before.
        if (detector is { IsInOutage: true, Problem: { } earlier, MissedPolls: < MissedPollsBeforeAlert })
        {
            return earlier;
        }

        var condition = Create(guest, detector, unreachableNodes, context);
        detector.Problem = IsOwnProblem(condition?.Kind) ? condition : null;
        return condition;
    }

    private static bool IsOwnProblem(string? kind) => AlertKinds.IsCrash(kind) || IsHalt(kind);

    private static bool IsHalt(string? kind) =>
        kind is AlertKinds.GuestPaused or AlertKinds.GuestDiskError or AlertKinds.GuestInternalError;

    private static AlertCondition? Create(
        GuestView guest,
        GuestCrashDetector detector,
        Dictionary<string, AlertCondition?> unreachableNodes,
        EvaluationContext context
    )
    {
        if (detector is { State: TrackedGuestState.Running or TrackedGuestState.Off, MissedPolls: 0, Crashes.Count: 0 })
        {
            return null;
        }

        var name = guest.LiveName;
        if (detector.MissedPolls >= MissedPollsBeforeAlert)
        {
            return CreateCondition(
                AlertKinds.GuestMissing,
                AlertSeverity.Warning,
                $"{name} is no longer listed, although no task destroyed it.",
                [new("missing from", $"{detector.MissedPolls} polls", $"{MissedPollsBeforeAlert}", context.Now)]
            );
        }

        if (
            detector.State is TrackedGuestState.Unreachable
            && unreachableNodes.GetValueOrDefault(guest.Node) is { } node
        )
        {
            return CreateCondition(
                AlertKinds.GuestUnreachable,
                AlertSeverity.Warning,
                $"{name} was running on {guest.Node}, which is unreachable.",
                [new("last seen running", guest.Node, At: detector.ChangedAtUtc)]
            ) with
            {
                Parent = node.Key,
            };
        }

        if (detector.IsInCrashLoop(context.Elapsed))
        {
            return CreateCondition(
                AlertKinds.GuestFlapping,
                AlertSeverity.Critical,
                $"{name} keeps crashing.",
                [
                    new(
                        "crashes",
                        $"{detector.Crashes.Count} within {Durations.FormatMinutes(GuestCrashDetector.CrashLoopWindow)}",
                        $"{GuestCrashDetector.CrashLoopCount}",
                        context.Now
                    ),
                    .. GetStopEvidence(detector),
                ],
                GetStopFacts(detector)
            );
        }

        if (detector.State is TrackedGuestState.Crashed)
        {
            var isConfirmed =
                detector.StopInfo?.Cause is GuestStopCause.Crashed
                || (
                    detector.IsAfterNodeBoot
                        ? detector.StopInfo?.StartsOnBoot is true
                        : detector.InterruptedBy is not null
                );
            var crashedDuringTask = detector is { StopInfo.Cause: GuestStopCause.Crashed, IsAfterNodeBoot: false };
            return CreateCondition(
                AlertKinds.GuestCrashed,
                isConfirmed ? AlertSeverity.Critical : AlertSeverity.Warning,
                detector.InterruptedBy is { } interruption && !crashedDuringTask
                    ? LiveText.Create($"{name} did not restart after {interruption}.")
                    : LiveText.Create($"{name} stopped unexpectedly."),
                GetStopEvidence(detector),
                GetStopFacts(detector)
            );
        }

        if (detector.State is TrackedGuestState.Halted && !detector.IsProbePending(context.Elapsed))
        {
            var isFault = HaltReasons.IsFault(detector.Halt);
            return CreateCondition(
                GetHaltKind(detector.Halt),
                isFault ? AlertSeverity.Critical : AlertSeverity.Warning,
                $"{name} is {HaltReasons.Describe(detector.Halt)}{(isFault ? "" : ", and no task requested it")}.",
                [Evidence.ForState(detector.Halt ?? HaltReasons.Paused, "running", detector.ChangedAtUtc)],
                AlertFacts.Write(new GuestHaltFacts(detector.Halt ?? HaltReasons.Paused))
            );
        }

        return null;

        AlertCondition CreateCondition(
            string kind,
            AlertSeverity severity,
            LiveText summary,
            IReadOnlyList<Evidence> evidence,
            JsonElement? facts = null
        ) => new(kind, guest.Ref, guest.Node, guest.DisplayName, severity, summary, evidence) { Facts = facts };
    }

    private static string GetHaltKind(string? halt) =>
        halt switch
        {
            "io-error" => AlertKinds.GuestDiskError,
            _ when HaltReasons.IsFault(halt) => AlertKinds.GuestInternalError,
            _ => AlertKinds.GuestPaused,
        };

    private static IReadOnlyList<Evidence> GetStopEvidence(GuestCrashDetector detector) =>
        [
            Evidence.ForState("stopped", "running", detector.ChangedAtUtc),
            detector.StopInfo switch
            {
                { Cause: GuestStopCause.Crashed, Evidence: { } proof } => new("log entry", proof),
                { Cause: GuestStopCause.ShutDownFromInside, Evidence: { } line } => new("node journal", line),
                _ => new("node journal", "no entry, or not readable; the guest may have been shut down from inside"),
            },
            .. GetBootEvidence(detector.StopInfo),
            .. detector.InterruptedBy is { } interruption
                ? [new Evidence("interrupted by", interruption)]
                : (Evidence[])[],
        ];

    /// <summary>The setting is not always read after a proven crash.</summary>
    private static Evidence[] GetBootEvidence(GuestStopAnalysis? stop) =>
        stop switch
        {
            { StartsOnBoot: { } startsOnBoot } => [new("start at boot", startsOnBoot ? "yes" : "no")],
            { Cause: GuestStopCause.Crashed } => [],
            _ => [new("start at boot", "could not be read")],
        };

    /// <summary>Creates a detector in the state that a guest's stored alerts describe.</summary>
    public static GuestCrashDetector RestoreDetector(IEnumerable<Alert> activeAlerts, EvaluationContext context)
    {
        var detector = new GuestCrashDetector();
        var alertsByKind = activeAlerts.DistinctBy(a => a.Kind).ToDictionary(a => a.Kind);
        if (alertsByKind.GetValueOrDefault(AlertKinds.GuestFlapping) is { } loop)
        {
            detector.Restore(
                TrackedGuestState.Crashed,
                GuestCrashDetector.CrashLoopCount,
                RestoreStopInfo(loop),
                context.Elapsed,
                context.Now
            );
        }
        else if (alertsByKind.GetValueOrDefault(AlertKinds.GuestCrashed) is { } crash)
        {
            detector.Restore(
                TrackedGuestState.Crashed,
                1,
                RestoreStopInfo(crash),
                context.Elapsed,
                context.Now,
                crash.GetFacts<GuestStopFacts>()
            );
        }
        else if (alertsByKind.ContainsKey(AlertKinds.GuestUnreachable))
        {
            detector.Restore(TrackedGuestState.Unreachable, 0, null, context.Elapsed, context.Now);
        }
        else if (alertsByKind.Values.FirstOrDefault(a => IsHalt(a.Kind)) is { } halt)
        {
            detector.Restore(halt.GetFacts<GuestHaltFacts>()?.State, context.Elapsed, context.Now);
        }

        detector.Problem = alertsByKind
            .Values.Where(a => IsOwnProblem(a.Kind))
            .Select(AlertCondition.From)
            .FirstOrDefault();
        return detector;
    }

    private static JsonElement GetStopFacts(GuestCrashDetector detector)
    {
        var proof = detector.StopInfo?.Cause is GuestStopCause.Crashed ? detector.StopInfo.Evidence : null;
        return AlertFacts.Write(
            new GuestStopFacts(proof, detector.StopInfo?.StartsOnBoot, detector.InterruptedBy)
            {
                IsAfterNodeBoot = detector.IsAfterNodeBoot,
            }
        );
    }

    private static GuestStopAnalysis RestoreStopInfo(Alert alert)
    {
        var facts = alert.GetFacts<GuestStopFacts>();
        var cause = facts?.ProofOfCrash is null ? GuestStopCause.Unknown : GuestStopCause.Crashed;
        return new(cause, facts?.ProofOfCrash, facts?.StartsOnBoot);
    }
}
