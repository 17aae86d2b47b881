using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>An object with any members, which stays JSON.</summary>
internal sealed class JsonObjectType<T>(Func<string, T> create, Func<T, string> getJson) : ParameterType
    where T : class
{
    // The canonical form is bound again on approval, and its escapes make a script up to six times as long.
    [Limit("Characters of JSON in the arguments of a job's step or a scheduled action")]
    private const int MaxLength = 200_000;

    public override string ExpectedFormat => $"an object of at most {MaxLength} characters without duplicate names";

    public override JsonObject Schema() => new() { ["type"] = "object", ["additionalProperties"] = true };

    public override object Read(ref Utf8JsonReader reader, string path)
    {
        if (reader.TokenType != JsonTokenType.StartObject)
        {
            throw InvalidValue(path, DescribeToken(reader));
        }

        var json = JsonElement.ParseValue(ref reader).GetRawText();
        if (json.Length > MaxLength)
        {
            throw InvalidValue(path, "longer");
        }

        try
        {
            var node = JsonNode.Parse(json, documentOptions: new() { AllowDuplicateProperties = false });
            return create(node!.ToJsonString());
        }
        catch (Exception e) when (e is JsonException or ArgumentException)
        {
            throw InvalidValue(path);
        }
    }

    public override void Write(Utf8JsonWriter writer, object value) => writer.WriteRawValue(getJson((T)value));
}
