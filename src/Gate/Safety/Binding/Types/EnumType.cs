using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

internal sealed class EnumType(Type type) : ParameterType
{
    private readonly (string Name, object Value)[] _choices =
    [
        .. Enum.GetNames(type)
            .Select(name => (JsonNamingPolicy.SnakeCaseLower.ConvertName(name), Enum.Parse(type, name))),
    ];

    public override string ExpectedFormat => $"one of {string.Join(", ", _choices.Select(c => c.Name))}";

    public override JsonObject Schema() =>
        new() { ["type"] = "string", ["enum"] = new JsonArray([.. _choices.Select(c => (JsonNode)c.Name)]) };

    public override object Read(ref Utf8JsonReader reader, string path)
    {
        if (reader.TokenType != JsonTokenType.String)
        {
            throw InvalidValue(path, DescribeToken(reader));
        }

        foreach (var (name, value) in _choices)
        {
            if (reader.ValueTextEquals(name))
            {
                return value;
            }
        }

        throw InvalidValue(path);
    }

    public override void Write(Utf8JsonWriter writer, object value) =>
        writer.WriteStringValue(_choices.First(c => c.Value.Equals(value)).Name);
}
