using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>
/// The type of a tool parameter. Parses values strictly, writes them canonically and provides the JSON schema.
/// </summary>
internal abstract class ParameterType
{
    /// <summary>Describes the valid values, for error messages.</summary>
    public abstract string ExpectedFormat { get; }

    /// <summary>Whether some JSON numbers are valid values of this type.</summary>
    protected virtual bool AcceptsNumbers => false;

    public abstract JsonObject Schema();

    /// <summary>Reads the value at the reader's current position.</summary>
    public abstract object Read(ref Utf8JsonReader reader, string path);

    public abstract void Write(Utf8JsonWriter writer, object value);

    protected InvalidArgumentsException InvalidValue(string path) => new($"{path} must be {ExpectedFormat}.");

    protected InvalidArgumentsException InvalidValue(string path, string actual) =>
        new($"{path} must be {ExpectedFormat}; it is {actual}.");

    protected string DescribeToken(in Utf8JsonReader reader) =>
        reader.TokenType switch
        {
            JsonTokenType.String => "a string",
            JsonTokenType.Number => AcceptsNumbers ? "a different number" : "a number",
            JsonTokenType.True or JsonTokenType.False => "a boolean",
            JsonTokenType.StartArray => "a list",
            JsonTokenType.StartObject => "an object",
            JsonTokenType.Null => "null",
            _ => "of another type",
        };

    /// <summary>
    /// Reads a string. Rejects unpaired surrogates, NUL and other control characters except tabs and line breaks.
    /// </summary>
    protected static string ReadText(ref Utf8JsonReader reader, string path)
    {
        string text;
        try
        {
            text = reader.GetString()!;
        }
        catch (InvalidOperationException)
        {
            throw new InvalidArgumentsException($"{path} is not valid Unicode.");
        }

        foreach (var character in text)
        {
            if (char.IsControl(character) && character is not ('\n' or '\r' or '\t'))
            {
                throw new InvalidArgumentsException(
                    $"{path} contains the control character U+{(int)character:X4}, which is not allowed."
                );
            }
        }

        return text;
    }

    /// <summary>
    /// Reads an integer written as plain digits. The reader rejects fractions and exponents; this also rejects negative
    /// zero.
    /// </summary>
    protected static bool TryReadInteger(in Utf8JsonReader reader, out long number)
    {
        number = 0;
        return reader.TokenType == JsonTokenType.Number
            && reader.TryGetInt64(out number)
            && (number != 0 || reader.ValueSpan[0] != (byte)'-');
    }
}
