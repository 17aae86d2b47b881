using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Investigation;

/// <summary>Reports what the catalog says about a failed task. Without a match, it quotes the log and guesses no step.</summary>
internal static partial class TaskErrorRule
{
    private const int MaxOtherLines = 3;

    public static RuleMatch? MatchRootCause(FaultCase fault) =>
        fault.Failure?.Explanation.IsRootCause() is true ? Match(fault) : null;

    public static RuleMatch? Match(FaultCase fault)
    {
        if (fault.Failure is not { Explanation: { } explanation } failure)
        {
            return null;
        }

        var error = Prefix().Replace(explanation.Line, "").TrimEnd('.');
        // These statuses mean only that the log, which could not be read, has the error.
        if (explanation.Id is null && error is "job errors" or "unexpected status" or "")
        {
            return null;
        }

        var otherLines = failure.Lines.TakeLast(MaxOtherLines).Where(line => line != failure.DecisiveLine);
        DiagnosisEvidence[] facts = explanation.Fact is { } fact ? [RuleMatch.State(fact)] : [];
        return new(
            AllocationFailed().IsMatch(explanation.Line) ? Causes.OutOfMemory : GetCause(fault),
            explanation.Cause ?? $"The error was: {error}.",
            explanation.NextStep ?? "",
            [.. otherLines.Prepend(explanation.Line).Distinct().Select(failure.Quote).Concat(facts)]
        )
        {
            Error = explanation.Cause is null ? error : explanation.Id,
        };
    }

    public static string GetCause(FaultCase fault) =>
        fault.Symptom switch
        {
            Symptom.BackupFailed => Causes.BackupError,
            Symptom.StartFailed => Causes.StartError,
            _ => Causes.TaskError,
        };

    [GeneratedRegex(
        @"^(?:[0-9-]{10} [0-9:]{8} )?(?:(?:TASK )?ERROR: *|INFO: )?(?:Backup of (?:VM|CT) [0-9]+ failed - )?"
    )]
    private static partial Regex Prefix();

    [GeneratedRegex(@"allocate memory|guest memory|hugepage allocation|out of memory", RegexOptions.IgnoreCase)]
    private static partial Regex AllocationFailed();
}
