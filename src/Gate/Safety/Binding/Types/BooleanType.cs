using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

internal sealed class BooleanType : ParameterType
{
    public override string ExpectedFormat => "true or false";

    public override JsonObject Schema() => new() { ["type"] = "boolean" };

    public override object Read(ref Utf8JsonReader reader, string path) =>
        reader.TokenType switch
        {
            JsonTokenType.True => true,
            JsonTokenType.False => false,
            _ => throw InvalidValue(path, DescribeToken(reader)),
        };

    public override void Write(Utf8JsonWriter writer, object value) => writer.WriteBooleanValue((bool)value);
}
