using System.Runtime.InteropServices;
using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>
/// Turns <c>"100"</c> into <c>100</c> where a tool's schema takes a number. Only the two quotation marks are removed, so the
/// safety gate still sees duplicate names, unknown names and nesting as the caller wrote them.
/// </summary>
internal static class QuotedIntegers
{
    private const int MaxDigits = 19;

    /// <summary>Removes the quotes around integer arguments.</summary>
    /// <param name="arguments">The raw argument text. Returned unchanged if it is not valid JSON.</param>
    /// <param name="schema">The tool's argument schema, or null for an unknown tool.</param>
    /// <param name="catalog">Supplies the schemas of the calls inside a job or a schedule.</param>
    public static ReadOnlyMemory<byte> Unquote(
        ReadOnlyMemory<byte> arguments,
        JsonElement? schema,
        ToolCatalogue? catalog = null
    )
    {
        if (schema is null)
        {
            return arguments;
        }

        var quoteOffsets = new List<int>();
        try
        {
            using var document = JsonDocument.Parse(arguments);
            FindQuotes(arguments.Span, document.RootElement, schema.Value, catalog, quoteOffsets);
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            // The gate refuses and audits malformed arguments.
            return arguments;
        }

        return quoteOffsets.Count == 0 ? arguments : Remove(arguments.Span, quoteOffsets);
    }

    private static void FindQuotes(
        ReadOnlySpan<byte> text,
        JsonElement value,
        JsonElement schema,
        ToolCatalogue? catalog,
        List<int> offsets
    )
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object when schema.TryGetProperty("properties", out var properties):
                foreach (var property in value.EnumerateObject())
                {
                    if (properties.TryGetProperty(property.Name, out var propertySchema))
                    {
                        var called = property.NameEquals("args") ? FindCalledTool(value, catalog) : null;
                        FindQuotes(text, property.Value, called?.Schema ?? propertySchema, catalog, offsets);
                    }
                }

                break;
            case JsonValueKind.Array when schema.TryGetProperty("items", out var itemSchema):
                foreach (var item in value.EnumerateArray())
                {
                    FindQuotes(text, item, itemSchema, catalog, offsets);
                }

                break;
            case JsonValueKind.String when TakesNumber(schema):
                // The document does not copy its input, so the raw value is a slice of the text.
                var quoted = JsonMarshal.GetRawUtf8Value(value);
                if (IsPlainInteger(quoted[1..^1]) && text.Overlaps(quoted, out var offset))
                {
                    offsets.Add(offset);
                    offsets.Add(offset + quoted.Length - 1);
                }

                break;
        }
    }

    private static Tool? FindCalledTool(JsonElement call, ToolCatalogue? catalog) =>
        call.TryGetProperty("tool", out var name) && name.ValueKind is JsonValueKind.String
            ? catalog?.Find(name.GetString()!)
            : null;

    // The only union is "guest ID or guest name". The gate does not accept a name made of digits, so digits are an ID.
    private static bool TakesNumber(JsonElement schema) =>
        schema.TryGetProperty("anyOf", out var alternatives)
            ? alternatives.EnumerateArray().Any(TakesNumber)
            : schema.TryGetProperty("type", out var type)
                && (type.ValueEquals("integer") || type.ValueEquals("number"));

    /// <summary>ASCII digits with an optional minus sign: no leading zero, space, plus sign or escape.</summary>
    private static bool IsPlainInteger(ReadOnlySpan<byte> text)
    {
        var digits = text.StartsWith("-"u8) ? text[1..] : text;
        return text.SequenceEqual("0"u8)
            || digits.Length is > 0 and <= MaxDigits
                && digits[0] != (byte)'0'
                && !digits.ContainsAnyExceptInRange((byte)'0', (byte)'9');
    }

    private static byte[] Remove(ReadOnlySpan<byte> text, List<int> ascendingOffsets)
    {
        var result = new byte[text.Length - ascendingOffsets.Count];
        var remaining = result.AsSpan();
        var start = 0;
        foreach (var offset in ascendingOffsets)
        {
            text[start..offset].CopyTo(remaining);
            remaining = remaining[(offset - start)..];
            start = offset + 1;
        }

        text[start..].CopyTo(remaining);
        return result;
    }
}
