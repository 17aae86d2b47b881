using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace Jarvis.Platform.Core;

/// <summary>
/// Creates the argument schema that models and MCP clients see. llama.cpp and LM Studio compile schemas into a grammar,
/// which fails on the limits of an integer type and on long strings. The safety gate still enforces the omitted limits.
/// </summary>
internal static class PublishedSchema
{
    /// <summary>llama.cpp rejects a grammar that repeats an element this often.</summary>
    private const int MinOmittedLength = 2_000;

    /// <summary>Covers the limits of 32-bit and 64-bit integers, and the gate's default range for real numbers.</summary>
    private const double MinOmittedBound = 1e9;

    public static JsonElement Create(JsonElement schema)
    {
        var buffer = new ArrayBufferWriter<byte>();
        // Models read this text, and an escaped apostrophe costs several tokens.
        var options = new JsonWriterOptions { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
        using (var writer = new Utf8JsonWriter(buffer, options))
        {
            Write(writer, schema);
        }

        return JsonElement.Parse(buffer.WrittenSpan);
    }

    private static void Write(Utf8JsonWriter writer, JsonElement element)
    {
        switch (element.ValueKind)
        {
            case JsonValueKind.Object:
                writer.WriteStartObject();
                foreach (var property in element.EnumerateObject().Where(property => !IsOmitted(property)))
                {
                    writer.WritePropertyName(property.Name);
                    Write(writer, property.Value);
                }

                writer.WriteEndObject();
                break;
            case JsonValueKind.Array:
                writer.WriteStartArray();
                foreach (var item in element.EnumerateArray())
                {
                    Write(writer, item);
                }

                writer.WriteEndArray();
                break;
            default:
                element.WriteTo(writer);
                break;
        }
    }

    // An argument that is itself named "maximum" has an object as its value, so it is kept.
    private static bool IsOmitted(JsonProperty property) =>
        property.Value.ValueKind == JsonValueKind.Number
        && property.Name switch
        {
            "minimum" or "maximum" => Math.Abs(property.Value.GetDouble()) >= MinOmittedBound,
            "maxLength" or "maxItems" => property.Value.GetDouble() >= MinOmittedLength,
            _ => false,
        };
}
