using Jarvis.Platform.Auth;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// A user's consent to a client, with the hashes of its authorization code and current tokens. A grant is pending
/// until its code is redeemed.
/// </summary>
internal sealed class OAuthGrantRow
{
    public required Guid Id { get; set; }
    public required Guid ClientId { get; set; }

    /// <summary>The key name under which the safety gate and the audit log know the grant.</summary>
    public required string Name { get; set; }
    public required string Owner { get; set; }

    /// <summary>The <see cref="ApiKeyPermissions"/> as JSON.</summary>
    public required string Rights { get; set; }
    public required DateTimeOffset CreatedAt { get; set; }

    /// <summary>The expiry that the user chose, or null for none.</summary>
    public DateTimeOffset? ExpiresAt { get; set; }

    /// <summary>When the code or the current refresh token expires. Never after <see cref="ExpiresAt"/>.</summary>
    public required DateTimeOffset ValidUntil { get; set; }
    public DateTimeOffset? LastUsedAt { get; set; }
    public required string RedirectUri { get; set; }
    public string? CodeChallenge { get; set; }

    /// <summary>Remains after the code is redeemed, so that its reuse is detected.</summary>
    public required byte[] CodeHash { get; set; }

    /// <summary>The hash of the part that all refresh tokens of the grant share, which identifies a reused token.</summary>
    public byte[]? RefreshFamilyHash { get; set; }

    /// <summary>Null while the grant is pending.</summary>
    public byte[]? RefreshTokenHash { get; set; }
    public byte[]? AccessTokenHash { get; set; }
    public DateTimeOffset? AccessTokenExpiresAt { get; set; }

    public ApiKey ToApiKey() => new(Id, Name, Owner, Rights, CreatedAt, LastUsedAt, ExpiresAt);
}
