using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Converts the spellings that have only one meaning where they stand, such as <c>False</c> for a boolean. It changes
/// no value that is usable as it is, so a stored runbook keeps its meaning.
/// </summary>
internal static class SchemaNormalizer
{
    /// <summary>Other empty keys are errors: without its <c>tags</c>, a runbook would apply to every guest.</summary>
    private static readonly string[] MayBeEmpty = ["description", "args", "verify"];

    /// <summary>Returns a converted copy.</summary>
    public static JsonNode? Normalize(JsonNode? value, JsonNode? schema) =>
        value switch
        {
            JsonObject mapping when schema?["properties"] is JsonObject properties => new JsonObject(
                mapping
                    .Where(entry => !(MayBeEmpty.Contains(entry.Key) && IsEmpty(entry.Value, properties[entry.Key])))
                    .Select(entry => KeyValuePair.Create(entry.Key, Normalize(entry.Value, properties[entry.Key])))
            ),
            JsonArray items => new JsonArray([.. items.Select(item => Normalize(item, schema?["items"]))]),
            JsonValue when (string?)schema?["type"] is "array" => new JsonArray(Normalize(value, schema["items"])),
            JsonValue when schema is not null && value.GetValueKind() is JsonValueKind.String => ConvertText(
                (string)value!,
                schema
            ) ?? value.DeepClone(),
            _ => value?.DeepClone(),
        };

    private static bool IsEmpty(JsonNode? value, JsonNode? schema) =>
        schema is not null && (value is null || value.ToString() is "" && schema["minLength"] is not null);

    private static JsonNode? ConvertText(string text, JsonNode schema)
    {
        if (schema["enum"] is JsonArray choices)
        {
            return choices
                .FirstOrDefault(choice => text.Equals((string?)choice, StringComparison.OrdinalIgnoreCase))
                ?.DeepClone();
        }

        // The only alternatives are a VMID and a guest's name, which is never a number.
        var type = (string?)(schema["anyOf"]?[0] ?? schema)["type"];
        return type switch
        {
            "boolean" => text.ToLowerInvariant() switch
            {
                "true" or "yes" or "on" => JsonValue.Create(true),
                "false" or "no" or "off" => JsonValue.Create(false),
                _ => null,
            },
            "integer"
            or "number"
                when long.TryParse(text, CultureInfo.InvariantCulture, out var number)
                    && number.ToString(CultureInfo.InvariantCulture) == text => JsonNode.Parse(text),
            _ => null,
        };
    }
}
