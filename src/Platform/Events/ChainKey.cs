using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Jarvis.Platform.Events;

/// <summary>
/// The key that signs the head of the hash chain and the retention checkpoints. Stored in <c>events.key</c> with mode
/// 600.
/// </summary>
internal sealed class ChainKey
{
    private const int KeyLength = 32;
    private readonly byte[] _key;

    private ChainKey(byte[] key, bool isNew)
    {
        _key = key;
        IsNew = isNew;
    }

    /// <summary>True if the key file did not exist and was just created.</summary>
    public bool IsNew { get; }

    /// <exception cref="InvalidDataException">The file does not contain a valid key.</exception>
    public static ChainKey Load(string path)
    {
        if (File.Exists(path))
        {
            var key = File.ReadAllBytes(path);
            return key.Length == KeyLength
                ? new ChainKey(key, isNew: false)
                : throw new InvalidDataException(
                    $"{Path.GetFileName(path)} has {key.Length} bytes instead of {KeyLength}; restore it from a backup."
                );
        }

        var newKey = RandomNumberGenerator.GetBytes(KeyLength);
        var tempFile = path + ".new";
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        using (var file = new FileStream(tempFile, options))
        {
            file.Write(newKey);
            file.Flush(flushToDisk: true);
        }

        File.Move(tempFile, path);
        return new ChainKey(newKey, isNew: true);
    }

    public byte[] Sign(string purpose, long id, ReadOnlySpan<byte> hash)
    {
        Span<byte> message = stackalloc byte[48];
        message.Clear();
        for (var i = 0; i < purpose.Length && i < 8; i++)
        {
            message[i] = (byte)purpose[i];
        }

        BinaryPrimitives.WriteInt64LittleEndian(message[8..], id);
        hash.CopyTo(message[16..]);
        return HMACSHA256.HashData(_key, message);
    }

    public bool Verify(string purpose, long id, ReadOnlySpan<byte> hash, ReadOnlySpan<byte> signature) =>
        hash.Length == EventChain.HashBytes
        && CryptographicOperations.FixedTimeEquals(Sign(purpose, id, hash), signature);
}
