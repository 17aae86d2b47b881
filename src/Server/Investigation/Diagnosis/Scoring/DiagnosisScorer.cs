using System.Globalization;

namespace Jarvis.Server.Investigation.Diagnosis.Scoring;

internal enum DiagnosisVerdict
{
    Right,
    Wrong,
    NoCause,
}

internal sealed record DiagnosisScore(DiagnosisCase Case, DiagnosisResult Result, DiagnosisVerdict Verdict)
{
    public string Group => Case.Id.Split('/')[0];
}

/// <summary>Runs the diagnosis on scenarios and formats the scores for <c>jarvis eval --diagnosis</c>.</summary>
internal static class DiagnosisScorer
{
    public static DiagnosisScore Score(DiagnosisCase scenario)
    {
        var result = DiagnosisEngine.Diagnose("scenario", scenario.Target, scenario.Fault, scenario.Changes);
        return new(scenario, result, Judge(scenario.Expected, result));
    }

    public static DiagnosisVerdict Judge(ExpectedCause expected, DiagnosisResult result)
    {
        if (result.Cause is null)
        {
            return expected.Cause is ExpectedCause.None ? DiagnosisVerdict.Right : DiagnosisVerdict.NoCause;
        }

        return result.Cause == expected.Cause && !GetMissingMentions(expected, result).Any()
            ? DiagnosisVerdict.Right
            : DiagnosisVerdict.Wrong;
    }

    public static IEnumerable<string> Format(IReadOnlyList<DiagnosisScore> scores, bool verbose)
    {
        yield return $"{"Scenario", -56} {"Result", -9} Details";
        foreach (var (scenario, result, verdict) in scores)
        {
            var (label, details) = verdict switch
            {
                DiagnosisVerdict.Right => ("right", scenario.Expected.Cause),
                DiagnosisVerdict.NoCause => ("NO CAUSE", $"expected {scenario.Expected.Cause}"),
                _ when result.Cause == scenario.Expected.Cause => (
                    "WRONG",
                    $"summary lacks {string.Join(", ", GetMissingMentions(scenario.Expected, result))}"
                ),
                _ => ("WRONG", $"{result.Cause}, expected {scenario.Expected.Cause}"),
            };
            yield return $"{scenario.Id, -56} {label, -9} {details}";
            if (!verbose)
            {
                continue;
            }

            yield return $"    {result.Summary}";
            foreach (var evidence in result.Evidence)
            {
                yield return $"    {evidence.Source}: {evidence.Text}";
            }

            yield return $"    Next step: {result.NextStep}";
        }

        yield return "";
        foreach (var group in scores.GroupBy(score => score.Group))
        {
            yield return Summarize(group.Key, [.. group]);
        }

        yield return Summarize("Total", scores);
    }

    private static IEnumerable<string> GetMissingMentions(ExpectedCause expected, DiagnosisResult result) =>
        expected.Mentions.Where(text => !result.Summary.Contains(text, StringComparison.OrdinalIgnoreCase));

    private static string Summarize(string name, IReadOnlyList<DiagnosisScore> scores)
    {
        return $"{name}: {scores.Count} scenarios. Right: {Count(DiagnosisVerdict.Right)}. "
            + $"Wrong: {Count(DiagnosisVerdict.Wrong)}. No cause: {Count(DiagnosisVerdict.NoCause)}.";

        string Count(DiagnosisVerdict verdict)
        {
            var count = scores.Count(score => score.Verdict == verdict);
            return string.Create(CultureInfo.InvariantCulture, $"{count} ({100.0 * count / scores.Count:0.#}%)");
        }
    }
}
