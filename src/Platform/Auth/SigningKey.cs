using System.Security.Cryptography;
using System.Text;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>
/// The 32-byte key that signs access tokens. It is created at first startup in the data folder, encrypted and
/// readable only by the owner. If it cannot be saved, it stays in memory and all users must sign in again after a
/// restart.
/// </summary>
public sealed class SigningKey
{
    private const int Size = 32;
    private const int MaxFileLength = 1024;
    private readonly byte[] _key;

    private SigningKey(byte[] key, string? storageError = null)
    {
        _key = key;
        StorageError = storageError;
    }

    /// <summary>The reason why the key exists only in memory, or null if it was saved.</summary>
    public string? StorageError { get; }

    /// <exception cref="InvalidDataException">The file does not contain a valid key.</exception>
    public static SigningKey LoadOrCreate(string file, SecretProtector protector)
    {
        try
        {
            return LoadFromFile(file, protector);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return new(RandomNumberGenerator.GetBytes(Size), e.Message);
        }
    }

    /// <summary>Describes a key file of the wrong length. Null if the file is valid, missing or unreadable.</summary>
    public static string? FindProblem(string file)
    {
        if (DataFiles.GetKeyLength(file) is not { } length || length == Size)
        {
            return null;
        }

        if (length < MaxFileLength && SecretKey.Parse(File.ReadAllText(file)) is { } encrypted)
        {
            length = encrypted.Bytes.Length - SecretKey.Overhead;
        }

        return length == Size ? null : WrongLength(file, length);
    }

    private static string WrongLength(string file, long length) =>
        $"{file} holds {length} bytes, not {Size}. Restore it, or delete it to create a new key; "
        + $"all users must then sign in again.";

    private static SigningKey LoadFromFile(string file, SecretProtector protector)
    {
        new DataFolder(Path.GetDirectoryName(Path.GetFullPath(file))!).EnsureExists();
        if (!File.Exists(file))
        {
            protector.WriteFile(file, RandomNumberGenerator.GetBytes(Size), overwrite: false);
        }

        var key = protector.ReadFile(file);
        if (key.Length != Size)
        {
            throw new InvalidDataException(WrongLength(file, key.Length));
        }

        if (!OperatingSystem.IsWindows())
        {
            RestrictPermissions(file);
        }

        return new(key);
    }

    /// <summary>Computes an HMAC-SHA256 that is specific to <paramref name="purpose"/>.</summary>
    public byte[] Mac(string purpose, params ReadOnlySpan<byte> data)
    {
        using var hash = IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, _key);
        hash.AppendData(Encoding.UTF8.GetBytes(purpose));
        hash.AppendData([0]);
        hash.AppendData(data);
        return hash.GetHashAndReset();
    }

    /// <summary>Derives the key for access tokens, so that no other use of this key can produce one.</summary>
    public byte[] ForAccessTokens() => Mac("access");

    [System.Runtime.Versioning.UnsupportedOSPlatform("windows")]
    private static void RestrictPermissions(string file)
    {
        const UnixFileMode owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        if (File.GetUnixFileMode(file) != owner)
        {
            File.SetUnixFileMode(file, owner);
        }
    }
}
