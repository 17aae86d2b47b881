using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>Takes the measurements from the facts of a fault, and then looks for its cause. It reads nothing itself.</summary>
internal static class DiagnosisEngine
{
    private const int MaxSummaryLength = 900;

    /// <summary>The replacement of a boot disk has five commands, which must not be cut off.</summary>
    private const int MaxNextStepLength = 2_000;
    private const int MaxEvidence = 8;
    private const int MaxEvidenceLength = 400;
    private const int MaxListed = 3;

    [Limit("Unusual measurements that a diagnosis lists")]
    private const int MaxUnusual = 6;

    /// <summary>A task also logs its error to the journal. Within this time, the task is the better explanation.</summary>
    private static readonly TimeSpan TaskPrecedence = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan RelatedAge = TimeSpan.FromHours(1);

    public static DiagnosisResult Diagnose(
        string cluster,
        string target,
        FaultCase fault,
        IReadOnlyList<ChangeEntry> changes
    )
    {
        var asked = Explain(fault, changes);
        var ranked = FaultLocator
            .FindOthers(fault, target)
            .Select(other => Explain(other, changes))
            .Prepend(asked)
            .Where(finding => finding.Match is not null)
            .OrderByDescending(finding => finding.Match!.IsUncertain is false)
            .ThenByDescending(finding => GetRecency(finding, finding == asked));
        var findings = RemoveRepeatedCauses(ranked);
        var first = findings.Find(finding => !IsUnrelated(finding.Fault, fault)) ?? asked;
        string? missingTask = null;
        var broad = FaultLocator.Broaden(fault, target) is { } broadened ? Explain(broadened, changes) : null;
        if (broad is { Match: null, Fault.Symptom: Symptom.Stopped } && IsAnsweredByStop(first))
        {
            first = broad;
        }
        else if (broad is { Match: { } found, Fault: var open })
        {
            if (Outweighs(found, first))
            {
                missingTask = asked.Match is null ? FaultText.DescribeMissingTask(fault) : null;
                findings.RemoveAll(other => other.Match!.HasSameCause(found));
                first = broad with { Match = found with { IsUncertain = open.Guest?.Status is null or "running" } };
            }
            else if (!found.IsUncertain && !findings.Exists(other => IsSameFinding(other.Match!, found)))
            {
                findings.Add(broad);
            }
        }

        var (main, match, explanation) = first;
        string?[] sentences =
        [
            missingTask,
            FaultText.DescribeFailure(main),
            match?.Summary ?? explanation ?? FaultText.DescribeMissingCause(main),
            match?.IsUncertain is true ? FaultText.Uncertain : null,
            FaultText.DescribeOtherAttempts(main, target),
            .. findings
                .Where(other => other != first)
                .Select(other => $"Also: {FaultText.DescribeFailure(other.Fault) ?? other.Match!.Summary}"),
        ];
        var lines = UnusualLines.Quote(asked.Fault, match?.Evidence ?? []);
        var nextStep = explanation is null
            ? FaultText.SuggestNextStep(main)
            : "No action is needed if that was intended.";
        return new(
            cluster,
            target,
            main.Symptom,
            match?.At ?? main.At,
            match?.Cause,
            PlainText.Shown(string.Join(' ', sentences.OfType<string>()), MaxSummaryLength),
            PlainText.Shown(match?.NextStep ?? nextStep, MaxNextStepLength),
            [
                .. (match?.Evidence ?? lines)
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
            ],
            [
                .. SelectUnusual(asked.Fault, match).Take(MaxUnusual).Select(Describe),
                .. match is null ? [] : lines.Take(MaxListed).Select(UnusualLines.Describe),
            ],
            [.. SelectChanges(main).Take(MaxListed)],
            [.. asked.Fault.Measurements.All.Select(Describe)]
        );
    }

    private static List<Finding> RemoveRepeatedCauses(IEnumerable<Finding> findings)
    {
        List<Finding> distinct = [];
        foreach (var finding in findings)
        {
            if (!distinct.Exists(earlier => earlier.Match!.HasSameCause(finding.Match!)))
            {
                distinct.Add(finding);
            }
        }

        return distinct;
    }

    /// <summary>Whether what the open question has found is a better answer than that for the given symptom.</summary>
    private static bool Outweighs(RuleMatch found, Finding first)
    {
        if (first is { Match: null, Explanation: null })
        {
            return true;
        }

        var isOrdinary = first.Match?.IsOrdinary ?? true;
        var isWeak = isOrdinary ? first.Fault.Complaint is not Symptom.Rebooted : first.Match!.IsUncertain;
        return isWeak && found is { IsUncertain: false, IsOrdinary: false };
    }

