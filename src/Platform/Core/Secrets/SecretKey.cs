using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>
/// An AES-256-GCM key. An encrypted value is the prefix, then in base64url: key ID, purpose hash, nonce, ciphertext and
/// tag. The value carries the hash of its purpose, so that a rotation can encrypt it again without knowing the purpose.
/// </summary>
internal sealed class SecretKey(byte[] material)
{
    public const string Prefix = "jarvis-secret:1:";
    public const int Length = 32;
    public const int Overhead = HeaderLength + NonceLength + TagLength;
    private const int IdLength = 8;
    private const int PurposeLength = 16;
    private const int HeaderLength = IdLength + PurposeLength;
    private const int NonceLength = 12;
    private const int TagLength = 16;

    public byte[] Material => material;

    /// <summary>Identifies the key without revealing it.</summary>
    public string Id { get; } = Convert.ToHexStringLower(HMACSHA256.HashData(material, "key id"u8), 0, IdLength);

    public static SecretKey Generate() => new(RandomNumberGenerator.GetBytes(Length));

    public static bool IsEncrypted(ReadOnlySpan<byte> content) =>
        content.Length >= Prefix.Length && Ascii.Equals(content[..Prefix.Length], Prefix);

    public static byte[] HashPurpose(string purpose) =>
        SHA256.HashData(Encoding.UTF8.GetBytes(purpose))[..PurposeLength];

    /// <summary>Returns null if the text is not a well-formed encrypted value.</summary>
    public static EncryptedValue? Parse(string text)
    {
        if (!text.StartsWith(Prefix, StringComparison.Ordinal))
        {
            return null;
        }

        try
        {
            var bytes = Base64Url.DecodeFromChars(text.AsSpan(Prefix.Length));
            return bytes.Length < Overhead
                ? null
                : new(Convert.ToHexStringLower(bytes, 0, IdLength), bytes[IdLength..HeaderLength], bytes);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    public string Encrypt(ReadOnlySpan<byte> purposeHash, ReadOnlySpan<byte> secret)
    {
        var bytes = new byte[Overhead + secret.Length].AsSpan();
        Convert.FromHexString(Id).CopyTo(bytes);
        purposeHash.CopyTo(bytes[IdLength..]);
        var nonce = bytes.Slice(HeaderLength, NonceLength);
        RandomNumberGenerator.Fill(nonce);
        using var aes = new AesGcm(material, TagLength);
        aes.Encrypt(
            nonce,
            secret,
            bytes[(HeaderLength + NonceLength)..^TagLength],
            bytes[^TagLength..],
            bytes[..HeaderLength]
        );
        return Prefix + Base64Url.EncodeToString(bytes);
    }

    /// <summary>Returns null if the value was modified or belongs to another key.</summary>
    public byte[]? Decrypt(EncryptedValue value)
    {
        var bytes = value.Bytes.AsSpan();
        var secret = new byte[bytes.Length - Overhead];
        using var aes = new AesGcm(material, TagLength);
        try
        {
            aes.Decrypt(
                bytes.Slice(HeaderLength, NonceLength),
                bytes[(HeaderLength + NonceLength)..^TagLength],
                bytes[^TagLength..],
                secret,
                bytes[..HeaderLength]
            );
            return secret;
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }
}

/// <summary>A decoded value that has not been authenticated yet.</summary>
internal sealed record EncryptedValue(string KeyId, byte[] PurposeHash, byte[] Bytes);
