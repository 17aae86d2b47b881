using Jarvis.Safety;
using Jarvis.Server.Investigation.Changes;
using Jarvis.Server.Investigation.Diagnosis.Facts;
using Jarvis.Server.Investigation.Diagnosis.Rules;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Investigation.Diagnosis;

/// <summary>Applies the rules to the facts of a fault. It reads nothing itself.</summary>
internal static class DiagnosisEngine
{
    private const int MaxSummaryLength = 900;
    private const int MaxEvidence = 8;
    private const int MaxEvidenceLength = 400;
    private const int MaxListed = 3;

    /// <summary>A task also logs its error to the journal. Within this time, the task is the better explanation.</summary>
    private static readonly TimeSpan TaskPrecedence = TimeSpan.FromMinutes(5);

    /// <summary>The first match wins: explicit errors, then the state of storages, then load, then generic errors.</summary>
    private static readonly Func<Fault, RuleMatch?>[] OrderedRules =
    [
        RebootRule.MatchNode,
        FencingRule.Match,
        HardwareRules.MatchOfflineNode,
        StaleLockRule.Match,
        SpaceRules.MatchTaskError,
        ShareRules.MatchTaskError,
        TaskErrorRule.MatchRootCause,
        AppRule.MatchRootCause,
        ProcessRules.MatchOutOfMemory,
        ProcessRules.MatchCrash,
        StorageErrorRule.MatchRootCause,
        ShareRules.MatchOutage,
        SpaceRules.MatchFull,
        ClusterStateRules.MatchStatusDaemon,
        FailingDiskRule.Match,
        StorageErrorRule.Match,
        RecentActionRule.Match,
        AppRule.Match,
        JournalRule.MatchUnlessLoadIsLikely,
        LoadRules.MatchNoisyNeighbor,
        HardwareRules.MatchHeat,
        LoadRules.MatchIoDelay,
        SpaceRules.MatchNearlyFull,
        JournalRule.Match,
        ClusterStateRules.MatchQuorum,
        TaskErrorRule.Match,
    ];

    public static DiagnosisResult Diagnose(
        string cluster,
        string target,
        Fault fault,
        IReadOnlyList<ChangeEntry> changes
    )
    {
        var asked = Explain(fault, changes);
        var findings = FaultLocator
            .FindOthers(fault, target)
            .Select(other => Explain(other, changes))
            .Prepend(asked)
            .Where(finding => finding.Match is not null)
            .OrderByDescending(finding => GetRecency(finding, finding == asked))
            .DistinctBy(finding => finding.Match!.Summary)
            .ToList();
        var (main, match, explanation) = findings.FirstOrDefault() ?? asked;
        string?[] sentences =
        [
            FaultText.DescribeFailure(main),
            match?.Summary ?? explanation ?? FaultText.DescribeMissingCause(main),
            FaultText.DescribeOtherAttempts(main, target),
            .. findings
                .Skip(1)
                .Select(other => $"Also: {FaultText.DescribeFailure(other.Fault) ?? other.Match!.Summary}"),
        ];
        var nextStep = explanation is null ? FaultText.SuggestNextStep(main) : "No action is needed.";
        return new(
            cluster,
            target,
            main.Symptom,
            match?.At ?? main.At,
            match?.Cause,
            PlainText.Shown(string.Join(' ', sentences.OfType<string>()), MaxSummaryLength),
            PlainText.Shown(match?.NextStep ?? nextStep, MaxSummaryLength),
            [
                .. (match?.Evidence ?? [])
                    .Concat(AppRule.Quote(main))
                    .Distinct()
                    .Take(MaxEvidence)
                    .Select(evidence => evidence with { Text = PlainText.Shown(evidence.Text, MaxEvidenceLength) }),
            ],
            fault.Facts.Sources,
            [.. SelectProblems(fault).Take(MaxListed).Select(p => new DiagnosisProblem(p.Summary, p.Since))],
            [
                .. fault
                    .Facts.Actions.Take(MaxListed)
                    .Select(action => new DiagnosisAction(ToolTitles.Describe(action.Tool), action.At, action.Outcome)),
            ]
        );
    }

    private static Finding Explain(Fault fault, IReadOnlyList<ChangeEntry> changes)
    {
        var deadline = fault.Failure?.Task.StartedAt ?? fault.At;
        fault = fault with
        {
            Changes = [.. changes.Where(c => (c.NotBefore ?? c.At) <= deadline).OrderByDescending(c => c.At)],
        };

        // A node that shuts down stops its guests with ordinary tasks, so its reboot is checked before them.
        var direct = RebootRule.MatchGuest(fault);
        if (direct is null && FaultText.ExplainWithoutFault(fault) is { } explanation)
        {
            return new(fault, null, explanation);
        }

        direct ??= OrderedRules.Select(rule => rule(fault)).FirstOrDefault(result => result is not null);
        return new(fault, RecentChangeRule.Match(fault, direct) ?? direct, null);
    }

    /// <summary>What is wrong right now comes first, then the latest event.</summary>
    private static DateTimeOffset GetRecency(Finding finding, bool isAsked)
    {
        if (finding.Fault.Failure is not null)
        {
            return finding.Fault.At + TaskPrecedence;
        }

        var isPresentState = isAsked && finding.Fault.Symptom is not Symptom.Unspecified;
        return isPresentState ? DateTimeOffset.MaxValue : finding.Match?.At ?? DateTimeOffset.MaxValue;
    }

    /// <summary><c>Explanation</c> is set instead of <c>Match</c> if the symptom is the normal effect of a task.</summary>
    private sealed record Finding(Fault Fault, RuleMatch? Match, string? Explanation);

    /// <summary>A question about backups starts with the problems of backups.</summary>
    private static IEnumerable<ProblemFacts> SelectProblems(Fault fault) =>
        fault.Facts.Problems.OrderByDescending(problem =>
            fault.Symptom is Symptom.BackupFailed && problem.Kind.StartsWith("backup-", StringComparison.Ordinal)
        );
}
