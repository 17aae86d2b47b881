namespace Jarvis.Server.Monitoring;

/// <summary>Formats a target ID such as <c>guest/102</c> for a message.</summary>
internal static class TargetText
{
    /// <summary>For example "guest 102".</summary>
    public static string Format(string target) => string.Join(' ', target.Split('/', 2));

    /// <summary>For the start of a sentence, for example "Guest 102".</summary>
    public static string FormatCapitalized(string target) =>
        Format(target) is [var first, .. var rest] ? char.ToUpperInvariant(first) + rest : "";
}
