using System.Globalization;
using System.Text;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Formats a conversation as Markdown for export.</summary>
internal static class MarkdownTranscript
{
    public static string Format(IReadOnlyList<ChatLine> lines)
    {
        var text = new StringBuilder("# Conversation with Jarvis\n");
        foreach (var line in lines)
        {
            var author = line switch
            {
                { Role: "user" } => "You",
                { Provider: { } provider } => $"Jarvis ({provider})",
                _ => "Jarvis",
            };
            var time = Timestamps.FormatExact(line.At);
            text.Append(CultureInfo.InvariantCulture, $"\n## {author}, {time}\n\n");
            foreach (var tool in line.Tools)
            {
                var audit = tool.AuditId is { Length: > 0 } id ? $" (audit {id})" : "";
                text.Append(
                    CultureInfo.InvariantCulture,
                    $"- `{tool.Name}` `{tool.Args.GetRawText()}`: {tool.Status?.ToString() ?? "started"}{audit}\n"
                );
            }

            if (line.Tools.Count > 0)
            {
                text.Append('\n');
            }

            text.Append(line.Text).Append('\n');
            if (line.Details?.Unproven is { } claim)
            {
                text.Append("\n> Not confirmed by a tool call: ").Append(claim).Append('\n');
            }

            if (line.Details?.Cut is { } truncation)
            {
                text.Append("\n> ")
                    .Append(
                        truncation switch
                        {
                            ChatTruncationReason.Length => "The model's answer was cut at its length limit.",
                            ChatTruncationReason.Withheld => "The provider withheld the rest of this answer.",
                            _ => "The server stopped before this answer was complete.",
                        }
                    )
                    .Append('\n');
            }
        }

        return text.ToString();
    }
}
