using System.Buffers.Text;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Proxmox;

internal delegate T? ReadScalar<T>(ref Utf8JsonReader reader)
    where T : struct;

/// <summary>
/// Reads a scalar in any of the JSON types that Proxmox uses for it. An unreadable value becomes null, meaning unknown.
/// </summary>
internal sealed class LenientNullableConverter<T>(ReadScalar<T> read) : JsonConverter<T?>
    where T : struct
{
    public override bool HandleNull => true;

    public override T? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        read(ref reader);

    public override void Write(Utf8JsonWriter writer, T? value, JsonSerializerOptions options) =>
        throw new NotSupportedException();
}

internal sealed class LenientConverter<T>(ReadScalar<T> read) : JsonConverter<T>
    where T : struct
{
    public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        read(ref reader) ?? throw new JsonException($"Expected a {typeof(T).Name}.");

    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
        throw new NotSupportedException();
}

internal static class LenientScalars
{
    private const double LongLimit = 9.2233720368547748e18;

    public static bool? ReadBoolean(ref Utf8JsonReader reader)
    {
        if (reader.TokenType is JsonTokenType.True or JsonTokenType.False)
        {
            return reader.GetBoolean();
        }

        if (reader.TokenType != JsonTokenType.String || ReadDouble(ref reader) is not null)
        {
            return ReadDouble(ref reader) is { } number ? number != 0 : null;
        }

        return reader.GetString()!.Trim().ToUpperInvariant() switch
        {
            "" or "FALSE" or "NO" or "OFF" => false,
            "TRUE" or "YES" or "ON" => true,
            _ => null,
        };
    }

    public static int? ReadInt32(ref Utf8JsonReader reader) =>
        ReadInt64(ref reader) is { } number and >= int.MinValue and <= int.MaxValue ? (int)number : null;

    public static long? ReadInt64(ref Utf8JsonReader reader)
    {
        if (reader.TokenType == JsonTokenType.Number && reader.TryGetInt64(out var integer))
        {
            return integer;
        }

        if (
            reader.TokenType == JsonTokenType.String
            && !reader.HasValueSequence
            && !reader.ValueIsEscaped
            && Utf8Parser.TryParse(reader.ValueSpan, out integer, out var consumed)
            && consumed == reader.ValueSpan.Length
        )
        {
            return integer;
        }

        return ReadDouble(ref reader) is { } number && Math.Abs(number) < LongLimit
            ? (long)Math.Round(number, MidpointRounding.AwayFromZero)
            : null;
    }

    public static double? ReadDouble(ref Utf8JsonReader reader) =>
        reader.TokenType switch
        {
            JsonTokenType.Number => NullIfNotFinite(reader.GetDouble()),
            JsonTokenType.String => double.TryParse(
                reader.GetString(),
                NumberStyles.Float,
                CultureInfo.InvariantCulture,
                out var number
            )
                ? NullIfNotFinite(number)
                : null,
            JsonTokenType.True => 1,
            JsonTokenType.False => 0,
            JsonTokenType.Null => null,
            _ => throw new JsonException($"Expected a number but found {reader.TokenType}."),
        };

    private static double? NullIfNotFinite(double number) => double.IsFinite(number) ? number : null;
}

/// <summary>Reads a string, number or boolean as a string.</summary>
internal sealed class LenientStringConverter : JsonConverter<string>
{
    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType switch
        {
            JsonTokenType.String => reader.GetString(),
            JsonTokenType.Number => Encoding.ASCII.GetString(
                reader.HasValueSequence
                    ? System.Buffers.BuffersExtensions.ToArray(reader.ValueSequence)
                    : reader.ValueSpan
            ),
            JsonTokenType.True => "1",
            JsonTokenType.False => "0",
            _ => throw new JsonException($"Expected a string but found {reader.TokenType}."),
        };

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
        throw new NotSupportedException();

    public override string ReadAsPropertyName(
        ref Utf8JsonReader reader,
        Type typeToConvert,
        JsonSerializerOptions options
    ) => reader.GetString()!;
}
