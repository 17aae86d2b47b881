using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>Fills in a template such as <c>back up {guest}[ to {storage}]</c>.</summary>
internal static partial class TextTemplate
{
    [GeneratedRegex(@"\[(?<part>[^\]]+)\]|\{[^}]+\}")]
    private static partial Regex PartOrPlaceholder { get; }

    /// <summary>
    /// Leaves out a part in square brackets if one of its values is missing. Returns null if any other value is missing.
    /// </summary>
    public static string? Fill(string template, Func<string, string?> getValue)
    {
        var isComplete = true;
        var text = PartOrPlaceholder.Replace(template, match =>
        {
            if (match.Groups["part"].Success)
            {
                return Fill(match.Groups["part"].Value, getValue) ?? "";
            }

            var value = getValue(match.Value[1..^1]);
            isComplete &= value is not null;
            return value ?? "";
        });
        return isComplete ? text : null;
    }
}
