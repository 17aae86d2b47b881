using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

/// <summary>Prepares text for a chat service. It is always sent as plain text, so untrusted text cannot hide a link.</summary>
internal static class MessengerText
{
    /// <summary>Joins the lines that are not empty.</summary>
    public static string JoinLines(params IEnumerable<string?> lines) =>
        string.Join('\n', lines.Where(line => !string.IsNullOrWhiteSpace(line)));

    /// <summary>Removes the Markdown syntax that is hard to read as plain text. Code blocks keep their content.</summary>
    /// <param name="markdown">The text of an answer.</param>
    /// <param name="dashboard">The address for links to dashboard pages. Without it, only their text remains.</param>
    public static string FromMarkdown(string markdown, Uri? dashboard) =>
        new MarkdownText((text, url) => FormatLink(text, url, dashboard)).ToPlainText(
            PlainText.ForUsers(markdown, static text => text)
        );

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

    private static string FormatLink(string text, string url, Uri? dashboard)
    {
        if (!url.StartsWith('/'))
        {
            // Markdown decodes the entities in a target, which can stand for invisible characters.
            return $"{text} ({PlainText.Stripped(url)})";
        }

        // Telegram would show a bare path as a bot command.
        return dashboard is null
            ? text
            : $"{text} ({dashboard.GetLeftPart(UriPartial.Authority)}{PlainText.Stripped(url)})";
    }
}
