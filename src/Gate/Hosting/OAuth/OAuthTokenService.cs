using System.Data.Common;
using Jarvis.Platform.Auth;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Issues, rotates and validates the tokens of OAuth grants.</summary>
internal sealed class OAuthTokenService(
    OAuthGrantStore grants,
    AccountStore accounts,
    OAuthRevocationService revocations,
    TimeProvider time
)
{
    [Limit("Lifetime of an OAuth access token")]
    private static readonly TimeSpan AccessTokenLifetime = TimeSpan.FromHours(1);

    [Limit("Lifetime of an OAuth refresh token")]
    private static readonly TimeSpan RefreshTokenLifetime = TimeSpan.FromDays(90);
    private static readonly TimeSpan LastUsedUpdateInterval = TimeSpan.FromMinutes(1);
    private static readonly OAuthError InvalidGrant = new(
        "invalid_grant",
        "The code or refresh token is invalid, expired, revoked or already used. Connect the app again."
    );

    /// <summary>Handles a token request of an authenticated client.</summary>
    public async Task<Result<OAuthTokenResponse, OAuthError>> ExchangeAsync(
        OAuthClientRow client,
        OAuthParameters parameters,
        CancellationToken cancellationToken
    ) =>
        parameters["grant_type"] switch
        {
            "authorization_code" when parameters["code"] is { } code => await RedeemCodeAsync(
                client,
                code,
                parameters,
                cancellationToken
            ),
            "refresh_token" when parameters["refresh_token"] is { } token => await RefreshAsync(
                client,
                token,
                cancellationToken
            ),
            null or "authorization_code" or "refresh_token" => new OAuthError(
                "invalid_request",
                "The request needs a grant_type, and a code or refresh_token."
            ),
            _ => new OAuthError("unsupported_grant_type", "Use authorization_code or refresh_token."),
        };

    /// <summary>Revokes the grant of a client's own token (RFC 7009). Ignores any other token.</summary>
    public async Task RevokeAsync(OAuthClientRow client, string token, CancellationToken cancellationToken)
    {
        var grant = OAuthSecrets.GetRefreshFamily(token) is { } family
            ? await grants.FindByRefreshFamilyAsync(OAuthSecrets.Hash(family), cancellationToken)
            : await grants.FindByAccessTokenAsync(OAuthSecrets.Hash(token), cancellationToken);
        if (grant?.ClientId == client.Id)
        {
            await revocations.RevokeAutomaticallyAsync(grant, "the app disconnected itself");
        }
    }

    /// <summary>Returns the grant of a valid access token as an API key, which is how the safety gate treats it.</summary>
    public async ValueTask<ApiKey?> FindKeyAsync(string accessToken, CancellationToken cancellationToken)
    {
        try
        {
            var now = time.GetUtcNow();
            var grant = await grants.FindByAccessTokenAsync(OAuthSecrets.Hash(accessToken), cancellationToken);
            if (grant?.AccessTokenExpiresAt is not { } expiresAt || expiresAt <= now)
            {
                return null;
            }

            if (await accounts.IsSignInOverdueAsync(grant.Owner, now, cancellationToken))
            {
                return null;
            }

            if (grant.LastUsedAt is not { } lastUsed || now - lastUsed >= LastUsedUpdateInterval)
            {
                await TrySetLastUsedAsync(grant.Id, now, cancellationToken);
            }

            return grant.ToApiKey();
        }
        catch (DbException)
        {
            // Tokens cannot be verified without the database.
            return null;
        }
    }

    private async Task TrySetLastUsedAsync(Guid id, DateTimeOffset now, CancellationToken cancellationToken)
    {
        try
        {
            await grants.SetLastUsedAsync(id, now, cancellationToken);
        }
        catch (DbException)
        {
            // A full disk must not make a valid token fail. The time is only displayed.
        }
    }

    private async Task<Result<OAuthTokenResponse, OAuthError>> RedeemCodeAsync(
        OAuthClientRow client,
        string code,
        OAuthParameters parameters,
        CancellationToken cancellationToken
    )
    {
        var grant = await grants.FindByCodeAsync(OAuthSecrets.Hash(code), cancellationToken);
        if (grant?.ClientId != client.Id)
        {
            return InvalidGrant;
        }

        // These checks precede reuse detection, so that a leaked code alone cannot revoke a grant.
        if (!OAuthSecrets.VerifyPkce(grant.CodeChallenge, parameters["code_verifier"]))
        {
            return InvalidGrant with { Description = "The code_verifier does not match the code_challenge." };
        }

        // OAuth 2.1 clients, which use PKCE, may omit the redirect URI.
        var redirectUri = parameters["redirect_uri"];
        if (redirectUri != grant.RedirectUri && (redirectUri is not null || grant.CodeChallenge is null))
        {
            return InvalidGrant with { Description = "The redirect_uri differs from the authorization request." };
        }

        return await IssueAsync(grant, OAuthSecrets.Create(), null, cancellationToken);
    }

    private async Task<Result<OAuthTokenResponse, OAuthError>> RefreshAsync(
        OAuthClientRow client,
        string token,
        CancellationToken cancellationToken
    )
    {
        if (OAuthSecrets.GetRefreshFamily(token) is not { } family)
        {
            return InvalidGrant;
        }

        var grant = await grants.FindByRefreshFamilyAsync(OAuthSecrets.Hash(family), cancellationToken);
        if (grant?.ClientId != client.Id)
        {
            return InvalidGrant;
        }

        if (await accounts.IsSignInOverdueAsync(grant.Owner, time.GetUtcNow(), cancellationToken))
        {
            return InvalidGrant with { Description = "The app is suspended until its user signs in to Jarvis again." };
        }

        return await IssueAsync(grant, family, OAuthSecrets.Hash(token), cancellationToken);
    }

    // A code or refresh token that is used twice may have been stolen, and either party could be the thief.
    private async Task<Result<OAuthTokenResponse, OAuthError>> IssueAsync(
        OAuthGrantRow grant,
        string family,
        byte[]? presentedHash,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var accessExpiresAt = Limit(now + AccessTokenLifetime, grant.ExpiresAt);
        var response = new OAuthTokenResponse
        {
            AccessToken = OAuthSecrets.CreateAccessToken(),
            ExpiresIn = (int)(accessExpiresAt - now).TotalSeconds,
            RefreshToken = OAuthSecrets.CreateRefreshToken(family),
        };
        grant.AccessTokenHash = OAuthSecrets.Hash(response.AccessToken);
        grant.AccessTokenExpiresAt = accessExpiresAt;
        grant.RefreshFamilyHash = OAuthSecrets.Hash(family);
        grant.RefreshTokenHash = OAuthSecrets.Hash(response.RefreshToken);
        grant.ValidUntil = Limit(now + RefreshTokenLifetime, grant.ExpiresAt);
        if (await grants.ReplaceTokensAsync(grant, presentedHash, cancellationToken))
        {
            return response;
        }

        var credential = presentedHash is null ? "authorization code" : "refresh token";
        await revocations.RevokeAutomaticallyAsync(grant, $"its {credential} was used twice and may have been stolen");
        return InvalidGrant;
    }

    private static DateTimeOffset Limit(DateTimeOffset value, DateTimeOffset? max) => max < value ? max.Value : value;
}
