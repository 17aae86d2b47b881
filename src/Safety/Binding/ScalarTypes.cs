using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

internal sealed class IntegerType(long min, long max, bool isInt64) : ParameterType
{
    public override string ExpectedFormat =>
        $"an integer from {min.ToString(CultureInfo.InvariantCulture)} to {max.ToString(CultureInfo.InvariantCulture)}";

    public override JsonObject Schema() =>
        new()
        {
            ["type"] = "integer",
            ["minimum"] = min,
            ["maximum"] = max,
        };

    public override object Read(ref Utf8JsonReader reader, string path) =>
        TryReadInteger(reader, out var number) && number >= min && number <= max
            ? isInt64
                ? number
                : (object)(int)number
            : throw InvalidValue(path, DescribeToken(reader));

    public override void Write(Utf8JsonWriter writer, object value) =>
        writer.WriteNumberValue(Convert.ToInt64(value, CultureInfo.InvariantCulture));
}

internal sealed class NumberType(double min, double max) : ParameterType
{
    public override string ExpectedFormat =>
        string.Create(CultureInfo.InvariantCulture, $"a number from {min} to {max}");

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
            : throw InvalidValue(path, $"{text.Length} characters long");
    }

    public override void Write(Utf8JsonWriter writer, object value) => writer.WriteStringValue((string)value);
}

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

internal sealed class TextValueType<T> : ParameterType
    where T : struct, ITextValue<T>
{
    private const int MaxBytes = 4096;

    public override string ExpectedFormat => T.Legal;

    public override JsonObject Schema() => new() { ["type"] = "string", ["description"] = T.Legal };

    public override object Read(ref Utf8JsonReader reader, string path) =>
        reader.TokenType == JsonTokenType.String && reader.ValueSpan.Length <= MaxBytes
            ? T.TryParse(ReadText(ref reader, path), out var value)
                ? value
                : throw InvalidValue(path)
            : throw InvalidValue(path, DescribeToken(reader));

    public override void Write(Utf8JsonWriter writer, object value) => writer.WriteStringValue(((T)value).Value);
}

internal sealed class VmIdType : ParameterType
{
    public override string ExpectedFormat => VmId.Legal;

    public override JsonObject Schema() =>
        new()
        {
            ["type"] = "integer",
            ["minimum"] = VmId.Least,
            ["maximum"] = VmId.Most,
        };

    public override object Read(ref Utf8JsonReader reader, string path) =>
        TryReadInteger(reader, out var number) && VmId.TryCreate(number, out var id)
            ? id
            : throw InvalidValue(path, DescribeToken(reader));

    public override void Write(Utf8JsonWriter writer, object value) => writer.WriteNumberValue(((VmId)value).Value);
}

internal sealed class GuestRefType : ParameterType
{
    private const int MaxBytes = 4096;

    public override string ExpectedFormat => GuestRef.Legal;

    public override JsonObject Schema() =>
        new()
        {
            ["description"] = "VMID or exact guest name",
            ["anyOf"] = new JsonArray(
                new JsonObject
                {
                    ["type"] = "integer",
                    ["minimum"] = VmId.Least,
                    ["maximum"] = VmId.Most,
                },
                new JsonObject { ["type"] = "string", ["maxLength"] = 253 }
            ),
        };

    public override object Read(ref Utf8JsonReader reader, string path)
    {
        if (TryReadInteger(reader, out var number) && VmId.TryCreate(number, out var id))
        {
            return GuestRef.Of(id);
        }

        if (reader.TokenType != JsonTokenType.String || reader.ValueSpan.Length > MaxBytes)
        {
            throw InvalidValue(path, DescribeToken(reader));
        }

        return GuestRef.TryParse(ReadText(ref reader, path), out var guest) ? guest : throw InvalidValue(path);
    }

    public override void Write(Utf8JsonWriter writer, object value)
    {
        var guest = (GuestRef)value;
        if (guest.Resolved)
        {
            writer.WriteNumberValue(guest.Id.Value);
        }
        else
        {
            writer.WriteStringValue(guest.Name);
        }
    }
}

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

    public override object Read(ref Utf8JsonReader reader, string path) =>
        reader.TokenType != JsonTokenType.String ? throw InvalidValue(path, DescribeToken(reader))
        : reader.ValueSpan.Length > MaxLength ? throw InvalidValue(path, "longer")
        : ReadCommand.Parse(ReadText(ref reader, path), path, pathPolicy);

    public override void Write(Utf8JsonWriter writer, object value) =>
        writer.WriteStringValue(((ReadCommand)value).Text);
}

/// <summary>A string whose target type has its own parser and error messages.</summary>
internal sealed class ParsedStringType(string expectedFormat, Func<string, object> parse) : ParameterType
{
    private const int MaxBytes = 16_384;

    public override string ExpectedFormat => expectedFormat;

    public override JsonObject Schema() => new() { ["type"] = "string", ["description"] = expectedFormat };

    public override object Read(ref Utf8JsonReader reader, string path) =>
        reader.TokenType != JsonTokenType.String ? throw InvalidValue(path, DescribeToken(reader))
        : reader.ValueSpan.Length > MaxBytes ? throw InvalidValue(path, "longer")
        : parse(ReadText(ref reader, path));

    public override void Write(Utf8JsonWriter writer, object value) => writer.WriteStringValue(value.ToString());
}
