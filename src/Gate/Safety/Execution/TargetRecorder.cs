namespace Jarvis.Safety;

/// <summary>Collects the results of one run's targets, and derives the run's outcome and summary from them.</summary>
internal sealed class TargetRecorder(Tool tool, OutputPolicy output)
{
    private const int MaxLabelLength = 200;
    private const int MaxDetailLength = 1000;

    [Limit("Targets that the result of an action lists")]
    private const int MaxListedTargets = 100;

    private readonly Lock _lock = new();
    private readonly OrderedDictionary<string, TargetResult?> _results = new(StringComparer.Ordinal);
    private readonly HashSet<string> _inProgress = new(StringComparer.Ordinal);
    private readonly AsyncLocal<string?> _current = new();
    private (string Verb, string Noun) _wording = ("Changed", "target");

    /// <summary>The target that the calling flow has begun and that has no result yet, or null.</summary>
    public string? Current
    {
        get
        {
            lock (_lock)
            {
                return _current.Value is { } target && _inProgress.Contains(target) ? target : null;
            }
        }
    }

    public void Expect(string verb, string noun, IEnumerable<string> targets)
    {
        lock (_lock)
        {
            _wording = (verb, noun);
            foreach (var target in targets)
            {
                _results.TryAdd(target, null);
            }
        }
    }

    public void Begin(string target)
    {
        lock (_lock)
        {
            _results[target] = null;
            _inProgress.Add(target);
            _current.Value = target;
        }
    }

    public void Record(TargetResult result)
    {
        lock (_lock)
        {
            _results[result.Target] = result;
            _inProgress.Remove(result.Target);
        }
    }

    public List<TargetResult> ListRecorded()
    {
        lock (_lock)
        {
            return [.. _results.Values.OfType<TargetResult>()];
        }
    }

    /// <summary>
    /// Adds the summary to an outcome. A run with a target that did not get its change is not completed, whatever the
    /// tool returned.
    /// </summary>
    public ToolOutcome Apply(ToolOutcome outcome, RunVerifier verifier)
    {
        var recorded = ListResults(outcome);
        var changedNothing = outcome is ToolOutcome.Completed && recorded.TrueForAll(NeedsNoChange);
        if (changedNothing && (recorded.Count > 0 || verifier.FoundNothingToChange))
        {
            var reason = DescribeExclusion(recorded);
            return verifier.HasFailedRead
                ? verifier.Apply(outcome)
                : AddSummary(outcome, RunSummary.NothingToDo(reason) with { Targets = recorded });
        }

        var verified = verifier.Apply(outcome);
        if (recorded.Count == 0)
        {
            return verified;
        }

        var targets = recorded.ConvertAll(verifier.Apply);
        var isIncomplete = recorded.Exists(IsIncomplete);
        var summary = Summarize(verified, targets, isIncomplete);
        if (outcome is not ToolOutcome.Completed completed || !isIncomplete)
        {
            return AddSummary(verified, summary);
        }

        var text = PlainText.Shown(Sanitize(summary, hasDetails: true).Describe(), ToolExecutor.MaxTextLength);
        ToolOutcome incomplete = recorded.Exists(target => target.Outcome is TargetOutcome.Unknown)
            ? new ToolOutcome.Unknown(text, completed.Upid, completed.Snapshot)
            {
                AuditId = outcome.AuditId,
                Verdict = outcome.Verdict,
            }
            : new ToolOutcome.Failed(text, completed.Upid, completed.Snapshot)
            {
                AuditId = outcome.AuditId,
                Verdict = outcome.Verdict,
            };
        return AddSummary(verifier.Apply(incomplete), summary);
    }

    /// <summary>A run that left out every target must not read as if all were in the requested state.</summary>
    private string? DescribeExclusion(List<TargetResult> targets) =>
        targets.Count > 0 && targets.TrueForAll(target => target.Outcome is TargetOutcome.Excluded)
            ? $"{Count(targets.Count)} {(targets.Count == 1 ? "was" : "were")} excluded"
            : null;

    private static bool NeedsNoChange(TargetResult target) =>
        target.Outcome is TargetOutcome.NothingToDo or TargetOutcome.Excluded;

