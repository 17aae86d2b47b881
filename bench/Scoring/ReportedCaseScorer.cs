using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Bench.Scoring;

/// <summary>Diagnoses a reported case and judges the answer by its words, because the file names no cause ID.</summary>
internal static partial class ReportedCaseScorer
{
    /// <summary>This many consecutive words from a log count as a quotation.</summary>
    private const int QuotedWords = 5;

    private static readonly TimeSpan PatternTimeout = TimeSpan.FromSeconds(1);

    private static readonly JsonSerializerOptions JsonOptions = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <exception cref="FormatException">The case is invalid. The message names it and says why.</exception>
    public static DiagnosisScore Score(string id, string json, ErrorCatalog catalog)
    {
        try
        {
            var reported = JsonSerializer.Deserialize<ReportedCase>(json, JsonOptions)
                ?? throw new FormatException("a case must be a JSON object.");
            var (target, symptom) = reported.Diagnose;
            var facts = ReportedCaseFacts.Create(reported);
            var fault = DiagnosisScenarioReader.Locate(facts, catalog, target, symptom, ReportedCaseFacts.Now);
            var result = DiagnosisEngine.Diagnose("case", target, fault with { Complaint = fault.Symptom }, []);
            var verdict = Judge(reported, result);
            var hasStep = reported.Step is null || Matches(reported.Step, result.NextStep);
            var details = verdict is DiagnosisVerdict.Right && !hasStep ? "without the expected next step" : "";
            return new(id, result, verdict, $"{result.Cause} {details}".Trim());
        }
        catch (Exception e)
            when (e is JsonException or FormatException or RegexParseException or RegexMatchTimeoutException)
        {
            throw new FormatException($"{id}: {e.Message}", e);
        }
    }

    private static DiagnosisVerdict Judge(ReportedCase reported, DiagnosisResult result)
    {
        var ownWords = RemoveQuotations(reported, $"{result.Summary} {result.NextStep}");
        if (reported.Wrong is { Length: > 0 } wrong && Matches(wrong, ownWords))
        {
            return DiagnosisVerdict.Wrong;
        }

        if (result.Cause is null)
        {
            return DiagnosisVerdict.NoCause;
        }

        // Without a match in the catalog, the diagnosis only quotes the log.
        if (result.NextStep.Length == 0)
        {
            return DiagnosisVerdict.Echo;
        }

        return Matches(reported.Right, ownWords) ? DiagnosisVerdict.Right : DiagnosisVerdict.Wrong;
    }

    private static string RemoveQuotations(ReportedCase reported, string text)
    {
        var logged = reported
            .Tasks.SelectMany(task => task.Lines.Append(task.Status))
            .Concat(reported.Journal.SelectMany(part => part.Lines))
            .SelectMany(line => GetRuns(SplitWords(line)))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var words = SplitWords(text);
        var quoted = GetRuns(words)
            .Index()
            .Where(run => logged.Contains(run.Item))
            .SelectMany(run => Enumerable.Range(run.Index, QuotedWords))
            .ToHashSet();
        return string.Join(' ', words.Where((_, index) => !quoted.Contains(index)));
    }

    private static IEnumerable<string> GetRuns(string[] words)
    {
        var bare = Array.ConvertAll(words, word => Punctuation().Replace(word, ""));
        return Enumerable
            .Range(0, Math.Max(0, bare.Length - QuotedWords + 1))
            .Select(start => string.Join(' ', bare, start, QuotedWords));
    }

    private static string[] SplitWords(string text) => text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);

    private static bool Matches(string pattern, string text) =>
        Regex.IsMatch(text, pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant, PatternTimeout);

    [GeneratedRegex(@"^\W+|\W+$")]
    private static partial Regex Punctuation();
}
