using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>A string whose target type has its own parser and error messages.</summary>
internal sealed class ParsedStringType(string expectedFormat, Func<string, object> parse) : ParameterType
{
    private const int MaxBytes = 16_384;

    public override string ExpectedFormat => expectedFormat;

    public override JsonObject Schema() => new() { ["type"] = "string", ["description"] = expectedFormat };

    public override object Read(ref Utf8JsonReader reader, string path)
    {
        if (reader.TokenType != JsonTokenType.String)
        {
            throw InvalidValue(path, DescribeToken(reader));
        }

        if (reader.ValueSpan.Length > MaxBytes)
        {
            throw InvalidValue(path, "longer");
        }

        return parse(ReadText(ref reader, path));
    }

    public override void Write(Utf8JsonWriter writer, object value) => writer.WriteStringValue(value.ToString());
}
