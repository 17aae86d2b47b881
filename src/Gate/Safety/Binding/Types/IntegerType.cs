using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

internal sealed class IntegerType(long min, long max, bool isInt64) : ParameterType
{
    public override string ExpectedFormat =>
        $"an integer from {min.ToString(CultureInfo.InvariantCulture)} to {max.ToString(CultureInfo.InvariantCulture)}";

    protected override bool AcceptsNumbers => true;

    public override JsonObject Schema() =>
        new()
        {
            ["type"] = "integer",
            ["minimum"] = min,
            ["maximum"] = max,
        };

    public override object Read(ref Utf8JsonReader reader, string path)
    {
        if (!TryReadInteger(reader, out var number) || number < min || number > max)
        {
            throw InvalidValue(path, DescribeToken(reader));
        }

        return isInt64 ? number : (object)(int)number;
    }

    public override void Write(Utf8JsonWriter writer, object value) =>
        writer.WriteNumberValue(Convert.ToInt64(value, CultureInfo.InvariantCulture));
}
