using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>
/// Makes text safe to display by removing or escaping terminal control sequences, bidirectional overrides and invisible
/// characters.
/// </summary>
public static partial class PlainText
{
    /// <summary>
    /// Returns the text as a single line, truncated to about <paramref name="most"/> characters, with every unsafe
    /// character escaped as <c>\u{…}</c>.
    /// </summary>
    public static string Shown(string text, int most)
    {
        var builder = new StringBuilder();
        foreach (var rune in text.EnumerateRunes())
        {
            if (builder.Length >= most)
            {
                return builder.Append('…').ToString();
            }

            if (rune.Value is '\n')
            {
                builder.Append("\\n");
            }
            else if (rune.Value is '\r')
            {
                builder.Append("\\r");
            }
            else if (rune.Value is '\t')
            {
                builder.Append("\\t");
            }
            else if (IsUnsafe(rune))
            {
                builder.Append(CultureInfo.InvariantCulture, $"\\u{{{rune.Value:X}}}");
            }
            else
            {
                builder.Append(rune.ToString());
            }
        }

        return builder.ToString();
    }

    /// <summary>
    /// Returns the whole text as a single line that no other text results in. Every unsafe character but the tab is
    /// escaped as <c>\u{…}</c>, and so is a backslash that would look like the start of such an escape.
    /// </summary>
    public static string Escaped(string text)
    {
        var builder = new StringBuilder(text.Length);
        foreach (var rune in text.Replace(@"\u{", @"\u{5C}u{", StringComparison.Ordinal).EnumerateRunes())
        {
            if (rune.Value is not '\t' && IsUnsafe(rune))
            {
                builder.Append(CultureInfo.InvariantCulture, $"\\u{{{rune.Value:X}}}");
            }
            else
            {
                builder.Append(rune.ToString());
            }
        }

        return builder.ToString();
    }

    /// <summary>Like <see cref="Shown"/>, for a message that can quote a program's output: its lines are joined by spaces.</summary>
    public static string Joined(string text, int maxLength)
    {
        var parts = text.Split(
            ['\r', '\n', '\t'],
            StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries
        );
        return Shown(string.Join(' ', parts), maxLength);
    }

    /// <summary>
    /// Removes terminal escape sequences, invisible characters, and control characters other than line feeds and tabs.
    /// </summary>
    public static string Stripped(string text) => Strip(text, keepsJoiners: false);

    /// <summary>
    /// Like <see cref="Stripped"/>, but keeps U+200C, U+200D and U+FE0F, which words and emoji need, and redacts the
    /// text. Only for text that users read, because a model would also read what these characters can hide.
    /// </summary>
    public static string ForUsers(string text, Func<string, string> redact)
    {
        var redacted = redact(Strip(text, keepsJoiners: true));

        // A joiner must not hide a secret from the redaction.
        var bare = Stripped(text);
        return bare.Length == text.Length || Stripped(redacted) == redact(bare) ? redacted : redact(bare);
    }

    private static string Strip(string text, bool keepsJoiners)
    {
        if (!text.AsSpan().ContainsAnyExceptInRange(' ', '~'))
        {
            return text;
        }

        var withoutSequences = EscapeSequence().Replace(text, "");
        var clean = new StringBuilder(withoutSequences.Length);
        foreach (var rune in withoutSequences.EnumerateRunes())
        {
            if (rune.Value is '\n' or '\t' || !IsUnsafe(rune) || (keepsJoiners && IsJoiner(rune)))
            {
                clean.Append(rune.ToString());
            }
        }

        return clean.ToString();
    }

    private static bool IsJoiner(Rune rune) => rune.Value is 0x200C or 0x200D or 0xFE0F;

    private static bool IsUnsafe(Rune rune) =>
        Rune.GetUnicodeCategory(rune)
            is UnicodeCategory.Control
                or UnicodeCategory.Format
                or UnicodeCategory.Surrogate
                or UnicodeCategory.PrivateUse
                or UnicodeCategory.LineSeparator
                or UnicodeCategory.ParagraphSeparator
        || rune.Value
            is 0x115F
                or 0x1160
                or 0x3164
                or 0xFFA0
                or 0x034F
                or (>= 0xFE00 and <= 0xFE0F)
                or (>= 0xE0000 and <= 0xE0FFF);

    [GeneratedRegex(
        @"(?:\u001b[\]PX^_]|[\u009d\u0090\u0098\u009e\u009f])[^\u0007\u001b\u009c]*(?:\u0007|\u001b\\|\u009c)?"
            + @"|(?:\u001b\[|\u009b)[0-?]*[ -/]*[@-~]?|\u001b[ -/]*[0-~]?"
    )]
    private static partial Regex EscapeSequence();
}
