using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Chat;

/// <summary>Finds whole names in an answer: "local" is in "atlas/local", but not in "local-zfs".</summary>
internal static class NameSearch
{
    public static bool Mentions(this string text, string name) =>
        name.Length > 0
        && Regex.IsMatch(
            text,
            $@"(?<![\w-]){Regex.Escape(name)}(?![\w-])",
            RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
        );
}
