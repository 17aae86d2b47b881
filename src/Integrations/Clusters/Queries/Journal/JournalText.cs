using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Classifies untrusted journal lines and prepares them for display.</summary>
internal static partial class JournalText
{
    [Limit("Characters that are shown of a journal line")]
    public const int MaxLineLength = 1_000;

    /// <summary>Longer than a shown line, so that a secret is not cut before it is recognized.</summary>
    private const int MaxRedactedLength = 8_000;
    private const int MaxPrivateKeyLines = 120;

    public static string Show(string line)
    {
        var text = SecretRedactor.Default.Redact(PlainText.Stripped(ShortText.Cut(line, MaxRedactedLength)));
        return text.Length > MaxLineLength ? $"{ShortText.Cut(text, MaxLineLength)}…" : text;
    }

    public static bool IsFromKernel(string line) =>
        LogText.RemoveJournalPrefix(line) is var message
        && (
            message.StartsWith("kernel:", StringComparison.Ordinal)
            || message.StartsWith("kernel[", StringComparison.Ordinal)
        );

    /// <summary>Estimates the priority of a line, which Proxmox does not return.</summary>
    public static (string Text, JournalPriority? Priority) Classify(string line, bool isError)
    {
        if (isError)
        {
            return (line, JournalPriority.Error);
        }

        return (line, WarningWord().IsMatch(LogText.RemoveJournalPrefix(line)) ? JournalPriority.Warning : null);
    }

    /// <summary>A program that prints a key logs one entry per line, and no single one looks like a secret.</summary>
    public static IEnumerable<string> RemovePrivateKeys(IEnumerable<string> lines)
    {
        var remaining = 0;
        foreach (var line in lines)
        {
            yield return remaining-- > 0 ? KeyLine().Replace(line, SecretRedactor.Blank) : line;
            if (line.Contains("PRIVATE KEY", StringComparison.Ordinal))
            {
                remaining = line.Contains("-----END", StringComparison.Ordinal) ? 0 : MaxPrivateKeyLines;
            }
        }
    }

    [GeneratedRegex(
        @"\bwarn|\bdeprecated\b|\bdegraded\b|\btimeout\b|\bretrying\b|\blink is down\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex WarningWord();

    [GeneratedRegex(@"(?<=: |  |\A)[A-Za-z0-9+/=]{4,}\z")]
    private static partial Regex KeyLine();
}