    /// <summary>That a guest is stopped is a better answer than a guess at why it does not respond.</summary>
    private static bool IsAnsweredByStop(Finding first) =>
        first is { Match: null or { IsUncertain: true }, Explanation: null } && !first.Fault.Symptom.IsTaskFailure();

    private static bool IsSameFinding(RuleMatch match, RuleMatch other) =>
        match.HasSameCause(other)
        || match.SharesEvidence(other)
        || (match.Cause == other.Cause && match.Cause is not Causes.KnownError);

    private static string Describe(Measurement measurement) =>
        PlainText.Shown(measurement.Describe(), MaxEvidenceLength);

    private static IEnumerable<Measurement> SelectUnusual(FaultCase fault, RuleMatch? match) =>
        fault
            .Measurements.All.Where(measurement => measurement.IsUnusual)
            .Where(measurement => match?.Evidence.Contains(measurement.Quote()) is not true)
            .OrderByDescending(measurement => measurement.Level);

    private static IEnumerable<DiagnosisChange> SelectChanges(FaultCase fault) =>
        from change in fault.Changes
        let settings = string.Join("; ", RecentChangeRule.DescribeSettings(change))
        where change.Kind is not ChangeEntryKind.Task && (change.Settings.Count == 0 || settings.Length > 0)
        let subject = change.Vmid is { } vmid && !change.NamesGuest ? $"{fault.DescribeGuest(vmid)}: " : ""
        let detail = settings.Length == 0 ? "" : $" ({settings})"
        select new DiagnosisChange(
            PlainText.Shown($"{subject}{change.Summary.TrimEnd('.')}{detail}", MaxEvidenceLength),
            change.At
        );

    private static Finding Explain(FaultCase fault, IReadOnlyList<ChangeEntry> changes)
    {
        var deadline = fault.Failure?.Task.StartedAt ?? fault.At;
        fault = fault with
        {
            Changes = [.. changes.Where(c => (c.NotBefore ?? c.At) <= deadline).OrderByDescending(c => c.At)],
            Measurements = MeasurementSet.Take(fault),
        };

        // A node that shuts down stops its guests with ordinary tasks, so its reboot is checked before them.
        var direct = RebootRule.MatchGuest(fault);
        if (direct is null && FaultText.ExplainWithoutFault(fault) is { } explanation)
        {
            return new(fault, null, explanation);
        }

        if (fault.Failure is { Explanation.HasChecks: true } failure)
        {
            fault = fault with
            {
                Failure = failure with
                {
                    Explanation = fault.Catalog.Check(failure.Explanation, FactLines.Create(fault)),
                },
            };
        }

        // A reboot explains why the guest stopped, but not why it has not started again.
        if (
            direct is not null
            && fault.IsLeftStopped
            && CauseRanking.FindBest(fault) is { IsUncertain: false } obstacle
        )
        {
            direct = obstacle;
        }

        direct ??= CauseRanking.FindBest(fault);
        var mayFollowChange =
            fault.Subject is FaultSubject.Anything || (fault.Subject is FaultSubject.Space && direct is not null);
        var match = (
            mayFollowChange ? RecentChangeRule.Match(fault, direct?.IsUncertain is true ? null : direct) : null
        ) ?? direct;
        return new(fault, match is null ? null : Complete(fault, match), null);
    }

    /// <summary>Names the devices in a cause, and adds what has followed from it.</summary>
    private static RuleMatch Complete(FaultCase fault, RuleMatch match)
    {
        var summary = fault.GetDeviceNames(match.At ?? fault.At).Annotate(match.Summary, fault.DescribeGuest);
        var needsHaReset = fault is { Guest.HaState: "error", Failure.Explanation.IsConsequence: false };
        return match with
        {
            Summary = $"{summary} {fault.Failure?.Consequence?.Cause}".TrimEnd(),
            NextStep = needsHaReset
                ? $"{match.NextStep} Then set the guest's HA state to disabled, and back to started.".TrimStart()
                : match.NextStep,
        };
    }

    /// <summary>A guest's task that failed hours ago does not explain a complaint about its node.</summary>
    private static bool IsUnrelated(FaultCase other, FaultCase asked) =>
        asked is { Guest: null, Node: not null }
        && other is { Guest: not null, Failure: not null }
        && asked.At - other.At > RelatedAge;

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
    private sealed record Finding(FaultCase Fault, RuleMatch? Match, string? Explanation);

    /// <summary>A question about backups starts with the problems of backups.</summary>
    private static IEnumerable<ProblemFacts> SelectProblems(FaultCase fault) =>
        fault.Facts.Problems.OrderByDescending(problem =>
            fault.Symptom is Symptom.BackupFailed && problem.Kind.StartsWith("backup-", StringComparison.Ordinal)
        );
}
