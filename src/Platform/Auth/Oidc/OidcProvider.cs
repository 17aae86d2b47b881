namespace Jarvis.Platform.Auth;

/// <summary>The stored provider.</summary>
/// <param name="Settings">The settings.</param>
/// <param name="ProtectedSecret">The encrypted client secret, or null for a public client.</param>
/// <param name="Revision">Changes with every save, which invalidates sign-ins in progress.</param>
internal sealed record OidcProvider(OidcSettings Settings, string? ProtectedSecret, Guid Revision)
{
    public const string SecretPurpose = "oidc/client-secret";

    public override string ToString() => Settings.Issuer;
}
