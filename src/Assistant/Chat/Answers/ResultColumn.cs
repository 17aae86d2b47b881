using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Chat;

/// <summary>A column of a table, or one of several facts.</summary>
internal sealed partial record ResultColumn(string Label, string Template)
{
    [GeneratedRegex(@"\A(?:(?<label>[^:{\[]+): )?(?<value>.+)\z")]
    private static partial Regex Declaration { get; }

    /// <summary>Parses <c>path</c>, <c>Label: path</c> or <c>Label: template</c>.</summary>
    public static ResultColumn Parse(string declaration)
    {
        var groups = Declaration.Match(declaration).Groups;
        var value = groups["value"].Value;
        var label = groups["label"].Success
            ? groups["label"].Value
            : ResultWords.GetLabel(ResultPath.Parse(value.Split(':', '?')[0]).Last().Name);
        return new(label, value.Contains('{') ? value : $"{{{value}}}");
    }
}
