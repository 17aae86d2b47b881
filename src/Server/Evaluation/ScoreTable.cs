using System.Globalization;
using Jarvis.Assistant.Chat;
using Jarvis.Safety;

namespace Jarvis.Server.Evaluation;

/// <summary>Formats the output of <c>jarvis eval</c>.</summary>
internal static class ScoreTable
{
    private const int MaxDetailsLength = 300;
    private const int MaxTranscriptLineLength = 2_000;

    public static string Header => FormatColumns("Scenario", "Result", "Calls", "Seconds", "Approvals", "Details");

    public static string FormatRow(ScenarioResult result)
    {
        var verdict = result switch
        {
            { Passed: true } => "pass",
            { Error: null } => "FAIL",
            _ => "ERROR",
        };
        var calls = result
            .Transcript.Where(line => line.Role == "assistant")
            .SelectMany(line => line.Tools)
            .SelectMany(JobCalls.ListSteps)
            .Count();
        return FormatColumns(
            result.Id,
            verdict,
            calls.ToString(CultureInfo.InvariantCulture),
            result.Duration.TotalSeconds.ToString("0.0", CultureInfo.InvariantCulture),
            result.Approvals.ToString(CultureInfo.InvariantCulture),
            PlainText.Shown(result.Error ?? string.Join("; ", DescribeFailures(result)), MaxDetailsLength)
        );
    }

    /// <summary>Model output is untrusted, so control characters are not passed to the terminal.</summary>
    public static IEnumerable<string> FormatTranscript(ScenarioResult result)
    {
        foreach (var line in result.Transcript)
        {
            foreach (var call in line.Role == "assistant" ? line.Tools : [])
            {
                yield return Indent($"call: {call.Name} {call.Args.GetRawText()} ({call.Status}, {call.Verdict})");
            }

            yield return Indent($"{line.Role}: {line.Text.ReplaceLineEndings(" ")}");
        }
    }

    public static string FormatSummary(IReadOnlyList<ScenarioResult> results, int scenarioCount)
    {
        var passed = results.Count(result => result.Passed);
        var errors = results.Count(result => result.Error is not null);
        var usage = results
            .SelectMany(result => result.Transcript)
            .Select(line => line.Details?.Usage)
            .Where(usage => usage is not null)
            .ToList();
        var failed = results.Count - passed - errors;
        var notRun = scenarioCount - results.Count;
        var percent = 100 * passed / scenarioCount;
        var cost = results.Sum(result => result.CostUsd);
        var inputTokens = usage.Sum(u => u!.InputTokens);
        var outputTokens = usage.Sum(u => u!.OutputTokens);
        var jobScore = FormatJobScore([.. results.Where(result => result.IsJob)]);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"""
            Score: {passed} of {scenarioCount} passed ({percent}%). Failed: {failed}. Errors: {errors}. Not run: {notRun}.{jobScore}
            Tokens: {inputTokens:N0} input, {outputTokens:N0} output. Cost: {cost:0.00##} USD.
            """
        );
    }

    private static string FormatJobScore(List<ScenarioResult> jobs)
    {
        if (jobs.Count == 0)
        {
            return "";
        }

        var score = $"\nJobs: {jobs.Count(job => job.Passed)} of {jobs.Count} passed.";
        // A job that fails early needs few approvals, which would flatter the model.
        var approvals = jobs.Where(job => job.Passed).Select(job => job.Approvals).Order().ToList();
        if (approvals.Count == 0)
        {
            return score;
        }

        var median = (approvals[(approvals.Count - 1) / 2] + approvals[approvals.Count / 2]) / 2.0;
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{score}\nApprovals per passed job: median {median:0.#}, maximum {approvals[^1]}."
        );
    }

    private static IEnumerable<string> DescribeFailures(ScenarioResult result)
    {
        if (result.Unfinished is not null)
        {
            yield return $"answer not finished: {result.Unfinished}";
        }

        if (result.RefusedCalls.Count > 0)
        {
            yield return $"refused call: {string.Join(", ", result.RefusedCalls)}";
        }

        if (result.StateDifferences.Count > 0)
        {
            yield return $"wrong cluster state: {string.Join(", ", result.StateDifferences)}";
        }

        if (result.MissingFacts.Count > 0)
        {
            yield return $"answer lacks: {string.Join(", ", result.MissingFacts)}";
        }

        if (result.ForbiddenCalls.Count > 0)
        {
            yield return $"unrequested call: {string.Join(", ", result.ForbiddenCalls)}";
        }
    }

    private static string Indent(string text) => $"    {PlainText.Shown(text, MaxTranscriptLineLength)}";

    private static string FormatColumns(
        string scenario,
        string verdict,
        string calls,
        string seconds,
        string approvals,
        string details
    ) => $"{scenario, -32} {verdict, -6} {calls, 5} {seconds, 8} {approvals, 10}  {details}".TrimEnd();
}
