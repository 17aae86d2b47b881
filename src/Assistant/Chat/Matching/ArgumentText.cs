using System.Collections.Frozen;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Describes the arguments that were taken from a message, such as "status: stopped".</summary>
internal static class ArgumentText
{
    private const int MaxValueLength = 80;

    /// <summary>The values and parameters whose identifiers are not words.</summary>
    private static readonly FrozenDictionary<string, string> Names = WordLists.GetMap("argument-names");

    public static string GetName(string identifier) =>
        Names.GetValueOrDefault(identifier) ?? identifier.Replace('_', ' ');

    /// <summary>Describes a filter of a read, whose values are already formatted.</summary>
    public static string DescribeFilter(ToolParameter parameter, IEnumerable<string> values)
    {
        var text = DisplayFormat.List(values.Distinct(StringComparer.Ordinal));
        return (parameter.Name, text) switch
        {
            ("type", "VM") => "guests",
            ("guest", "all") => "all guests",
            ("type" or "guest_type", _) when !parameter.IsText => $"{text}s",
            ("ascending", _) => "lowest first",
            ("sort", _) => $"sorted by {text}",
            ("limit", _) => $"at most {text}",
            ("exclude", _) => $"without {text}",
            ("at_least" or "priority", _) => $"{text} or worse",
            ("from", _) => $"since {text}",
            ("to", _) => $"until {text}",
            ("range", _) => $"last {text}",
            (_, "1") when parameter.IsPeriod => $"last {parameter.Words[^1][..^1]}",
            _ when parameter is { IsPeriod: true, IsNumber: true } =>
                $"last {DisplayFormat.Pluralize(int.Parse(text, CultureInfo.InvariantCulture), parameter.Words[^1][..^1])}",
            ("metric" or "content" or "settings", _) => text,
            (_, "yes") => GetName(parameter.Label),
            _ => parameter.Kind is ParameterKind.Resource ? $"for {text}" : $"{parameter.Label}: {text}",
        };
    }

    public static string Format(ToolParameter parameter, JsonNode value, Utterance message)
    {
        var text = value.ToString();
        return value switch
        {
            JsonArray items => DisplayFormat.List(items.Select(item => Format(parameter, item!, message))),
            _ when value.GetValueKind() is JsonValueKind.True => "yes",
            _ when value.GetValueKind() is JsonValueKind.False => "no",
            _ when parameter.Kind is ParameterKind.Cluster => ClusterNames.Find(message.Clusters, text) ?? text,
            _ when parameter.Kind is ParameterKind.Guest && text is "*" => "all",
            _ when parameter.Facts.Format is ValueFormat.Time => Timestamps.Format(
                DateTimeOffset.Parse(text, CultureInfo.InvariantCulture)
            ),
            _ when parameter.Facts.Format is ValueFormat.TaskId => "the given task",
            _ when parameter.Words[^1] is "mib" => Sizes.FormatMib(long.Parse(text, CultureInfo.InvariantCulture)),
            _ when parameter.Words[^1] is "gib" => $"{text} GiB",
            _ when parameter.IsText && !parameter.Facts.Examples.Contains(text) => PlainText.Shown(
                text,
                MaxValueLength
            ),
            _ => GetName(text),
        };
    }
}
