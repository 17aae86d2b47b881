using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Scheduling;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Assistant.Matching;

/// <summary>Describes the arguments that were taken from a message, such as "status: stopped".</summary>
internal static class ArgumentText
{
    private const int MaxValueLength = 80;

    /// <param name="parameter">The parameter.</param>
    /// <param name="values">Its values in one or more calls.</param>
    /// <param name="message">The message, which has the user's time zone and the clusters.</param>
    public static string Describe(ToolParameter parameter, IEnumerable<JsonNode> values, Utterance message) =>
        Describe(parameter, values.Select(value => Format(parameter, value, message)));

    public static string Describe(ToolParameter parameter, IEnumerable<string> values)
    {
        var label = parameter.Kind is ParameterKind.Resource ? "for" : parameter.Label;
        return $"{label}: {DisplayFormat.List(values.Distinct(StringComparer.Ordinal))}";
    }

    private static string Format(ToolParameter parameter, JsonNode value, Utterance message)
    {
        var text = value.ToString();
        return value switch
        {
            JsonArray items => DisplayFormat.List(items.Select(item => Format(parameter, item!, message))),
            _ when value.GetValueKind() is JsonValueKind.True => "yes",
            _ when value.GetValueKind() is JsonValueKind.False => "no",
            _ when parameter.Kind is ParameterKind.Cluster => ClusterNames.Find(message.Clusters, text) ?? text,
            _ when parameter.Kind is ParameterKind.Guest && text is "*" => "all",
            _ when parameter.Facts.Format is ValueFormat.Time => FormatTime(text, message.TimeZone),
            _ when parameter.Facts.Format is ValueFormat.TaskId => "the given task",
            _ when parameter.Words[^1] is "mib" => Sizes.FormatMib(long.Parse(text, CultureInfo.InvariantCulture)),
            _ when parameter.Words[^1] is "gib" => $"{text} GiB",
            _ when parameter.IsText => PlainText.Shown(text, MaxValueLength),
            _ => text.Replace('_', ' '),
        };
    }

    private static string FormatTime(string time, string? timeZone)
    {
        var text = Timestamps.Format(DateTimeOffset.Parse(time, CultureInfo.InvariantCulture));
        return timeZone is null ? text : Timestamps.Localize(text, TimeZones.Parse(timeZone));
    }
}
