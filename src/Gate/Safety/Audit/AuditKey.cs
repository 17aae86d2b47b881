using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Jarvis.Safety;

/// <summary>
/// The key that signs the audit log's head and checkpoints. It is stored in <c>safety.key</c> with mode 600.
/// </summary>
internal sealed class AuditKey
{
    private const int KeyLength = 32;
    private readonly byte[] _key;

    private AuditKey(byte[] key) => _key = key;

    /// <exception cref="InvalidDataException">The file does not contain a valid key.</exception>
    public static AuditKey Load(string path, bool createIfMissing = true)
    {
        if (File.Exists(path))
        {
            var key = File.ReadAllBytes(path);
            return key.Length == KeyLength
                ? new AuditKey(key)
                : throw new InvalidDataException(
                    $"{Path.GetFileName(path)} must be {KeyLength} bytes long but is {key.Length}; restore it from a backup."
                );
        }

        if (!createIfMissing)
        {
            throw new InvalidDataException($"{Path.GetFileName(path)} is missing");
        }

        var newKey = RandomNumberGenerator.GetBytes(KeyLength);
        var temporaryPath = path + ".new";
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        using (var file = new FileStream(temporaryPath, options))
        {
            file.Write(newKey);
            file.Flush(flushToDisk: true);
        }

        File.Move(temporaryPath, path);
        return new AuditKey(newKey);
    }

    public byte[] Sign(char purpose, long seq, ReadOnlySpan<byte> hash)
    {
        Span<byte> message = stackalloc byte[9 + AuditChain.HashBytes];
        message[0] = (byte)purpose;
        BinaryPrimitives.WriteInt64LittleEndian(message[1..], seq);
        hash.CopyTo(message[9..]);
        return HMACSHA256.HashData(_key, message);
    }

    public bool Verify(char purpose, long seq, ReadOnlySpan<byte> hash, ReadOnlySpan<byte> signature) =>
        hash.Length == AuditChain.HashBytes
        && CryptographicOperations.FixedTimeEquals(Sign(purpose, seq, hash), signature);
}
