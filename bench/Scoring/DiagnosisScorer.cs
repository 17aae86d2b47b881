using System.Globalization;
using Jarvis.Assistant.Investigation;

namespace Jarvis.Bench.Scoring;

internal enum DiagnosisVerdict
{
    Right,
    Wrong,
    NoCause,

    /// <summary>The answer only quotes the error.</summary>
    Echo,
}

/// <summary>The score of a scenario or case. Its ID starts with its group, if it has one: <c>GROUP/NAME</c>.</summary>
internal sealed record DiagnosisScore(string Id, DiagnosisResult Result, DiagnosisVerdict Verdict, string Details)
{
    public string? Group => Id.Split('/') is [var group, _, ..] ? group : null;
}

/// <summary>Runs the diagnosis on scenarios and formats the scores for <c>score diagnosis</c>.</summary>
internal static class DiagnosisScorer
{
    public static DiagnosisScore Score(DiagnosisCase scenario)
    {
        var result = DiagnosisEngine.Diagnose("scenario", scenario.Target, scenario.Fault, scenario.Changes);
        var expected = scenario.Expected;
        var verdict = Judge(expected, result);
        var details = verdict switch
        {
            DiagnosisVerdict.Right => expected.Cause,
            DiagnosisVerdict.NoCause => $"expected {expected.Cause}",
            _ when result.Cause == expected.Cause =>
                $"summary lacks {string.Join(", ", GetMissingMentions(expected, result))}",
            _ => $"{result.Cause}, expected {expected.Cause}",
        };
        return new(scenario.Id, result, verdict, details);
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
        foreach (var (id, result, verdict, details) in scores)
        {
            var label = verdict switch
            {
                DiagnosisVerdict.Right => "right",
                DiagnosisVerdict.NoCause => "NO CAUSE",
                DiagnosisVerdict.Echo => "ECHO",
                _ => "WRONG",
            };
            yield return $"{id, -56} {label, -9} {details}";
            if (!verbose)
            {
                continue;
            }

            yield return $"    {result.Summary}";
            foreach (var evidence in result.Evidence)
            {
                yield return $"    {evidence.Source}: {evidence.Text}";
            }

            if (result.NextStep.Length > 0)
            {
                yield return $"    Next step: {result.NextStep}";
            }
        }

        yield return "";
        foreach (var group in scores.Where(score => score.Group is not null).GroupBy(score => score.Group!))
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
            + $"Wrong: {Count(DiagnosisVerdict.Wrong)}. No cause: {Count(DiagnosisVerdict.NoCause)}. "
            + $"Only quoted: {Count(DiagnosisVerdict.Echo)}.";

        string Count(DiagnosisVerdict verdict)
        {
            var count = scores.Count(score => score.Verdict == verdict);
            return string.Create(CultureInfo.InvariantCulture, $"{count} ({100.0 * count / scores.Count:0.#}%)");
        }
    }
}
