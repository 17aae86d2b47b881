using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>Replaces the identifiers that users should not see, wherever a text quotes one.</summary>
internal static partial class InternalNames
{
    [GeneratedRegex(@"(?:task )?UPID:\S+:")]
    private static partial Regex TaskId { get; }

    [GeneratedRegex(@"(?<=^|\s)[a-z]+(?:_[a-z]+)+(?=\s)")]
    private static partial Regex ToolName { get; }

    public static string ReplaceTaskIds(string text) =>
        TaskId.Replace(text, match => match.Index == 0 ? "The Proxmox task" : "the Proxmox task");

    /// <summary>Replaces the name of each tool that has a phrase with its title.</summary>
    public static string ReplaceToolNames(string text) =>
        ToolName.Replace(text, match =>
            ToolFacts.Get(match.Value).Phrases.Count > 0 ? $"“{ToolTitles.Describe(match.Value)}”" : match.Value
        );
}
