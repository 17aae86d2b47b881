using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Notifications;

/// <summary>Reduces the text of a problem to what a phone's lock screen shows. The linked page has the rest.</summary>
internal static class LockScreenText
{
    [Limit("Lines below the title of a push about a problem")]
    private const int MaxLines = 3;

    [Limit("Characters in a line of a push")]
    private const int MaxLineLength = 120;

    public static string Create(OutboundMessage message)
    {
        var notification = message.Notification;
        if (!notification.HasDetailsPage)
        {
            return message.Text;
        }

        var lines = notification.Text.Split('\n').TakeWhile(line => line.Length > 0).Take(MaxLines).Select(Shorten);
        return (message with { Notification = notification with { Text = string.Join('\n', lines) } }).Text;
    }

    /// <summary>Keeps the whole sentences that fit, or else the whole words.</summary>
    private static string Shorten(string line)
    {
        if (line.Length <= MaxLineLength)
        {
            return line;
        }

        var sentenceEnd = line.LastIndexOf(". ", MaxLineLength, StringComparison.Ordinal);
        if (sentenceEnd > 0)
        {
            return line[..(sentenceEnd + 1)];
        }

        var wordEnd = line.LastIndexOf(' ', MaxLineLength - 1);
        return ShortText.Truncate(line, wordEnd > MaxLineLength / 2 ? wordEnd : MaxLineLength - 1);
    }
}
