using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

internal sealed class StringType(int minLength, int maxLength) : ParameterType
{
    public override string ExpectedFormat =>
        minLength == 0 ? $"text of at most {maxLength} characters" : $"text of {minLength} to {maxLength} characters";

    public override JsonObject Schema()
    {
        var schema = new JsonObject { ["type"] = "string", ["maxLength"] = maxLength };
        if (minLength > 0)
        {
            schema["minLength"] = minLength;
        }

        return schema;
    }

    public override object Read(ref Utf8JsonReader reader, string path)
    {
        if (reader.TokenType != JsonTokenType.String)
        {
            throw InvalidValue(path, DescribeToken(reader));
        }

        // An escaped character takes at most six bytes, so longer input can be rejected without unescaping it.
        if (reader.ValueSpan.Length > 6L * maxLength)
        {
            throw InvalidValue(path, "longer");
        }

        var text = ReadText(ref reader, path);
        return text.Length >= minLength && text.Length <= maxLength
            ? text
            : throw InvalidValue(path, DescribeLength(text));
    }

    public override void Write(Utf8JsonWriter writer, object value) => writer.WriteStringValue((string)value);

    private static string DescribeLength(string text) =>
        text.Length == 1 ? "1 character long" : $"{text.Length} characters long";
}
