using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

internal sealed class ReadCommandType(PathPolicy pathPolicy) : ParameterType
{
    private const int MaxLength = 4096;

    public override string ExpectedFormat => ReadCommand.Legal;

    public override JsonObject Schema() =>
        new()
        {
            ["type"] = "string",
            ["maxLength"] = MaxLength,
            ["description"] = ReadCommand.Legal,
        };

    public override object Read(ref Utf8JsonReader reader, string path)
    {
        if (reader.TokenType != JsonTokenType.String)
        {
            throw InvalidValue(path, DescribeToken(reader));
        }

        if (reader.ValueSpan.Length > MaxLength)
        {
            throw InvalidValue(path, "longer");
        }

        return ReadCommand.Parse(ReadText(ref reader, path), path, pathPolicy);
    }

    public override void Write(Utf8JsonWriter writer, object value) =>
        writer.WriteStringValue(((ReadCommand)value).Text);
}
