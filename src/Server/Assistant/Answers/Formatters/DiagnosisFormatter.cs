using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes the result of the <c>diagnose</c> tool.</summary>
internal static class DiagnosisFormatter
{
    private const int MaxQuotes = 2;
    private const int MaxQuoteLength = 220;
    private static readonly TimeSpan Recently = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Returns the finding, its evidence and the next step, then what is unusual and what has changed. The sources follow
    /// in a last paragraph, which the web UI folds. The answer of an earlier lookup remains if no cause was found, or if
    /// it has the load of a slow target.
    /// </summary>
    public static string Describe(Intent.ToolCalls intent, IReadOnlyList<ToolAnswer> answers, DateTimeOffset now)
    {
        if (answers is not [{ Status: ToolStatus.Completed, Result: { } result }])
        {
            return Join(intent.Preamble, $"The diagnosis failed: {answers[0].Text}");
        }

        var summary = result.ReadString("summary");
        var hasCause = result.ReadString("cause") is not null;

        // The list of what uses a storage has its own advice.
        if (hasCause && intent is { Symptom: DiagnosisQuery.StorageFull, Preamble: not null })
        {
            return Join(summary, intent.Preamble);
        }

        var at = result.ReadTimestamp("at");
        var sources = result.ReadRows("checked");
        var context = Join(
            DescribeUnusual(result),
            DescribeChanges(result, now),
            DescribeProblems(result),
            DescribeActions(result, now)
        );
        var finding = hasCause
            ? Join(
                summary,
                now - at > Recently ? $"This happened {Timestamps.FormatAgo(at, now)}." : null,
                DescribeEvidence(result, "Evidence"),
                result.ReadString("nextStep") is { Length: > 0 } nextStep ? $"Next step: {nextStep}" : null,
                context,
                result.ReadString("symptom") is "slow" ? intent.Preamble : null
            )
            : Join(summary, context, DescribeEvidence(result, "Unusual lines"), DescribeUnread(sources), intent.Preamble);
        var details = Join(DescribeRead(sources, now), hasCause ? DescribeUnread(sources) : null);
        return details.Length == 0 ? finding : $"{finding}\n\nDetails: {details}";
    }

    private static string? DescribeUnusual(JsonElement result) =>
        result.TryGetProperty("unusual", out var list) && list.ValueKind is JsonValueKind.Array && list.GetArrayLength() > 0
            ? $"Unusual: {string.Join(' ', list.EnumerateArray().Select(item => item.GetString()))}"
            : null;

    private static string? DescribeChanges(JsonElement result, DateTimeOffset now)
    {
        var changes = result
            .ReadRows("changes")
            .Select(change => $"{change.ReadString("summary")}, {Timestamps.FormatAgo(change.ReadTimestamp("at"), now)}.");
        return Label("Recent change", [.. changes], " ");
    }

    private static string? DescribeProblems(JsonElement result)
    {
        var problems = result
            .ReadRows("openProblems")
            .Select(problem => DisplayFormat.Sentence(problem.ReadString("summary")))
            .Where(problem => problem != result.ReadString("summary"));
        return Label("Open problem", [.. problems], " ");
    }

    private static string? DescribeActions(JsonElement result, DateTimeOffset now)
    {
        var actions = result
            .ReadRows("recentActions")
            .Select(action =>
                $"“{action.ReadString("title")}” {Timestamps.FormatAgo(action.ReadTimestamp("at"), now)} "
                + $"({action.ReadString("outcome")})"
            )
            .ToList();
        return actions.Count == 0 ? null : $"Jarvis recently ran {DisplayFormat.List(actions)}.";
    }

    private static string? DescribeEvidence(JsonElement result, string label)
    {
        var quotes = result
            .ReadRows("evidence")
            .Where(e => result.ReadString("summary")?.Contains(e.ReadString("text") ?? "", StringComparison.Ordinal) is not true)
            .Take(MaxQuotes)
            .Select(e => $"“{PlainText.Shown(e.ReadString("text") ?? "", MaxQuoteLength)}” ({e.ReadString("source")})")
            .ToList();
        return quotes.Count == 0 ? null : $"{label}: {string.Join("; ", quotes)}.";
    }

    private static string? DescribeRead(IEnumerable<JsonElement> sources, DateTimeOffset now)
    {
        var names = sources
            .Where(source => source.ReadString("error") is null)
            .Select(source => Join(source.ReadString("name"), DescribePeriod(source, now), source.ReadString("note") is { } note ? $"({note.TrimEnd('.')})" : null))
            .ToList();
        return names.Count == 0 ? null : $"Checked: {string.Join(", ", names)}.";
    }

    private static string? DescribePeriod(JsonElement source, DateTimeOffset now)
    {
        if (source.ReadTimestamp("from") is not { } from || source.ReadTimestamp("until") is not { } until)
        {
            return null;
        }

        return now - until <= Recently
            ? $"(since {Timestamps.FormatAgo(from, now)})"
            : $"({Durations.Format(until - from)} until {Timestamps.FormatAgo(until, now)})";
    }

    private static string? DescribeUnread(IEnumerable<JsonElement> sources)
    {
        var unread = sources
            .Where(source => source.ReadString("error") is not null)
            .Select(s => $"{s.ReadString("name")} ({PlainText.Shown(s.ReadString("error")!, 150).TrimEnd('.')})")
            .ToList();
        return unread.Count == 0 ? null : $"Not checked: {string.Join("; ", unread)}.";
    }

    private static string? Label(string noun, List<string> items, string separator) =>
        items.Count == 0 ? null : $"{noun}{(items.Count == 1 ? "" : "s")}: {string.Join(separator, items)}";

    private static string Join(params string?[] parts) =>
        string.Join(' ', parts.Where(part => !string.IsNullOrEmpty(part)));
}
