using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Data.Common;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Platform.Events;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Manages API keys, with which programs act on behalf of a user. A secret is shown once and stored as a hash. The
/// safety gate interprets a key's permissions.
/// </summary>
public sealed class ApiKeyService(ApiKeyStore store, AccountStore accounts, EventLog events, TimeProvider time)
{
    internal const int MaxKeys = 100;

    /// <summary>Distinguishes API keys from other tokens, and makes leaked keys recognizable.</summary>
    internal const string Prefix = "jarvis_";
    private const int SecretBytes = 32;
    private static readonly TimeSpan LastUsedUpdateInterval = TimeSpan.FromMinutes(1);
    private readonly ConcurrentDictionary<Guid, DateTimeOffset> _lastUsedUpdates = new();

    public Task<IReadOnlyList<ApiKey>> ListAsync(CancellationToken cancellationToken) =>
        store.ListKeysAsync(cancellationToken);

    /// <summary>
    /// Creates a key and returns it with its secret. Returns null if the name is taken or the key limit is reached.
    /// </summary>
    public async Task<(ApiKey Key, string Secret)?> AddAsync(
        string name,
        string owner,
        string rights,
        int? days,
        CancellationToken cancellationToken
    )
    {
        var secret = Prefix + Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(SecretBytes));
        var now = time.GetUtcNow();
        var key = new ApiKey(
            Guid.NewGuid(),
            name,
            owner,
            rights,
            now,
            null,
            days is { } validDays ? now.AddDays(validDays) : null
        );
        if (!await store.AddKeyAsync(key, Hash(secret), MaxKeys, cancellationToken))
        {
            return null;
        }

        events.PostUserEvent("key.added", Severity.Warning, owner, $"{owner} added the API key {name}");
        return (key, secret);
    }

    /// <summary>Revokes a key. Returns null if it does not exist.</summary>
    public async Task<ApiKey?> RemoveAsync(Guid id, string actor, CancellationToken cancellationToken)
    {
        var key = (await store.ListKeysAsync(cancellationToken)).FirstOrDefault(k => k.Id == id);
        if (key is null || !await store.RemoveKeyAsync(id, cancellationToken))
        {
            return null;
        }

        _lastUsedUpdates.TryRemove(id, out _);
        events.PostUserEvent("key.removed", Severity.Warning, actor, $"{actor} revoked the API key {key.Name}");
        return key;
    }

    /// <summary>
    /// Returns the valid key for a secret, or null. Secrets cannot be guessed, so failed attempts are not throttled.
    /// </summary>
    public async ValueTask<ApiKey?> FindAsync(string secret, CancellationToken cancellationToken) =>
        await VerifyAsync(secret, cancellationToken) is (var key, false) ? key : null;

    /// <summary>Like <see cref="FindAsync"/>, but also returns a key that is suspended until its owner signs in.</summary>
    internal async ValueTask<(ApiKey Key, bool IsSuspended)?> VerifyAsync(
        string secret,
        CancellationToken cancellationToken
    )
    {
        if (!secret.StartsWith(Prefix, StringComparison.Ordinal) || secret.Length > 128)
        {
            return null;
        }

        try
        {
            var now = time.GetUtcNow();
            if (await store.FindKeyAsync(Hash(secret), cancellationToken) is not { } key || key.ExpiresAt <= now)
            {
                return null;
            }

            var owner = await accounts.FindAccountAsync(key.Owner, cancellationToken);
            if (owner is not { Role: >= AccountRole.Viewer })
            {
                return null;
            }

            if (owner.IsSignInOverdue(now))
            {
                return (key, true);
            }

            if (
                !_lastUsedUpdates.TryGetValue(key.Id, out var lastUpdate)
                || (now - lastUpdate).Duration() >= LastUsedUpdateInterval
            )
            {
                _lastUsedUpdates[key.Id] = now;
                await TrySetLastUsedAsync(key.Id, now, cancellationToken);
            }

            return (key, false);
        }
        catch (DbException)
        {
            // Keys cannot be verified without the database. Users can still use emergency sign-in.
            return null;
        }
    }

    private async Task TrySetLastUsedAsync(Guid id, DateTimeOffset now, CancellationToken cancellationToken)
    {
        try
        {
            await store.SetKeyLastUsedAsync(id, now, cancellationToken);
        }
        catch (DbException)
        {
            // A full disk must not make a valid key fail. The time is only displayed.
        }
    }

    private static byte[] Hash(string secret) => SHA256.HashData(Encoding.UTF8.GetBytes(secret));
}

/// <summary>An API key without its secret.</summary>
/// <param name="Id">The ID of the key.</param>
/// <param name="Name">The name that identifies the key in budgets and the audit log.</param>
/// <param name="Owner">The account on whose behalf the key acts.</param>
/// <param name="Rights">The key's permissions, as serialized by the safety gate.</param>
/// <param name="CreatedAt">When the key was created.</param>
/// <param name="UsedAt">When the key was last used, accurate to a minute, or null if never.</param>
/// <param name="ExpiresAt">When the key expires, or null if never.</param>
public sealed record ApiKey(
    Guid Id,
    string Name,
    string Owner,
    string Rights,
    DateTimeOffset CreatedAt,
    DateTimeOffset? UsedAt,
    DateTimeOffset? ExpiresAt
);
