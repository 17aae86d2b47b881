using Jarvis.Platform.Auth;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>A valid authorization request, as shown on the consent page.</summary>
/// <param name="ClientName">The name of the app.</param>
/// <param name="SelfRegistered">Whether the app chose its own name, which is then unverified.</param>
/// <param name="RedirectHost">The host that receives the authorization code.</param>
/// <param name="Loopback">Whether that host is the user's own computer.</param>
/// <param name="DenyUrl">The URL that reports a denial to the app.</param>
public sealed record OAuthConsentView(
    string ClientName,
    bool SelfRegistered,
    string RedirectHost,
    bool Loopback,
    string DenyUrl
);

/// <summary>The permissions that a user gives to an app.</summary>
public sealed record OAuthConsentRequest
{
    /// <summary>Viewer or operator, and not above the user's role.</summary>
    public required AccountRole Role { get; init; }

    /// <summary>The highest tier that the app can run without approval: green or yellow.</summary>
    public required Tier Ceiling { get; init; }

    /// <summary>The part of the infrastructure that the app can access, or null for all that the user can.</summary>
    public AccessScope? Scope { get; init; }

    /// <summary>Days until the grant expires, or null for no expiry.</summary>
    public int? Days { get; init; }
}

/// <summary>The URL that returns the browser to the app with an authorization code.</summary>
public sealed record OAuthRedirect(string Url)
{
    // Records print their members by default, and the code must never be logged.
    public override string ToString() => nameof(OAuthRedirect);
}

/// <summary>A connected app. <paramref name="Name"/> identifies it in the audit log.</summary>
public sealed record OAuthGrantView(
    Guid Id,
    string Name,
    string ClientName,
    string RedirectHost,
    string Owner,
    AccountRole Role,
    Tier Ceiling,
    AccessScope? Scope,
    DateTimeOffset CreatedAt,
    DateTimeOffset? UsedAt,
    DateTimeOffset? ExpiresAt
)
{
    /// <summary>Whether the app reads file content without asking.</summary>
    public bool ReadsFiles { get; init; }

    internal static OAuthGrantView From(OAuthGrantRow grant, OAuthClientRow client)
    {
        var permissions = ApiKeyCallerFactory.GetPermissions(grant.ToApiKey());
        return new(
            grant.Id,
            grant.Name,
            client.Name,
            new Uri(grant.RedirectUri).Authority,
            grant.Owner,
            permissions.Role,
            permissions.Ceiling,
            permissions.Scope,
            grant.CreatedAt,
            grant.LastUsedAt,
            grant.ExpiresAt
        );
    }
}

/// <summary>An OAuth client without its secret. <paramref name="CreatedBy"/> is null if it registered itself.</summary>
public sealed record OAuthClientView(
    Guid Id,
    string Name,
    IReadOnlyList<string> RedirectUris,
    bool RequirePkce,
    string? CreatedBy,
    DateTimeOffset CreatedAt
)
{
    internal static OAuthClientView From(OAuthClientRow client) =>
        new(client.Id, client.Name, client.GetRedirectUris(), client.RequirePkce, client.CreatedBy, client.CreatedAt);
}

/// <summary>A client for an app that cannot register itself.</summary>
public sealed record OAuthClientRequest
{
    public required string Name { get; init; }
    public required IReadOnlyList<string> RedirectUris { get; init; }

    /// <summary>True by default. Home Assistant does not use PKCE with credentials that were entered manually.</summary>
    public bool? RequirePkce { get; init; }
}

/// <summary>A newly added OAuth client with its secret, which is shown only once.</summary>
public sealed record NewOAuthClient(OAuthClientView Client, string Secret)
{
    // Records print their members by default, and the secret must never be logged.
    public override string ToString() => nameof(NewOAuthClient);
}
