using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Notifications;

/// <summary>Shortens text to a service's size limit. A message over the limit would be rejected on every retry.</summary>
internal static class MessageText
{
    private const int Step = 20;

    /// <summary>Returns the text, or its longest beginning plus an ellipsis, for which <paramref name="fits"/> is true.</summary>
    public static string Shorten(string text, Func<string, bool> fits)
    {
        var candidate = text;
        for (var length = text.Length - Step; !fits(candidate); length -= Step)
        {
            if (length <= 0)
            {
                return "…";
            }

            candidate = ShortText.Truncate(text, length);
        }

        return candidate;
    }
}
