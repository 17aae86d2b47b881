using Jarvis.Server.Investigation.Diagnosis.Facts;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.HealthChecks;
using Jarvis.Server.Monitoring.Problems;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Investigation.Diagnosis.Rules;

/// <summary>Finds lasting states of the target that no error in a log reports.</summary>
internal static class TargetStateRules
{
    private const double FullPercent = 98;

    /// <summary>A smaller offset gets a recommendation, but breaks nothing that a user would notice.</summary>
    private static readonly TimeSpan MinClockOffset = TimeSpan.FromMinutes(1);

    public static RuleMatch? MatchClock(Fault fault)
    {
        if (
            fault
                is not {
                    Symptom: Symptom.Unspecified or Symptom.Unreachable,
                    StorageName: null,
                    Node.ClockOffset: { } offset
                }
            || offset.Duration() < MinClockOffset
        )
        {
            return null;
        }

        var lines = fault
            .History.Where(entry => entry.Program is "chronyd" or "systemd-timesyncd" or "ntpd")
            .TakeLast(1);
        return new(
            Causes.WrongClock,
            $"The clock of {fault.Node.Name} is {Durations.Format(offset.Duration())} {(offset > TimeSpan.Zero ? "ahead of" : "behind")} "
                + "Jarvis's, which breaks logins, certificates and schedules.",
            RecommendationKind.All["clock"].Fix,
            [.. RuleMatch.Quote(lines), RuleMatch.State($"Clock offset: {Durations.FormatSeconds(offset)}.")]
        )
        {
            // A container has its node's clock, but most of its faults have nothing to do with that.
            Strength = fault.Guest is null ? 0 : -45,
        };
    }

    public static RuleMatch? MatchWriteErrors(Fault fault) =>
        fault
            is { Guest.Status: "running", IsStorageFaultPossible: true }
                or { Guest.Status: "running", Symptom: Symptom.Unreachable }
        && fault.Facts.Problems.FirstOrDefault(problem => problem.Kind is AlertKinds.WriteErrors) is { } problem
            ? new(Causes.ThinPoolFull, problem.Summary, $"Restart {fault.Guest}, and check its file systems.", [])
            {
                Strength = fault.Symptom is Symptom.Slow ? -50 : 0,
            }
            : null;

    public static RuleMatch? MatchFullDisk(Fault fault) =>
        fault is { Failure: null, Guest: { Status: "running", DiskPercent: >= FullPercent } guest }
        && (fault.IsStorageFaultPossible || fault.Symptom is Symptom.Unreachable)
            ? new(
                Causes.StorageFull,
                $"The root disk of {guest} is full.",
                ProblemKind.Get(AlertKinds.Disk).Advice,
                [RuleMatch.State($"The root disk is {RuleMatch.FormatPercent(guest.DiskPercent)} full.")]
            )
            {
                Strength = fault.Symptom is Symptom.Slow ? -30 : 0,
            }
            : null;

    /// <summary>A restart of the node's networking creates its bridges again, without the ports of the running guests.</summary>
    public static RuleMatch? MatchNetworkRestart(Fault fault)
    {
        if (
            fault
            is not {
                Symptom: Symptom.Unreachable or Symptom.ServiceDown or Symptom.Unspecified,
                Guest: { Status: "running" } guest
            }
        )
        {
            return null;
        }

        var since = fault
            .History.Reverse()
            .TakeWhile(entry =>
                !entry.IsBootSeparator && !(entry.At <= guest.StartedAt) && !IsAttached(entry, guest.Vmid)
            );
        return
            since.FirstOrDefault(entry =>
                entry.Program is "systemd"
                && entry.Message.StartsWith("Stopping networking.service", StringComparison.Ordinal)
            )
                is { } stop
            ? new(
                Causes.RecentChange,
                $"The networking of {guest.Node} was restarted while {guest} was running, which detaches its interfaces from the bridge.",
                $"Shut down and start {guest}. In future, apply network changes with ifreload -a.",
                [RuleMatch.Quote(stop)]
            )
            {
                Strength = fault.Symptom is Symptom.Unreachable ? 0 : -30,
            }
            : null;
    }

    public static RuleMatch? MatchRecommendation(Fault fault) =>
        fault.Failure is null
        && fault.Facts.Recommendations.FirstOrDefault(recommendation => recommendation.Symptoms.Contains(fault.Symptom))
            is { } recommendation
            ? new(
                Causes.HealthFinding,
                $"The health check has found a possible reason. {recommendation.Summary}",
                recommendation.Fix,
                [new("health check", recommendation.Summary, recommendation.FoundAt)]
            )
            : null;

    private static bool IsAttached(JournalEntry entry, int vmid) =>
        entry.Message.EndsWith("entered forwarding state", StringComparison.Ordinal)
        && GuestMentions.Names(entry.Message, vmid);
}
