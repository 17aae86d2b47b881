namespace Jarvis.Simulator.Access;

/// <summary>
/// An API token. With privilege separation, it has only the user's privileges that its own ACL entries also grant.
/// </summary>
internal sealed class VirtualApiToken(string id, SecretHash secretHash)
{
    public string Id => id;
    public SecretHash Secret { get; set; } = secretHash;
    public bool PrivilegeSeparated { get; set; } = true;
    public long Expire { get; set; }
    public string? Comment { get; set; }
}
