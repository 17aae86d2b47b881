using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Single-use proofs of a fresh sign-in at the identity provider, which an account without a password sends in place of
/// one. A session has at most one proof.
/// </summary>
public sealed class ReauthenticationProofs(TimeProvider time)
{
    [Limit("Time for which a confirmation at the identity provider is valid")]
    internal static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(5);
    private readonly ConcurrentDictionary<Guid, Entry> _entries = new();

    public string Create(Guid session)
    {
        var now = time.GetUtcNow();
        foreach (var expired in _entries.Where(entry => entry.Value.ExpiresAt <= now))
        {
            _entries.TryRemove(expired);
        }

        var proof = RandomNumberGenerator.GetHexString(64);
        _entries[session] = new(Hash(proof), now + Lifetime);
        return proof;
    }

    public bool TryConsume(Guid session, string proof) =>
        _entries.TryGetValue(session, out var entry)
        && CryptographicOperations.FixedTimeEquals(entry.Hash, Hash(proof))
        && _entries.TryRemove(KeyValuePair.Create(session, entry))
        && entry.ExpiresAt > time.GetUtcNow();

    private static byte[] Hash(string proof) => SHA256.HashData(Encoding.UTF8.GetBytes(proof));

    private sealed record Entry(byte[] Hash, DateTimeOffset ExpiresAt);
}
