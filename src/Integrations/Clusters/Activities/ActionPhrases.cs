using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>Fills in the templates of a <see cref="PhraseAttribute"/>, and puts the result in the tense of its status.</summary>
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
        ["undo"] = ("undid", "undoing"),
        ["wake"] = ("woke", "waking"),
        ["write"] = ("wrote", "writing"),
    }.ToFrozenDictionary(StringComparer.Ordinal);

    [GeneratedRegex(@"\{(?<name>[^}]+)\}")]
    public static partial Regex Placeholder { get; }

    /// <summary>Returns the action in the imperative, such as "start immich (111)".</summary>
    public static string Create(string tool, ActionValues values) =>
        TryCreate(tool, values)
        ?? $"run “{ToolTitles.Describe(tool)}”{TextTemplate.Fill("[ for {targets}]", values.Get)}";

    /// <summary>Returns null if the tool has no phrase for these values.</summary>
    public static string? TryCreate(string tool, ActionValues values) =>
        ToolFacts
            .Get(tool)
            .Phrases.Select(template => TextTemplate.Fill(template, values.Get))
            .FirstOrDefault(phrase => phrase is not null);

    public static string CreateSentence(string subject, string phrase, ActivityStatus status) =>
        status switch
        {
            ActivityStatus.Done => $"{subject} {ToPast(phrase)}.",
            ActivityStatus.Running => $"{subject} is {Conjugate(phrase).Participle}.",
            ActivityStatus.Failed or ActivityStatus.Undone => $"{subject} could not {phrase}.",
            _ => $"{subject} tried to {phrase}.",
        };

    /// <summary>Returns "backed up db (102)" for "back up db (102)".</summary>
    public static string ToPast(string phrase) => Conjugate(phrase).Past;

    private static (string Past, string Participle) Conjugate(string phrase)
    {
        var verb = phrase.Split(' ')[0];
        var rest = phrase[verb.Length..];
        var stem = verb.EndsWith('e') ? verb[..^1] : verb;
        var (past, participle) = IrregularVerbs.GetValueOrDefault(verb, ($"{stem}ed", $"{stem}ing"));
        return (past + rest, participle + rest);
    }
}
