using System.Text.Json;
using Jarvis.Platform.Connections;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Jarvis.Platform.Auth;

/// <summary>Runs the authorization code flow with PKCE. It creates no account or session.</summary>
internal sealed class OidcFlowService(
    OidcClient client,
    OidcStateService states,
    IdTokenValidator validator,
    TimeProvider time
)
{
    private const int MaxSubjectLength = 255;
    private const string UserNameClaim = "preferred_username";

    public async Task<OidcAuthorization> StartAsync(
        Connection<OidcSettings> provider,
        OidcFlowContext context,
        CancellationToken cancellationToken
    )
    {
        var configuration = await client.DiscoverAsync(provider.Settings, cancellationToken);
        var flow = states.Create(context.GetBinding(provider));
        var message = new OpenIdConnectMessage
        {
            EnableTelemetryParameters = false,
            IssuerAddress = configuration.AuthorizationEndpoint,
            ClientId = provider.Settings.ClientId,
            RedirectUri = context.RedirectUri,
            ResponseType = OpenIdConnectResponseType.Code,
            Scope = provider.Settings.Scopes,
            State = flow.State,
            Nonce = flow.Nonce,
        };
        message.SetParameter("code_challenge", flow.CodeChallenge);
        message.SetParameter("code_challenge_method", "S256");
        if (context.Purpose is not OidcPurpose.SignIn)
        {
            // max_age obliges the provider to report auth_time. Not 0, which some providers treat as absent.
            message.Prompt = "login";
            message.MaxAge = "60";
        }

        return new(message.CreateAuthenticationRequestUrl(), flow.State);
    }

    /// <summary>Returns the user, and whether the user entered credentials after the flow had started.</summary>
    public async Task<(OidcIdentity Identity, bool IsFresh)> CompleteAsync(
        Connection<OidcSettings> provider,
        OidcFlowContext context,
        OidcCallbackRequest callback,
        CancellationToken cancellationToken
    )
    {
        var settings = provider.Settings;
        var flow = states.Find(callback.State, context.GetBinding(provider)) ?? throw InvalidState();
        if (callback.Iss is not null && callback.Iss != settings.Issuer)
        {
            throw OidcException.Refused(
                "OIDC_REFUSED",
                "The issuer of the response does not match the configured issuer."
            );
        }

        if (callback.Error is not null || string.IsNullOrEmpty(callback.Code))
        {
            var error = OidcException.SanitizeErrorCode(callback.Error);
            throw OidcException.Refused("OIDC_REFUSED", $"{settings.Name} refused the sign-in ({error}).");
        }

        var secret = provider.GetSecret(OidcSettings.SecretName);
        var configuration = await client.DiscoverAsync(settings, cancellationToken);
        var tokens = await client.RedeemCodeAsync(
            configuration,
            new(settings, secret, callback.Code, flow.CodeVerifier, context.RedirectUri),
            cancellationToken
        );
        var claims = await validator.ValidateAsync(tokens, settings, configuration.SigningKeys, flow.Nonce);
        if (!states.TryConsume(flow))
        {
            throw InvalidState();
        }

        var identity = await ReadIdentityAsync(settings, configuration, claims, tokens.AccessToken, cancellationToken);
        return (identity, identity.AuthenticatedAt >= flow.StartedAt - IdTokenValidator.ClockSkew);
    }

    private static OidcException InvalidState() =>
        OidcException.Refused(
            "OIDC_STATE",
            "The sign-in has expired, was already used or was started in another browser. Try again."
        );

    private async Task<OidcIdentity> ReadIdentityAsync(
        OidcSettings settings,
        OpenIdConnectConfiguration configuration,
        JsonElement claims,
        string accessToken,
        CancellationToken cancellationToken
    )
    {
        if (OidcClaims.GetString(claims, "sub") is not { Length: > 0 and <= MaxSubjectLength } subject)
        {
            throw OidcException.InvalidToken($"its sub claim is not a string of 1 to {MaxSubjectLength} characters");
        }

        var authenticatedAt = OidcClaims.GetAuthenticationTime(claims);
        if (authenticatedAt > time.GetUtcNow() + IdTokenValidator.ClockSkew)
        {
            throw OidcException.InvalidToken("its auth_time claim is in the future. Check the clocks of both servers");
        }

        var userName = OidcClaims.GetString(claims, UserNameClaim);
        var groups = OidcClaims.GetGroups(claims, settings.GroupsClaim);
        if (groups is null && OidcClaims.IsDistributed(claims, settings.GroupsClaim))
        {
            throw OidcException.Refused(
                "OIDC_GROUPS",
                "The provider omitted the groups because there are too many. Configure it to send fewer, or use app roles."
            );
        }

        var listClaims = OidcClaims.GetListPaths(claims);
        // Authelia, among others, returns these claims only from the UserInfo endpoint.
        if ((groups is null || userName is null) && !string.IsNullOrEmpty(configuration.UserInfoEndpoint))
        {
            var userInfo = await client.GetUserInfoAsync(configuration, accessToken, cancellationToken);
            if (OidcClaims.GetString(userInfo, "sub") != subject)
            {
                throw OidcException.InvalidToken("the UserInfo response describes another user");
            }

            userName ??= OidcClaims.GetString(userInfo, UserNameClaim);
            groups ??= OidcClaims.GetGroups(userInfo, settings.GroupsClaim);
            listClaims = listClaims.Union(OidcClaims.GetListPaths(userInfo), StringComparer.Ordinal);
        }

        return new(settings.Issuer, subject, userName, groups ?? [], authenticatedAt) { ListClaims = [.. listClaims] };
    }
}
