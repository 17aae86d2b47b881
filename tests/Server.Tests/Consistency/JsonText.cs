using System.Text.Json;

namespace Jarvis.Server.Tests.Consistency;

internal static class JsonText
{
    /// <summary>Returns a string property, or null if it is missing or null.</summary>
    public static string? GetText(this JsonElement element, string name) =>
        element.TryGetProperty(name, out var value) ? value.GetString() : null;

    /// <summary>Returns every string in a document, except those below the named properties.</summary>
    public static IEnumerable<string> ListStrings(this JsonElement element, params string[] except) =>
        element.ValueKind switch
        {
            JsonValueKind.String => [element.GetString()!],
            JsonValueKind.Array => element.EnumerateArray().SelectMany(item => item.ListStrings(except)),
            JsonValueKind.Object => element
                .EnumerateObject()
                .Where(property => !except.Contains(property.Name))
                .SelectMany(property => property.Value.ListStrings(except)),
            _ => [],
        };
}
