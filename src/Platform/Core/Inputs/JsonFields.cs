using System.Text.Json;

namespace Jarvis.Platform.Core;

/// <summary>Reads optional fields of untrusted JSON. A value of the wrong type counts as missing.</summary>
internal static class JsonFields
{
    public static string? GetString(JsonElement element, string name) => AsString(GetField(element, name));

    public static double? GetNumber(JsonElement element, string name) =>
        GetField(element, name) is { ValueKind: JsonValueKind.Number } value
        && value.TryGetDouble(out var number)
        && double.IsFinite(number)
            ? number
            : null;

    public static bool IsTrue(JsonElement element, string name) =>
        GetField(element, name).ValueKind is JsonValueKind.True;

    public static string? AsString(JsonElement value)
    {
        try
        {
            return value.ValueKind is JsonValueKind.String ? value.GetString() : null;
        }
        catch (InvalidOperationException)
        {
            // A lone surrogate is valid JSON but not a valid string.
            return null;
        }
    }

    /// <summary>Returns an undefined element if the field is missing.</summary>
    public static JsonElement GetField(JsonElement element, string name) =>
        element.ValueKind is JsonValueKind.Object && element.TryGetProperty(name, out var value) ? value : default;
}
