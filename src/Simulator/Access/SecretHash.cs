using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Simulator.Access;

/// <summary>
/// A salted hash of a password or token secret. It needs no key stretching: it never leaves the simulator's memory.
/// </summary>
internal sealed class SecretHash
{
    private readonly byte[] salt = RandomNumberGenerator.GetBytes(16);
    private readonly byte[] hash;

    public SecretHash(string text) => hash = Hash(text);

    public bool Matches(string text) => CryptographicOperations.FixedTimeEquals(hash, Hash(text));

    private byte[] Hash(string text) => SHA256.HashData([.. salt, .. Encoding.UTF8.GetBytes(text)]);
}
