namespace Jarvis.Platform.Auth;

/// <summary>A user whom the provider has authenticated.</summary>
/// <param name="Issuer">The provider's issuer URL.</param>
/// <param name="Subject">The user's permanent ID at the provider.</param>
/// <param name="UserName">The preferred name. It can change, so it only names a new account.</param>
/// <param name="Groups">The values of the groups claim.</param>
/// <param name="AuthenticatedAt">When the user last entered credentials, if the provider reports it.</param>
internal sealed record OidcIdentity(
    string Issuer,
    string Subject,
    string? UserName,
    IReadOnlyList<string> Groups,
    DateTimeOffset? AuthenticatedAt
)
{
    /// <summary>The paths of the claims that could hold the groups.</summary>
    public IReadOnlyList<string> ListClaims { get; init; } = [];
}
