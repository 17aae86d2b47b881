using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Prepares untrusted log lines for matching and for display.</summary>
internal static partial class LogText
{
    [Limit("Characters of a log line that are matched, from its start and its end")]
    private const int MaxMatchedLength = 2_000;
    private const int MaxShownLength = 400;

    [Limit("Characters of a log line that a known error inserts into its text")]
    private const int MaxCaptureLength = 120;

    public static string Normalize(string line) =>
        PlainText.Stripped(ShortText.FitKeepingEnd(line, MaxMatchedLength)).TrimEnd();

    /// <summary>Removes the time and the host, so that the line starts with the program's name.</summary>
    public static string RemoveJournalPrefix(string line) => line[JournalPrefix().Match(line).Length..];

    public static string Show(string line, int maxLength = MaxShownLength) =>
        ShortText.FitKeepingEnd(
            SecretRedactor.Default.Redact(Normalize(line)).ReplaceLineEndings(" ").Trim(),
            maxLength
        );

    /// <summary>A capture can be a secret that only the rest of its line reveals. It must not become Markdown either.</summary>
    public static string ShowCapture(string capture, string line) =>
        SecretRedactor.Default.Redact(line).Contains(capture, StringComparison.Ordinal)
            ? ShortText
                .FitKeepingEnd(capture.Trim(), MaxCaptureLength)
                .Replace('`', '\'')
                .Replace("](", "] (", StringComparison.Ordinal)
            : SecretRedactor.Blank;

    /// <summary>Whether a capture can be part of a command that a user copies, or of a tool's argument.</summary>
    public static bool IsIdentifier(string capture) => Identifier().IsMatch(capture);

    [GeneratedRegex(@"\A(?:[A-Z][a-z]{2} +[0-9]{1,2} [0-9:.]{8,15}|[0-9]{4}-[0-9]{2}-[0-9]{2}T\S+) [^\s:]+ ")]
    private static partial Regex JournalPrefix();

    [GeneratedRegex(@"\A[\w/][\w./:@!=+,-]*\z")]
    private static partial Regex Identifier();
}
