using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

internal sealed class TextValueType<T> : ParameterType
    where T : struct, ITextValue<T>
{
    private const int MaxBytes = 4096;

    public override string ExpectedFormat => T.Legal;

    public override JsonObject Schema() => new() { ["type"] = "string", ["description"] = T.Legal };

    public override object Read(ref Utf8JsonReader reader, string path)
    {
        if (reader.TokenType != JsonTokenType.String || reader.ValueSpan.Length > MaxBytes)
        {
            throw InvalidValue(path, DescribeToken(reader));
        }

        return T.TryParse(ReadText(ref reader, path), out var value) ? value : throw InvalidValue(path);
    }

    public override void Write(Utf8JsonWriter writer, object value) => writer.WriteStringValue(((T)value).Value);
}
