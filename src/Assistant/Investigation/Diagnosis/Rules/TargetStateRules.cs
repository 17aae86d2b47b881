using Jarvis.Monitoring.Problems;

namespace Jarvis.Assistant.Investigation;

/// <summary>Finds an open problem or a recommendation of the target that explains the symptom.</summary>
internal static class TargetStateRules
{
    public static RuleMatch? MatchWriteErrors(FaultCase fault) =>
        fault
            is { Guest.Status: "running", IsStorageFaultPossible: true }
                or { Guest.Status: "running", Symptom: Symptom.Unreachable }
        && fault.Facts.Problems.FirstOrDefault(problem => problem.Kind is AlertKinds.WriteErrors) is { } problem
            ? new(Causes.ThinPoolFull, problem.Summary, $"Restart {fault.Guest}, and check its file systems.", [])
            {
                Strength = fault.Symptom is Symptom.Slow ? -50 : 0,
            }
            : null;

    public static RuleMatch? MatchRecommendation(FaultCase fault) =>
        fault.Failure is null
        && fault.Facts.Recommendations.FirstOrDefault(recommendation => recommendation.Symptoms.Contains(fault.Symptom))
            is { } recommendation
            ? new(
                Causes.HealthFinding,
                recommendation.Summary,
                recommendation.Fix,
                [new("health check", recommendation.Summary, recommendation.FoundAt)]
            )
            {
                IsUncertain = true,
            }
            : null;
}