    private static bool IsIncomplete(TargetResult target) =>
        target.Outcome is not TargetOutcome.Done && !NeedsNoChange(target);

    private List<TargetResult> ListResults(ToolOutcome outcome)
    {
        lock (_lock)
        {
            return [.. _results.Select(entry => entry.Value ?? GetMissingResult(entry.Key, outcome))];
        }
    }

    private TargetResult GetMissingResult(string target, ToolOutcome outcome)
    {
        if (!_inProgress.Contains(target))
        {
            return TargetResult.Skipped(target);
        }

        return new(target, outcome is ToolOutcome.Failed ? TargetOutcome.Failed : TargetOutcome.Unknown, null);
    }

    private RunSummary Summarize(ToolOutcome outcome, List<TargetResult> targets, bool isIncomplete)
    {
        // A failed read-back that belongs to no target puts all of them in doubt.
        var isUnconfirmed = outcome.Verification?.State is VerificationState.NotConfirmed;
        if (isUnconfirmed && !targets.Exists(IsIncomplete))
        {
            return new(outcome is ToolOutcome.Failed ? RunResult.Failed : RunResult.Unknown, null, targets);
        }

        var counts = targets.CountBy(target => target.Outcome).ToDictionary();
        var done = counts.GetValueOrDefault(TargetOutcome.Done);
        if (outcome is ToolOutcome.Completed && !isIncomplete && !isUnconfirmed)
        {
            return new(RunResult.Done, $"{_wording.Verb} {Count(done)}", targets);
        }

        var total = targets.Count - counts.GetValueOrDefault(TargetOutcome.Excluded);
        var hasChanges = done > 0 || counts.ContainsKey(TargetOutcome.PartlyDone);
        var headline = targets.Exists(IsIncomplete)
            ? $"{_wording.Verb} {done} of {Count(total)}"
            : $"{_wording.Verb} {Count(done)}, but did not finish";
        var result = outcome switch
        {
            _ when outcome is ToolOutcome.Unknown || counts.ContainsKey(TargetOutcome.Unknown) => RunResult.Unknown,
            _ when hasChanges => RunResult.PartlyDone,
            _ when counts.ContainsKey(TargetOutcome.Undone) && !counts.ContainsKey(TargetOutcome.Failed) =>
                RunResult.Undone,
            _ => RunResult.Failed,
        };
        return new(result, hasChanges ? headline : null, targets);
    }

    private string Count(int count) => count == 1 ? $"1 {_wording.Noun}" : $"{count} {_wording.Noun}s";

    /// <summary>An outcome that taints no caller must not quote the details of its targets.</summary>
    private ToolOutcome AddSummary(ToolOutcome outcome, RunSummary summary) =>
        outcome with
        {
            Summary = Sanitize(summary, hasDetails: outcome.MayContainUntrustedText()),
        };

    private RunSummary Sanitize(RunSummary summary, bool hasDetails)
    {
        var targets = summary.Targets.Count <= MaxListedTargets ? summary.Targets : Shorten(summary.Targets);
        var listed = targets.Select(target => new TargetResult(
            Sanitize(target.Target, MaxLabelLength),
            target.Outcome,
            hasDetails && target.Detail is { Length: > 0 } detail ? Sanitize(detail, MaxDetailLength) : null
        ));
        return summary with
        {
            Targets = tool.RunsJob ? [] : [.. listed],
            OmittedTargets = Math.Max(0, summary.Targets.Count - MaxListedTargets),
        };
    }

    /// <summary>Keeps the worst targets, and one of each outcome, because a report depends on which outcomes occur.</summary>
    private static List<TargetResult> Shorten(IReadOnlyList<TargetResult> targets) =>
        [
            .. targets
                .DistinctBy(target => target.Outcome)
                .Union(targets.OrderBy(target => RunSummary.GetRank(target.Outcome)))
                .Take(MaxListedTargets)
                .OrderBy(target => RunSummary.GetRank(target.Outcome)),
        ];

    private string Sanitize(string text, int maxLength) => PlainText.Joined(output.Clean(text), maxLength);
}
