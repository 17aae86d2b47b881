using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Builds the patterns of an entry, and runs them on its sample and on lines that provoke backtracking.</summary>
internal static class EntryVerifier
{
    private const int ProbeLength = 64;

    /// <summary>Returns the field with the first error and its description, or null.</summary>
    public static (string Key, string Message)? FindError(CatalogEntry entry, PatternMatcher matcher)
    {
        var sample = entry.Sample.Split('\n').Select(LogText.Normalize).Select(LogText.RemoveJournalPrefix).ToList();
        var groups = new List<string>();
        (string Key, LinePattern? Pattern)[] patterns = [("pattern", entry.Pattern), ("requires", entry.Requires)];
        foreach (var (key, pattern) in patterns.Where(p => p.Pattern is not null))
        {
            if (FindPatternError(entry, pattern!, sample, matcher) is { } error)
            {
                return (key, error);
            }

            groups.AddRange(pattern!.Regex.GetGroupNames());
        }

        (string Key, string Text)[] templates =
        [
            ("title", entry.Title),
            ("cause", entry.Cause),
            ("nextStep", entry.NextStep),
            ("fix", entry.Fix?.Arguments.ToJsonString() ?? ""),
            ("command", entry.Command.Replace(EntryTemplates.Vmid, "", StringComparison.Ordinal)),
        ];
        foreach (var (key, text) in templates)
        {
            if (EntryTemplates.FindNames(text).Except(groups).FirstOrDefault() is { } name)
            {
                return (key, $"{key} uses {{{name}}}, but the pattern has no group (?<{name}>…).");
            }
        }

        return
            entry
                .Checks.Select(check => FindCheckError(entry, check, groups, matcher))
                .OfType<string>()
                .FirstOrDefault()
                is { } checkError
            ? ("checks", checkError)
            : null;
    }

    private static string? FindCheckError(
        CatalogEntry entry,
        FactCheck check,
        List<string> groups,
        PatternMatcher matcher
    )
    {
        if (FindPatternError(entry, check.Fact, [check.Sample], matcher) is { } error)
        {
            return $"in a check, {error}";
        }

        var names = EntryTemplates.FindNames($"{check.Cause} {check.NextStep}");
        return names.Except(groups).Except(check.Fact.Regex.GetGroupNames()).FirstOrDefault() is { } name
            ? $"a check uses {{{name}}}, but neither its fact nor the pattern has a group (?<{name}>…)."
            : null;
    }

    private static string? FindPatternError(
        CatalogEntry entry,
        LinePattern pattern,
        List<string> sample,
        PatternMatcher matcher
    )
    {
        Regex regex;
        try
        {
            regex = pattern.Regex;
        }
        catch (RegexParseException e)
        {
            var reason = e.Message.Replace($"Invalid pattern '{pattern.Text}' ", "", StringComparison.Ordinal);
            return $"the pattern is not a valid regular expression {PlainText.Shown(reason, 200)}";
        }

        var matchesEmptyLine = matcher.Run(entry, regex, "") is not null;
        var line = sample.Find(text => matcher.Match(entry, pattern, text) is not null);
        foreach (var probe in CreateProbes(line ?? sample[0]))
        {
            matcher.Run(entry, regex, probe);
        }

        if (entry.IsTooSlow)
        {
            return PatternMatcher.TooSlowMessage;
        }

        // Noise may match empty lines, but not every line.
        if (matchesEmptyLine && (entry.Kind is EntryKind.Error || matcher.Run(entry, regex, "\u0001") is not null))
        {
            return "the pattern matches an empty line. Look for a stray | or *.";
        }

        return line is null && !matcher.IsExhausted ? "the pattern does not match the sample." : null;
    }

    /// <summary>Cuts the sample at each character, repeats that character, and ends with one that rarely matches.</summary>
    private static IEnumerable<string> CreateProbes(string line) =>
        Enumerable
            .Range(0, Math.Min(line.Length, 200))
            .Select(index => $"{line[..index]}{new string(line[index], ProbeLength)}\u0001");
}
