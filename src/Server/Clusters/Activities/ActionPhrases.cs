using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Clusters.Activities;

/// <summary>Fills in the templates of <see cref="ActionTemplates"/>, and puts the result in the tense of its status.</summary>
internal static partial class ActionPhrases
{
    private static readonly FrozenDictionary<string, (string Past, string Participle)> IrregularVerbs = new Dictionary<
        string,
        (string, string)
    >
    {
        ["bring"] = ("brought", "bringing"),
        ["cancel"] = ("cancelled", "cancelling"),
        ["control"] = ("controlled", "controlling"),
        ["copy"] = ("copied", "copying"),
        ["grow"] = ("grew", "growing"),
        ["reset"] = ("reset", "resetting"),
        ["run"] = ("ran", "running"),
        ["send"] = ("sent", "sending"),
        ["set"] = ("set", "setting"),
        ["shut"] = ("shut", "shutting"),
        ["stop"] = ("stopped", "stopping"),
        ["take"] = ("took", "taking"),
        ["write"] = ("wrote", "writing"),
    }.ToFrozenDictionary(StringComparer.Ordinal);

    [GeneratedRegex(@"\{(?<name>[^}]+)\}")]
    public static partial Regex Placeholder { get; }

    [GeneratedRegex(@"\[(?<part>[^\]]+)\]|\{[^}]+\}")]
    private static partial Regex PartOrPlaceholder { get; }

    /// <summary>Returns the action in the imperative, such as "start immich (111)".</summary>
    public static string Create(string tool, ActionValues values) =>
        ActionTemplates
            .ByTool.GetValueOrDefault(tool, "")
            .Split('|', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(template => Fill(template, values))
            .FirstOrDefault(phrase => phrase is not null)
        ?? $"run “{ToolTitles.Describe(tool)}”{Fill("[ for {targets}]", values)}";

    public static string CreateSentence(string subject, string phrase, ActivityStatus status)
    {
        var verb = phrase.Split(' ')[0];
        var rest = phrase[verb.Length..];
        var stem = verb.EndsWith('e') ? verb[..^1] : verb;
        var (past, participle) = IrregularVerbs.GetValueOrDefault(verb, ($"{stem}ed", $"{stem}ing"));
        return status switch
        {
            ActivityStatus.Done => $"{subject} {past}{rest}.",
            ActivityStatus.Running => $"{subject} is {participle}{rest}.",
            ActivityStatus.Failed => $"{subject} could not {phrase}.",
            _ => $"{subject} tried to {phrase}.",
        };
    }

    public static string Capitalize(string text) =>
        text.Length == 0 ? text : char.ToUpperInvariant(text[0]) + text[1..];

    /// <summary>Returns null if a value is missing outside square brackets.</summary>
    private static string? Fill(string template, ActionValues values)
    {
        var isComplete = true;
        var text = PartOrPlaceholder.Replace(template, match =>
        {
            if (match.Groups["part"].Success)
            {
                return Fill(match.Groups["part"].Value, values) ?? "";
            }

            var value = values.Get(match.Value[1..^1]);
            isComplete &= value is not null;
            return value ?? "";
        });
        return isComplete ? text : null;
    }
}
