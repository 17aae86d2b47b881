using System.Net;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>A guest's purpose is the line of its notes that starts with "Purpose:", or else the start of the notes.</summary>
internal static partial class GuestPurpose
{
    [Limit("Characters of a guest's purpose")]
    public const int MaxLength = 160;

    private const string Label = "Purpose:";

    /// <summary>Often a heading and a sentence. Credentials tend to follow further down.</summary>
    private const int MaxLines = 2;

    /// <summary>Keeps the label of a link, and drops its target, which can hold a token.</summary>
    private static readonly MarkdownText Converter = new((label, _) => label);

    /// <summary>The community scripts write their notes in HTML, with a row of links below the app's name.</summary>
    [GeneratedRegex(
        @"<a\s[^>]*>.*?</a>|</?[a-z!][^>]*>",
        RegexOptions.IgnoreCase | RegexOptions.Singleline | RegexOptions.NonBacktracking
    )]
    private static partial Regex Html { get; }

    /// <summary>Credentials without a label, which the redactor cannot know: "root / hunter2", "admin hunter2" or "Sup3rSecret".</summary>
    [GeneratedRegex(
        @"\b(?i:root|admin|administrator|user|username|login)(?:@\w+)?(?:\s*[/:]\s*\S|\s+\p{L}+[0-9!#$%^&*])"
            + @"|(?<!\S)(?=\S{8})(?=\S*[a-z])(?=\S*[A-Z])(?=\S*[0-9])\S*(?:[0-9][A-Za-z]|[!#$%^&*])"
    )]
    private static partial Regex PossibleCredential { get; }

    /// <summary>Returns one line of untrusted text, or null. A line in which a secret was found is never used.</summary>
    public static string? Read(string? notes)
    {
        // Markup can both reveal a secret and hide it from the redactor, so it runs before and after the conversion.
        var redacted = SecretRedactor.Default.RedactNotes(PlainText.Stripped(notes ?? ""));
        var unindented = Html.Replace(redacted, "").Split('\n', StringSplitOptions.TrimEntries);
        var text = WebUtility.HtmlDecode(Converter.ToPlainText(string.Join('\n', unindented)));
        var lines = SecretRedactor
            .Default.RedactNotes(PlainText.Stripped(text))
            .Split('\n', StringSplitOptions.TrimEntries)
            .Where(line =>
                line.Any(char.IsLetterOrDigit) && !line.Contains(SecretRedactor.Blank, StringComparison.Ordinal)
            )
            .ToList();
        var purpose = lines.Find(line => HasLabel(line) && !PossibleCredential.IsMatch(line)) is { } labelled
            ? labelled[Label.Length..].Trim()
            : string.Join(" – ", lines.Take(MaxLines).Where(line => !PossibleCredential.IsMatch(line)));
        return purpose.Length == 0 ? null : ShortText.Fit(purpose, MaxLength);
    }

    /// <summary>Returns the notes with the purpose as their first line.</summary>
    public static string Write(string? notes, string purpose)
    {
        var (firstLine, rest) = SplitFirstLine(notes);
        var kept = HasLabel(firstLine) ? rest : notes ?? "";
        return $"{Label} {purpose}\n\n{kept.TrimStart('\r', '\n')}".TrimEnd();
    }

    public static bool IsWritten(string? notes, string purpose) =>
        SplitFirstLine(notes).FirstLine == $"{Label} {purpose}";

    private static bool HasLabel(string line) => line.StartsWith(Label, StringComparison.OrdinalIgnoreCase);

    private static (string FirstLine, string Remainder) SplitFirstLine(string? notes)
    {
        var parts = (notes ?? "").Split('\n', 2);
        return (parts[0].Trim(), parts.Length > 1 ? parts[1] : "");
    }
}
