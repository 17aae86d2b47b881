using System.Text.Json;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Lenient readers for provider JSON: a missing field or one of another type yields the default.</summary>
internal static class ProviderJson
{
    /// <summary>Returns an undefined element if the text is not JSON.</summary>
    public static JsonElement TryParse(string text)
    {
        try
        {
            return JsonElement.Parse(text);
        }
        catch (JsonException)
        {
            return default;
        }
    }

    public static JsonElement GetField(JsonElement parent, ReadOnlySpan<byte> name) =>
        parent.ValueKind is JsonValueKind.Object && parent.TryGetProperty(name, out var value) ? value : default;

    public static string? GetText(JsonElement parent, ReadOnlySpan<byte> name) =>
        GetField(parent, name) is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    public static long GetNumber(JsonElement parent, ReadOnlySpan<byte> name) =>
        GetField(parent, name) is { ValueKind: JsonValueKind.Number } number && number.TryGetInt64(out var value)
            ? value
            : 0;
}
