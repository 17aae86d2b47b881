using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// A tool call request. The arguments remain raw bytes, so that the kernel validates exactly what the client sent.
/// </summary>
internal sealed record ExecuteRequest(
    string Tool,
    ReadOnlyMemory<byte> Arguments,
    bool Confirmed,
    bool DryRun,
    string? PlanDigest = null
)
{
    private const int MaxDepth = 1_000;

    /// <summary>
    /// Returns a validation error, or null. Even on failure, the request contains the tool name if it was read.
    /// </summary>
    public static string? Parse(ReadOnlyMemory<byte> body, out ExecuteRequest request)
    {
        request = new("", "{}"u8.ToArray(), false, false);
        HashSet<string> propertyNames = new(StringComparer.Ordinal);
        try
        {
            var reader = new Utf8JsonReader(body.Span, new() { MaxDepth = MaxDepth });
            if (!reader.Read() || reader.TokenType != JsonTokenType.StartObject)
            {
                return "The request body must be a JSON object.";
            }

            while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
            {
                var name = reader.GetString()!;
                if (!propertyNames.Add(name))
                {
                    return "The request body contains a duplicate property.";
                }

                reader.Read();
                switch (name)
                {
                    case "tool" when reader.TokenType == JsonTokenType.String:
                        request = request with { Tool = reader.GetString()! };
                        break;
                    case "args" when reader.TokenType == JsonTokenType.StartObject:
                        var start = (int)reader.TokenStartIndex;
                        reader.Skip();
                        request = request with { Arguments = body[start..(int)reader.BytesConsumed] };
                        break;
                    case "confirmed" when reader.TokenType is JsonTokenType.True or JsonTokenType.False:
                        request = request with { Confirmed = reader.GetBoolean() };
                        break;
                    case "dryRun" when reader.TokenType is JsonTokenType.True or JsonTokenType.False:
                        request = request with { DryRun = reader.GetBoolean() };
                        break;
                    case "seen" when reader.TokenType is JsonTokenType.String:
                        request = request with { PlanDigest = reader.GetString() };
                        break;
                    case "tool" or "args" or "confirmed" or "dryRun" or "seen":
                        return $"{name} has the wrong type. The request body accepts tool (string), args (object), "
                            + "confirmed and dryRun (boolean), and seen (string, from the dry run).";
                    default:
                        return BodyFields.DescribeUnknown(name);
                }
            }

            if (reader.TokenType != JsonTokenType.EndObject || reader.Read())
            {
                return "The request body must be a single JSON object.";
            }
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return "The request body is not valid JSON.";
        }

        return propertyNames.Contains("tool") ? null : "tool is missing.";
    }
}
