using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>
/// The content of <c>secrets.key</c>: the keys of stored secrets, newest first, either in the clear or encrypted with an
/// external key. Retired keys are kept, so that an interrupted rotation leaves every value readable.
/// </summary>
/// <param name="Keys">The keys. The first one encrypts new values.</param>
/// <param name="ExternalKeyId">The ID of the external key that the file is encrypted with, or null.</param>
internal sealed record Keyring(IReadOnlyList<SecretKey> Keys, string? ExternalKeyId)
{
    public const string FileName = "secrets.key";

    [Limit("Current and retired keys in `secrets.key`")]
    public const int MaxKeys = 10_000;
    private const string ClearPrefix = "jarvis-keyring:1:";
    private const int ChecksumLength = 8;

    public SecretKey Current => Keys[0];

    /// <summary>The ID of the external key that a keyring file needs, or null if it needs none.</summary>
    public static string? GetExternalKeyId(string text) => SecretKey.Parse(text.Trim())?.KeyId;

    /// <summary>Returns null if the text is damaged.</summary>
    public static Keyring? Parse(string text, SecretKey? externalKey)
    {
        text = text.Trim();
        var material = SecretKey.Parse(text) is { } value ? externalKey?.Decrypt(value) : ParseClear(text);
        return material is { Length: > 0 } && material.Length % SecretKey.Length == 0
            ? new([.. material.Chunk(SecretKey.Length).Select(key => new SecretKey(key))], GetExternalKeyId(text))
            : null;
    }

    public byte[] Serialize(SecretKey? externalKey)
    {
        byte[] material = [.. Keys.SelectMany(key => key.Material)];
        var text = externalKey is null
            ? ClearPrefix + Convert.ToBase64String([.. material, .. GetChecksum(material)])
            : externalKey.Encrypt(SecretKey.HashPurpose(FileName), material);
        return Encoding.ASCII.GetBytes(text + "\n");
    }

    private static byte[]? ParseClear(string text)
    {
        var bytes = new byte[text.Length];
        if (
            !text.StartsWith(ClearPrefix, StringComparison.Ordinal)
            || !Convert.TryFromBase64Chars(text.AsSpan(ClearPrefix.Length), bytes, out var length)
            || length < ChecksumLength
        )
        {
            return null;
        }

        var material = bytes[..(length - ChecksumLength)];
        return bytes.AsSpan(material.Length, ChecksumLength).SequenceEqual(GetChecksum(material)) ? material : null;
    }

    private static byte[] GetChecksum(byte[] material) => SHA256.HashData(material)[..ChecksumLength];
}
