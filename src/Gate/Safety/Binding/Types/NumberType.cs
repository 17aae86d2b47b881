using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

internal sealed class NumberType(double min, double max) : ParameterType
{
    public override string ExpectedFormat =>
        string.Create(CultureInfo.InvariantCulture, $"a number from {min} to {max}");

    protected override bool AcceptsNumbers => true;

    public override JsonObject Schema() =>
        new()
        {
            ["type"] = "number",
            ["minimum"] = min,
            ["maximum"] = max,
        };

    public override object Read(ref Utf8JsonReader reader, string path) =>
        reader.TokenType == JsonTokenType.Number
        && reader.TryGetDouble(out var number)
        && number >= min
        && number <= max
        && (number != 0 || !double.IsNegative(number))
            ? number
            : throw InvalidValue(path, DescribeToken(reader));

    public override void Write(Utf8JsonWriter writer, object value) => writer.WriteNumberValue((double)value);
}
