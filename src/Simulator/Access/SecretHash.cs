using System.Security.Cryptography;

namespace Jarvis.Simulator.Access;

/// <summary>A salted hash. Passwords need key stretching; random token secrets do not.</summary>
internal sealed class SecretHash
{
    public const int PasswordIterations = 5000;
    private readonly byte[] salt = RandomNumberGenerator.GetBytes(16);
    private readonly byte[] hash;
    private readonly int iterations;

    public SecretHash(string text, int iterations = 1)
    {
        this.iterations = iterations;
        hash = Hash(text);
    }

    public bool Matches(string text) => CryptographicOperations.FixedTimeEquals(hash, Hash(text));

    private byte[] Hash(string text) => Rfc2898DeriveBytes.Pbkdf2(text, salt, iterations, HashAlgorithmName.SHA256, 32);
}
