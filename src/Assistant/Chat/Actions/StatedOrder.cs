using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Chat;

/// <summary>Recognizes a request whose actions each depend on the success of the earlier ones.</summary>
internal static partial class StatedOrder
{
    public static bool IsIn(string message) => OrderWords.IsMatch(message);

    // Not inside a name such as "before-upgrade", and not "at once" or "once more".
    [GeneratedRegex(
        @"(?<![\w-])(?:then|after|afterwards?|before|(?<!\bat )once(?! more| again)|first)(?![\w-])",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex OrderWords { get; }
}
