using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>
/// A secret whose canonical form is encrypted with keys that exist only in this process. The canonical arguments are
/// stored while an approval is pending, and their hash is in the audit log, where a plain password could be guessed.
/// </summary>
internal sealed class SecretTextType(int minLength, int maxLength) : ParameterType
{
    private const string Prefix = "jarvis-encrypted:";
    private const int NonceSize = 12;
    private const int TagSize = 16;
    private const int HeaderSize = NonceSize + TagSize;
    private static readonly byte[] EncryptionKey = RandomNumberGenerator.GetBytes(32);
    private static readonly byte[] NonceKey = RandomNumberGenerator.GetBytes(32);

    public override string ExpectedFormat => $"one line of {minLength} to {maxLength} characters";

    public override JsonObject Schema() => new StringType(minLength, maxLength).Schema();

    public override object Read(ref Utf8JsonReader reader, string path)
    {
        if (reader.TokenType != JsonTokenType.String)
        {
            throw InvalidValue(path, DescribeToken(reader));
        }

        var text = ReadText(ref reader, path);
        if (text.StartsWith(Prefix, StringComparison.Ordinal))
        {
            text = Decrypt(text[Prefix.Length..])
                ?? throw new InvalidArgumentsException($"{path} was discarded when Jarvis restarted. Enter it again.");
        }

        // An edited approval starts from the redacted arguments.
        if (text == SecretRedactor.Blank)
        {
            throw new InvalidArgumentsException($"{path} is redacted. Enter it again.");
        }

        return text.Length >= minLength && text.Length <= maxLength && !text.Any(char.IsControl)
            ? new SecretText(text)
            : throw InvalidValue(path);
    }

    public override void Write(Utf8JsonWriter writer, object value) =>
        writer.WriteStringValue(Prefix + Encrypt(((SecretText)value).Reveal()));

    // The nonce is derived from the text, so that the same call always has the same digest.
    private static string Encrypt(string text)
    {
        var plain = Encoding.UTF8.GetBytes(text);
        var result = new byte[HeaderSize + plain.Length];
        HMACSHA256.HashData(NonceKey, plain).AsSpan(0, NonceSize).CopyTo(result);
        using var aes = new AesGcm(EncryptionKey, TagSize);
        aes.Encrypt(result.AsSpan(0, NonceSize), plain, result.AsSpan(HeaderSize), result.AsSpan(NonceSize, TagSize));
        return Convert.ToBase64String(result);
    }

    private static string? Decrypt(string encoded)
    {
        var bytes = new byte[encoded.Length];
        if (!Convert.TryFromBase64String(encoded, bytes, out var length) || length < HeaderSize)
        {
            return null;
        }

        var plain = new byte[length - HeaderSize];
        using var aes = new AesGcm(EncryptionKey, TagSize);
        try
        {
            aes.Decrypt(
                bytes.AsSpan(0, NonceSize),
                bytes.AsSpan(HeaderSize, plain.Length),
                bytes.AsSpan(NonceSize, TagSize),
                plain
            );
            return Encoding.UTF8.GetString(plain);
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }
}
