namespace Jarvis.Simulator.Access;

/// <summary>A user and the user's API tokens. Passwords and token secrets are stored as salted hashes.</summary>
internal sealed class VirtualAccount(string id)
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
    public SortedDictionary<string, VirtualApiToken> Tokens { get; } = new(StringComparer.Ordinal);
    public SecretHash? Password { get; set; }

    public bool IsActive(DateTimeOffset now) => Enabled && (Expire == 0 || Expire > now.ToUnixTimeSeconds());
}

/// <summary>An entry of the access control list.</summary>
internal sealed record Acl(string Path, AclKind Kind, string Subject, string Role, bool Propagate);

internal enum AclKind
{
    User,
    Group,
    Token,
}
