using System.Text.RegularExpressions;

namespace Jarvis.Architecture;

/// <summary>Only the catalog of known errors interprets journal lines. Other code asks an entry for its tags.</summary>
public sealed partial class LogPatternTests
{
    [Fact]
    public void Code_that_uses_journal_entries_has_no_patterns_for_their_text() =>
        Expect.None(
            from file in Repository.ServerCode()
            where Path.GetFileName(file) is not "JournalEntry.cs"
            let code = Repository.Text(file)
            where JournalUse().IsMatch(code)
            from match in OwnPattern().Matches(code)
            select $"{file}: {match.Value}"
        );

    [GeneratedRegex(@"\bJournalEntry\b|\bfault\s*\.(?:Journal|AllJournals|History|SinceBoot|PossibleCauses)\b")]
    private static partial Regex JournalUse();

    [GeneratedRegex(@"\[GeneratedRegex|\bRegex[.(]|\.Message(?: is ""|\.(?:StartsWith|EndsWith|Contains)\([$@]*"")")]
    private static partial Regex OwnPattern();
}
