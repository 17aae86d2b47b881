using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// Binds raw JSON arguments to typed values. Invalid input is rejected, never guessed at or repaired.
/// </summary>
internal static class ArgumentBinder
{
    public const int MaxBytes = 2 * 1024 * 1024;
    public const int MaxDepth = 32;

    /// <exception cref="InvalidArgumentsException">The arguments do not match the tool's parameters.</exception>
    public static object?[] Bind(ObjectType objectType, ReadOnlySpan<byte> json)
    {
        if (json.Length > MaxBytes)
        {
            throw new InvalidArgumentsException(
                $"The arguments are {json.Length} bytes long; the maximum is {MaxBytes}."
            );
        }

        if (json.IsEmpty)
        {
            throw new InvalidArgumentsException("The arguments are missing. Send {} if there are none.");
        }

        var reader = new Utf8JsonReader(json, new JsonReaderOptions { MaxDepth = MaxDepth });
        try
        {
            reader.Read();
            if (reader.TokenType != JsonTokenType.StartObject)
            {
                throw new InvalidArgumentsException("The arguments must be a JSON object.");
            }

            var values = (object?[])objectType.Read(ref reader, "");
            while (reader.Read()) { }

            if (!values.Any(value => value is GuestRef))
            {
                foreach (var path in values.OfType<RemotePath>())
                {
                    path.RequireReadableOnNode();
                }
            }

            return values;
        }
        catch (JsonException)
        {
            throw new InvalidArgumentsException(
                $"The arguments are not valid JSON (error at byte {reader.BytesConsumed}; "
                    + $"the maximum depth is {MaxDepth} levels)."
            );
        }
        catch (InvalidOperationException)
        {
            throw new InvalidArgumentsException("The arguments contain text that is not valid Unicode.");
        }
    }
}
