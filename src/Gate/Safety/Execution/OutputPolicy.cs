using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using System.Text.Json.Serialization.Metadata;

namespace Jarvis.Safety;

/// <summary>
/// A tool's result, sanitized for models, logs and the web UI. If it was truncated, the handle gives access to the full
/// text.
/// </summary>
public sealed record ToolOutput(string Text, bool IsJson, int TotalBytes, string? Handle)
{
    /// <summary>Whether the text is known to contain no untrusted text. See <see cref="IStructuredResult"/>.</summary>
    public bool IsTrusted { get; init; }
}

/// <summary>Sanitizes, redacts and truncates tool results.</summary>
internal sealed class OutputPolicy(int maxBytes, SecretRedactor redactor, ToolOutputCache cache)
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        Converters = { new System.Text.Json.Serialization.JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
        NumberHandling = System.Text.Json.Serialization.JsonNumberHandling.Strict,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    /// <summary>
    /// Returns the JSON schema of the output of <see cref="CreateOutput"/> for a result type, or null for text and void.
    /// </summary>
    public static JsonElement? GetResultSchema(Type resultType)
    {
        if (
            resultType == typeof(string)
            || resultType == typeof(void)
            || resultType == typeof(Task)
            || resultType == typeof(ValueTask)
        )
        {
            return null;
        }

        var schema = Options.GetJsonSchemaAsNode(
            resultType,
            new JsonSchemaExporterOptions { TreatNullObliviousAsNonNullable = true }
        );
        return JsonSerializer.SerializeToElement(schema, SafetyJson.Default.JsonNode);
    }

    public static JsonNode? Serialize(object? result) => JsonSerializer.SerializeToNode(result, Options);

    public ToolOutput CreateOutput(object? result, string actor)
    {
        var isJson = result is not string;
        var fileTexts = (result as IRedactedFileResult)?.ListRedactedTexts();
        var text = result is string plainText
            ? Clean(plainText)
            : redactor.Redact(result as JsonNode ?? Serialize(result), PlainText.Stripped, fileTexts)?.ToJsonString()
                ?? "null";
        var bytes = Encoding.UTF8.GetByteCount(text);
        if (bytes <= maxBytes)
        {
            return new(text, isJson, bytes, null);
        }

        return new(Truncate(text, maxBytes), IsJson: false, bytes, cache.Add(text, actor));
    }

    public string Redact(string text) => redactor.Redact(text);

    public string RedactFile(string path, string text) => redactor.RedactFile(path, text);

    public bool ContainsSecret(string text) => redactor.ContainsSecret(text);

    /// <summary>Redacts the text of a plan, which must show the approver everything that will run.</summary>
    public string RedactWords(string text) => redactor.RedactWords(text);

    public string Clean(string text) => redactor.Redact(PlainText.Stripped(text));

    /// <summary>Like <see cref="Clean"/>, for text that can give a secret in a sentence.</summary>
    public string CleanNotes(string text) => redactor.RedactNotes(PlainText.Stripped(text));

    /// <summary>Redacts canonical arguments for the audit log and the web UI.</summary>
    public string RedactArguments(string canonical) =>
        redactor.RedactWords(JsonNode.Parse(canonical))?.ToJsonString() ?? "{}";

    internal static string Truncate(string text, int maxBytes)
    {
        var bytes = 0;
        var length = 0;
        foreach (var rune in text.EnumerateRunes())
        {
            if (bytes + rune.Utf8SequenceLength > maxBytes)
            {
                break;
            }

            bytes += rune.Utf8SequenceLength;
            length += rune.Utf16SequenceLength;
        }

        return text[..length];
    }
}
