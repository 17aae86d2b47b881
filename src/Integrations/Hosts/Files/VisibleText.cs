using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>The text of a file as its reader sees it.</summary>
internal static class VisibleText
{
    /// <summary>
    /// The gate strips and redacts every result again. Whatever cuts or matches a text must do so first, or it could reveal
    /// a secret whose name an escape sequence has split.
    /// </summary>
    public static string Create(string text, Func<string, string> redact) => redact(PlainText.Stripped(redact(text)));
}
