namespace Jarvis.Assistant.Investigation;

/// <summary>Weighs the causes that the rules find in logs and records against those that the measurements support.</summary>
internal static class CauseRanking
{
    /// <summary>An error that the target has survived counts less than a fault that still lasts, and later less than load.</summary>
    private const int PastPenalty = 15;
    private const int OldPenalty = 42;
    private static readonly TimeSpan PastAge = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan OldAge = TimeSpan.FromHours(1);

    private static readonly Rule[] Rules =
    [
        // An event or error that names the target and ended it.
        new(RebootRule.MatchNode, 100),
        new(FencingRule.Match, 98),
        new(HardwareRules.MatchOfflineNode, 96),
        new(StaleLockRule.Match, 94),
        new(SpaceRules.MatchTaskError, 92),
        new(ShareRules.MatchTaskError, 90),
        new(TaskErrorRule.MatchRootCause, 88),
        new(AppRule.MatchRootCause, 86),
        new(ProcessRules.MatchOutOfMemory, 84),
        new(ProcessRules.MatchCrash, 82),
        // A fault of something that the target depends on.
        new(StorageErrorRule.MatchRootCause, 78),
        new(ShareRules.MatchOutage, 76),
        new(SpaceRules.MatchFull, 74, FaultSubject.Space),
        new(TargetStateRules.MatchWriteErrors, 73),
        new(ClusterStateRules.MatchStatusDaemon, 72),
        new(FailingDiskRule.Match, 70, FaultSubject.Pool, FaultSubject.Disk),
        new(StorageErrorRule.Match, 68),
        new(RecentActionRule.Match, 66),
        new(AppRule.Match, 64),
        new(JournalRule.MatchUnlessLoadIsLikely, 60),
        new(TaskLogRule.Match, 58),
        // Load has the weights 42 to 58, here and in explanations.tsv.
        new(HardwareRules.MatchHeat, 50),
        // Whatever else is known to be wrong.
        new(SpaceRules.MatchNearlyFull, 38, FaultSubject.Space),
        new(JournalRule.Match, 36),
        new(ClusterStateRules.MatchQuorum, 34),
        new(TaskErrorRule.Match, 32),
        new(TaskLogRule.MatchStopModeBackup, 20),
        new(TargetStateRules.MatchRecommendation, 15),
    ];

    public static RuleMatch? FindBest(FaultCase fault) =>
        (
            from rule in Rules
            where fault.Subject is FaultSubject.Anything || rule.Subjects.Contains(fault.Subject)
            let match = rule.Match(fault)
            where match is not null
            select match with
            {
                Strength = match.Strength + rule.Weight,
            }
        )
            .Concat(Explanation.Match(fault))
            .Select(match => IsOldError(fault, match) ? match with { IsUncertain = true } : match)
            .MaxBy(match => (!match.IsUncertain, match.Strength - GetAgePenalty(fault, match)));

    private static bool IsOldError(FaultCase fault, RuleMatch match) =>
        match.Cause is Causes.KnownError && GetAgePenalty(fault, match) is OldPenalty;

    private static int GetAgePenalty(FaultCase fault, RuleMatch match) =>
        (fault.IsAboutPresent ? fault.At - match.At : null) switch
        {
            var age when age > OldAge => OldPenalty,
            var age when age > PastAge => PastPenalty,
            _ => 0,
        };

    /// <param name="Match">Returns the cause that the rule finds, or null.</param>
    /// <param name="Weight">How well such evidence explains a fault, from 1 to 100.</param>
    /// <param name="Subjects">The components that the rule can explain, besides a whole guest, node or storage.</param>
    private sealed record Rule(Func<FaultCase, RuleMatch?> Match, int Weight, params FaultSubject[] Subjects);
}
