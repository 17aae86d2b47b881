using System.Globalization;
using System.Text.Json;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Reads optional values from JSON tool results.</summary>
internal static class JsonElementExtensions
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
    public static IReadOnlyList<JsonElement> ReadRows(this JsonElement element, string name = "items")
    {
        if (element.ValueKind is JsonValueKind.Array)
        {
            return [.. element.EnumerateArray()];
        }

        if (element.ReadElement(name) is { ValueKind: JsonValueKind.Array } rows)
        {
            return [.. rows.EnumerateArray()];
        }

        return [];
    }
}
