using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Creates and verifies the state, nonce and PKCE verifier of a flow. They are derived from the signing key, so
/// anonymous requests store nothing and cannot displace the flows of other users.
/// </summary>
internal sealed class OidcStateService(SigningKey key, TimeProvider time)
{
    [Limit("Time to complete a sign-in at the identity provider")]
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);
    private readonly ConcurrentDictionary<string, DateTimeOffset> _consumed = new(StringComparer.Ordinal);

    /// <param name="binding">Everything that must be the same when the flow is completed.</param>
    public OidcFlow Create(string binding) =>
        Derive(time.GetUtcNow().ToUnixTimeSeconds(), RandomNumberGenerator.GetHexString(32), binding);

    /// <summary>Returns the flow of a state that is authentic, unexpired and unused, otherwise null.</summary>
    public OidcFlow? Find(string state, string binding)
    {
        var now = time.GetUtcNow();
        if (
            state.Split('.') is not [var timestamp, var id, _]
            || !long.TryParse(timestamp, NumberStyles.None, CultureInfo.InvariantCulture, out var startedAt)
            || startedAt > now.ToUnixTimeSeconds()
        )
        {
            return null;
        }

        var flow = Derive(startedAt, id, binding);
        return
            CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(flow.State), Encoding.UTF8.GetBytes(state))
            && now - flow.StartedAt <= Lifetime
            && !_consumed.ContainsKey(state)
            ? flow
            : null;
    }

    /// <summary>Marks a flow as completed. Returns false if it already was.</summary>
    public bool TryConsume(OidcFlow flow)
    {
        var cutoff = time.GetUtcNow() - 2 * Lifetime;
        foreach (var expired in _consumed.Where(entry => entry.Value < cutoff))
        {
            _consumed.TryRemove(expired);
        }

        return _consumed.TryAdd(flow.State, flow.StartedAt);
    }

    private OidcFlow Derive(long startedAt, string id, string binding)
    {
        var prefix = string.Create(CultureInfo.InvariantCulture, $"{startedAt}.{id}");
        return new(
            $"{prefix}.{Sign("state")}",
            Sign("nonce"),
            Sign("pkce"),
            DateTimeOffset.FromUnixTimeSeconds(startedAt)
        );

        // The ID comes from the request and contains no dot, so it cannot be confused with the binding.
        string Sign(string purpose) => Base64Url.EncodeToString(key.Mac($"oidc.{purpose}.{prefix}.{binding}"));
    }
}

/// <summary>The values of one authorization code flow.</summary>
internal sealed record OidcFlow(string State, string Nonce, string CodeVerifier, DateTimeOffset StartedAt)
{
    public string CodeChallenge => Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(CodeVerifier)));

    public override string ToString() => nameof(OidcFlow);
}
