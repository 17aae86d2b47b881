using System.Globalization;
using System.Text.Json;

namespace Jarvis.Server.Assistant.Intents.Responses;

/// <summary>Reads values from JSON tool results, and formats numbers, times and lists for display.</summary>
internal static class DisplayFormat
{
    public static string? ReadString(this JsonElement element, string name) =>
        element.ValueKind is JsonValueKind.Object && element.TryGetProperty(name, out var value)
            ? value.ValueKind switch
            {
                JsonValueKind.String => value.GetString(),
                JsonValueKind.Number => value.GetRawText(),
                _ => null,
            }
            : null;

    public static double? ReadNumber(this JsonElement element, string name) =>
        element.ValueKind is JsonValueKind.Object
        && element.TryGetProperty(name, out var value)
        && value.ValueKind is JsonValueKind.Number
            ? value.GetDouble()
            : null;

    public static bool? ReadBoolean(this JsonElement element, string name) =>
        element.ValueKind is JsonValueKind.Object && element.TryGetProperty(name, out var value)
            ? value.ValueKind switch
            {
                JsonValueKind.True => true,
                JsonValueKind.False => false,
                _ => null,
            }
            : null;

    public static DateTimeOffset? ReadTimestamp(this JsonElement element, string name) =>
        element.ReadString(name) is { } text
        && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time
            : null;

    public static JsonElement? ReadElement(this JsonElement element, string name) =>
        element.ValueKind is JsonValueKind.Object
        && element.TryGetProperty(name, out var value)
        && value.ValueKind is not JsonValueKind.Null
            ? value
            : null;

    /// <summary>Returns the elements of an array, or of the array property with the given name.</summary>
    public static IReadOnlyList<JsonElement> ReadRows(this JsonElement element, string name = "items") =>
        element.ValueKind is JsonValueKind.Array ? [.. element.EnumerateArray()]
        : element.ReadElement(name) is { ValueKind: JsonValueKind.Array } rows ? [.. rows.EnumerateArray()]
        : [];

    public static string Percent(double? fraction) =>
        fraction is { } value
            ? string.Create(CultureInfo.InvariantCulture, $"{value * 100:0} %")
            : "an unknown percentage";

    public static string Size(double? bytes) =>
        bytes switch
        {
            null => "an unknown size",
            >= 1L << 40 => string.Create(CultureInfo.InvariantCulture, $"{bytes / (1L << 40):0.##} TiB"),
            >= 1L << 30 => string.Create(CultureInfo.InvariantCulture, $"{bytes / (1L << 30):0.#} GiB"),
            >= 1L << 20 => string.Create(CultureInfo.InvariantCulture, $"{bytes / (1L << 20):0} MiB"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1024:0} KiB"),
        };

    public static string Usage(double? used, double? total) =>
        used is { } usedBytes && total is > 0 and var totalBytes
            ? $"{Size(usedBytes)} of {Size(totalBytes)} ({Percent(usedBytes / totalBytes)})"
            : Size(used);

    public static string Duration(TimeSpan span) =>
        span switch
        {
            { TotalDays: >= 2 } => string.Create(CultureInfo.InvariantCulture, $"{(int)span.TotalDays} days"),
            { TotalHours: >= 2 } => string.Create(CultureInfo.InvariantCulture, $"{(int)span.TotalHours} hours"),
            { TotalMinutes: >= 2 } => string.Create(CultureInfo.InvariantCulture, $"{(int)span.TotalMinutes} minutes"),
            _ => string.Create(
                CultureInfo.InvariantCulture,
                $"{Math.Max(0, (int)span.TotalSeconds)} second{((int)span.TotalSeconds is 1 ? "" : "s")}"
            ),
        };

    public static string Ago(DateTimeOffset? time, DateTimeOffset now) =>
        time is { } timestamp ? $"{Duration(now - timestamp)} ago" : "at an unknown time";

    /// <summary>
    /// Formats a list as "a, b and c". Items over the limit are counted, including the <c>notShown</c> rows that a tool
    /// omitted.
    /// </summary>
    public static string List(IEnumerable<string> names, int maxItems = 12, int notShown = 0)
    {
        var all = names.ToList();
        if (notShown > 0 && all.Count > 0)
        {
            return $"{string.Join(", ", all.Take(maxItems))} and {Math.Max(0, all.Count - maxItems) + notShown} more";
        }

        if (all.Count == 0)
        {
            return "none";
        }

        if (all.Count == 1)
        {
            return all[0];
        }

        return all.Count <= maxItems
            ? $"{string.Join(", ", all.SkipLast(1))} and {all[^1]}"
            : $"{string.Join(", ", all.Take(maxItems))} and {all.Count - maxItems} more";
    }

    public static string Pluralize(int count, string singular, string? plural = null) =>
        count == 1
            ? $"1 {singular}"
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{(count == 0 ? "no" : count.ToString("N0", CultureInfo.InvariantCulture))} {plural ?? singular + "s"}"
            );

    public static string Capitalize(string text) =>
        text.Length == 0 ? text : char.ToUpperInvariant(text[0]) + text[1..];
}
