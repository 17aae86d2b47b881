using System.Text.RegularExpressions;

namespace Jarvis.Server.Events;

/// <summary>
/// Reads the summaries of events that were stored without typed data (data formats 1 to 3), because events cannot be
/// edited. The wordings are those of the releases that wrote them, and must not follow later changes.
/// </summary>
internal static partial class LegacyEventReader
{
    [GeneratedRegex(@"\b(?:key|mcp):\S+")]
    private static partial Regex KeyActor { get; }

    [GeneratedRegex(@" of (?<guest>\S+ \((?:VM |container )?[0-9]+\)) (?:started|finished|failed) on ")]
    private static partial Regex GuestOfTask { get; }

    [GeneratedRegex(@" by \S+![\w.-]+(?=\.$)")]
    private static partial Regex ByToken { get; }

    [GeneratedRegex(@"\((?:VM|container) (?<vmid>[0-9]+)\)")]
    private static partial Regex GuestWithType { get; }

    [GeneratedRegex(@"(?<= by )(?<kind>person|model):")]
    private static partial Regex ActorPrefix { get; }

    public static string HideKeyNames(string summary) => KeyActor.Replace(summary, "a program");

    public static string? FindGuestOfTask(string summary) =>
        GuestOfTask.Match(summary) is { Success: true } match ? Reword(match.Groups["guest"].Value) : null;

    public static string RemoveToken(string summary) => ByToken.Replace(summary, "");

    /// <summary>Replaces the gate's names of callers, and other forms of a guest's name.</summary>
    public static string Reword(string text) =>
        ActorPrefix.Replace(GuestWithType.Replace(text, "(${vmid})"), match =>
            match.Groups["kind"].Value is "model" ? "the assistant of " : ""
        );
}
