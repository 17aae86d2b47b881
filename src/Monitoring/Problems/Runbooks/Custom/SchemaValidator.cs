using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>A value that is not allowed. The message continues a sentence that starts with the path.</summary>
internal sealed record SchemaViolation(string Path, string Message, bool IsWarning = false);

/// <summary>Validates JSON against the subset of JSON Schema that the runbook schema and the tool schemas use.</summary>
internal static class SchemaValidator
{
    public static IEnumerable<SchemaViolation> Validate(JsonNode? value, JsonNode schema, string path)
    {
        if (schema["anyOf"] is JsonArray alternatives)
        {
            return alternatives.Any(alternative => !Validate(value, alternative!, path).Any())
                ? []
                : [new(path, $"is not valid. Expected: {schema["description"]}.")];
        }

        if (CheckType(value, (string?)schema["type"]) is { } expected)
        {
            var message = value switch
            {
                null when path.Length > 0 => "is empty. Enter a value.",
                // Quotes would not help a value such as a duration without its unit.
                JsonValue when schema["pattern"] is not null => CheckScalar(JsonValue.Create(value.ToString()), schema)
                    ?? $"must be {expected}.",
                _ => $"must be {expected}.",
            };
            return [new(path, message)];
        }

        return value switch
        {
            JsonObject mapping => ValidateObject(mapping, schema, path),
            JsonArray items => ValidateArray(items, schema, path),
            JsonValue scalar when CheckScalar(scalar, schema) is { } message => [new(path, message)],
            _ => [],
        };
    }

    private static string? CheckType(JsonNode? value, string? type) =>
        (type, value?.GetValueKind()) switch
        {
            ("object", not JsonValueKind.Object) => "a mapping of keys to values",
            ("array", not JsonValueKind.Array) => "a list",
            ("string", JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False) => "text: put it in quotes",
            ("string", not JsonValueKind.String) => "text",
            ("boolean", not (JsonValueKind.True or JsonValueKind.False)) => "true or false",
            ("number" or "integer", not JsonValueKind.Number) => "a number",
            ("integer", _) when value!.ToJsonString().Contains('.', StringComparison.Ordinal) => "a whole number",
            _ => null,
        };

    private static IEnumerable<SchemaViolation> ValidateObject(JsonObject mapping, JsonNode schema, string path)
    {
        if (schema["properties"] is not JsonObject properties)
        {
            yield break;
        }

        var prefix = path.Length == 0 ? "" : $"{path}.";
        foreach (var (key, value) in mapping)
        {
            var violations = properties[key] is { } property
                ? Validate(value, property, prefix + key)
                :
                [
                    new(
                        prefix + key,
                        $"is not a known key. Expected: {string.Join(", ", properties.Select(p => p.Key))}."
                    ),
                ];
            foreach (var violation in violations)
            {
                yield return violation;
            }
        }

        foreach (var required in schema["required"]?.AsArray() ?? [])
        {
            if (!mapping.ContainsKey((string)required!))
            {
                yield return new(prefix + (string)required!, "is missing.");
            }
        }
    }

    private static IEnumerable<SchemaViolation> ValidateArray(JsonArray items, JsonNode schema, string path)
    {
        if (items.Count < GetNumber(schema["minItems"]) || items.Count > GetNumber(schema["maxItems"]))
        {
            return [new(path, $"must have {schema["minItems"] ?? 0} to {schema["maxItems"]} entries.")];
        }

        return items.SelectMany((item, index) => Validate(item, schema["items"]!, $"{path}[{index}]"));
    }

    private static string? CheckScalar(JsonValue value, JsonNode schema)
    {
        if (value.GetValueKind() is JsonValueKind.Number)
        {
            var number = GetNumber(value);
            return number < GetNumber(schema["minimum"]) || number > GetNumber(schema["maximum"])
                ? $"must be between {schema["minimum"]} and {schema["maximum"]}."
                : null;
        }

        var text = value.ToString();
        if (schema["enum"] is JsonArray choices && choices.All(choice => (string?)choice != text))
        {
            return $"cannot be '{PlainText.Shown(text, 60)}'. Expected: {string.Join(", ", choices)}.";
        }

        if (text.Length < GetNumber(schema["minLength"]) || text.Length > GetNumber(schema["maxLength"]))
        {
            return $"must have {schema["minLength"] ?? 0} to {schema["maxLength"]} characters.";
        }

        // In .NET, $ also matches before a final line break.
        return (string?)schema["pattern"] is { } pattern && (text.EndsWith('\n') || !Regex.IsMatch(text, pattern))
            ? $"is not valid. {schema["description"]}"
            : null;
    }

    private static double? GetNumber(JsonNode? node) =>
        node is null ? null : JsonElement.Parse(node.ToJsonString()).GetDouble();
}
