using System.Security.Cryptography;
using Renci.SshNet;
using Renci.SshNet.Security;

namespace Jarvis.Integrations.Hosts;

/// <summary>An Ed25519 key that Jarvis generated. Not a record, so that formatting it never prints the key.</summary>
internal sealed class GeneratedSshKey
{
    private const int SeedBytes = 32;
    private readonly byte[] _seed;
    private volatile bool _revoked;

    /// <exception cref="InvalidDataException">The seed has the wrong length.</exception>
    public GeneratedSshKey(byte[] seed)
    {
        _seed = seed.Length == SeedBytes ? seed : throw new InvalidDataException("The key has the wrong length.");
        using var key = Load();
        PublicKey = SshClientFactory.FormatPublicKey(key);
    }

    /// <summary>The public key as an <c>authorized_keys</c> line.</summary>
    public string PublicKey { get; }

    /// <summary>SSH was turned off. A run that started earlier still holds the key, but must not use it.</summary>
    public bool IsRevoked => _revoked;

    public static GeneratedSshKey Generate() => new(RandomNumberGenerator.GetBytes(SeedBytes));

    public PrivateKeyFile Load() => new(new ED25519Key(ExportSeed()));

    public byte[] ExportSeed() => [.. _seed];

    public void Revoke() => _revoked = true;
}
