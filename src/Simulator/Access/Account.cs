using System.Security.Cryptography;

namespace Jarvis.Simulator.Access;

/// <summary>A user and the user's API tokens. Passwords and token secrets are stored as salted hashes.</summary>
internal sealed class Account(string id)
{
    public string Id => id;
    public string Realm => id[(id.LastIndexOf('@') + 1)..];
    public bool Enabled { get; set; } = true;
    public long Expire { get; set; }
    public string? Comment { get; set; }
    public string? Email { get; set; }
    public string? FirstName { get; set; }
    public string? LastName { get; set; }
    public SortedSet<string> Groups { get; } = new(StringComparer.Ordinal);
    public SortedDictionary<string, ApiToken> Tokens { get; } = new(StringComparer.Ordinal);
    public SecretHash? Password { get; set; }

    public bool IsActive(DateTimeOffset now) => Enabled && (Expire == 0 || Expire > now.ToUnixTimeSeconds());
}

/// <summary>
/// An API token. With privilege separation, it has only the user's privileges that its own ACL entries also grant.
/// </summary>
internal sealed class ApiToken(string id, SecretHash secretHash)
{
    public string Id => id;
    public SecretHash Secret { get; set; } = secretHash;
    public bool PrivilegeSeparated { get; set; } = true;
    public long Expire { get; set; }
    public string? Comment { get; set; }
}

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

/// <summary>An entry of the access control list.</summary>
internal sealed record Acl(string Path, AclKind Kind, string Subject, string Role, bool Propagate);

internal enum AclKind
{
    User,
    Group,
    Token,
}
