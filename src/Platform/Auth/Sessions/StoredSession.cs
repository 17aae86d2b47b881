namespace Jarvis.Platform.Auth;

/// <summary>
/// A session from sign-in to sign-out. It holds no tokens, only the values from which they are derived together with
/// the signing key.
/// </summary>
public sealed record StoredSession
{
    public required Guid Id { get; init; }

    /// <summary>The account name, or <c>wall:NAME</c>, which is never a valid account name.</summary>
    public required string User { get; init; }

    /// <summary>Random bytes. Both the seed and the signing key are needed to derive a refresh token.</summary>
    public required byte[] Seed { get; init; }
    public required DateTimeOffset CreatedAt { get; init; }
    public required string Address { get; init; }
    public required string UserAgent { get; init; }

    /// <summary>The wall token that started the session, or null for a user session.</summary>
    public WallTokenReference? Wall { get; init; }

    /// <summary>The fixed end of a single sign-on session, or null for any other session.</summary>
    public DateTimeOffset? SsoEndsAt { get; init; }

    /// <summary>The number of times that the refresh token was rotated.</summary>
    public int Generation { get; set; }
    public DateTimeOffset RotatedAt { get; set; }
    public DateTimeOffset ExpiresAt { get; set; }
}

/// <summary>The wall token of a session.</summary>
/// <param name="Id">The token ID.</param>
/// <param name="ExpiresAt">When the token and all its sessions expire, or null if never.</param>
public sealed record WallTokenReference(Guid Id, DateTimeOffset? ExpiresAt);

/// <summary>The client that is signing in.</summary>
/// <param name="Address">The remote IP address.</param>
/// <param name="UserAgent">The user agent, truncated to 200 characters.</param>
/// <param name="DeviceId">
/// The ID from the device cookie if the account has signed in from this browser before, otherwise null.
/// </param>
public sealed record SignInClient(string Address, string UserAgent, string? DeviceId = null);
