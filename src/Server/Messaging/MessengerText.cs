using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

/// <summary>Prepares text for a chat service. It is always sent as plain text, so untrusted text cannot hide a link.</summary>
internal static partial class MessengerText
{
    /// <summary>Joins the lines that are not empty.</summary>
    public static string JoinLines(params IEnumerable<string?> lines) =>
        string.Join('\n', lines.Where(line => !string.IsNullOrWhiteSpace(line)));

    /// <summary>Removes the Markdown syntax that is hard to read as plain text. Code blocks keep their content.</summary>
    /// <param name="markdown">The text of an answer.</param>
    /// <param name="dashboard">The address for links to dashboard pages. Without it, only their text remains.</param>
    public static string FromMarkdown(string markdown, Uri? dashboard)
    {
        List<string> lines = [];
        var isCode = false;
        foreach (var line in PlainText.ForUsers(markdown, static text => text).Split('\n'))
        {
            if (line.TrimStart().StartsWith("```", StringComparison.Ordinal))
            {
                isCode = !isCode;
            }
            else if (isCode)
            {
                lines.Add(line);
            }
            else if (!TableRule.IsMatch(line))
            {
                var plain = Emphasis.Replace(FlattenTableRow(line), "${text}");
                lines.Add(Link.Replace(plain, link => FormatLink(link, dashboard)));
            }
        }

        return string.Join('\n', lines).Trim();
    }

    /// <summary>Splits the text into parts of at most this length, at line breaks where possible.</summary>
    public static IReadOnlyList<string> Split(string text, int maxLength)
    {
        List<string> parts = [];
        var rest = text.Trim();
        while (rest.Length > maxLength)
        {
            var end = rest.LastIndexOf('\n', maxLength);
            if (end < maxLength / 2)
            {
                end = char.IsLowSurrogate(rest[maxLength]) ? maxLength - 1 : maxLength;
            }

            parts.Add(rest[..end]);
            rest = rest[end..].TrimStart();
        }

        if (rest.Length > 0)
        {
            parts.Add(rest);
        }

        return parts;
    }

    private static string FormatLink(Match link, Uri? dashboard)
    {
        var text = link.Groups["text"].Value;
        var url = link.Groups["url"].Value;
        if (!url.StartsWith('/'))
        {
            return $"{text} ({url})";
        }

        // Telegram would show a bare path as a bot command.
        return dashboard is null ? text : $"{text} ({dashboard.GetLeftPart(UriPartial.Authority)}{url})";
    }

    private static string FlattenTableRow(string line) =>
        line is ['|', .., '|'] ? string.Join(" · ", line[1..^1].Split('|', StringSplitOptions.TrimEntries)) : line;

    [GeneratedRegex(@"\A\|[ :|-]+\|\z")]
    private static partial Regex TableRule { get; }

    [GeneratedRegex(@"\*\*(?<text>[^*]{1,500})\*\*|`(?<text>[^`]{1,500})`")]
    private static partial Regex Emphasis { get; }

    [GeneratedRegex(@"\[(?<text>[^\[\]]{1,500})\]\((?<url>[^()\s]{1,2000})\)")]
    private static partial Regex Link { get; }
}
