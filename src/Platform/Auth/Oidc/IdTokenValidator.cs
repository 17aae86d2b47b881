using System.IdentityModel.Tokens.Jwt;
using System.Text.Json;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Microsoft.IdentityModel.Tokens;

namespace Jarvis.Platform.Auth;

/// <summary>Validates the ID token of a token response, as in OpenID Connect Core, section 3.1.3.7.</summary>
internal sealed class IdTokenValidator(TimeProvider time)
{
    [Limit("Clock difference between Jarvis and the identity provider")]
    public static readonly TimeSpan ClockSkew = TimeSpan.FromMinutes(1);

    private static readonly string[] Algorithms =
    [
        SecurityAlgorithms.RsaSha256,
        SecurityAlgorithms.RsaSha384,
        SecurityAlgorithms.RsaSha512,
        SecurityAlgorithms.RsaSsaPssSha256,
        SecurityAlgorithms.RsaSsaPssSha384,
        SecurityAlgorithms.RsaSsaPssSha512,
        SecurityAlgorithms.EcdsaSha256,
        SecurityAlgorithms.EcdsaSha384,
        SecurityAlgorithms.EcdsaSha512,
    ];

    /// <summary>Returns the token's claims.</summary>
    /// <exception cref="OidcException">The token is invalid.</exception>
    public async Task<JsonElement> ValidateAsync(
        OpenIdConnectMessage response,
        OidcSettings settings,
        IEnumerable<SecurityKey> signingKeys,
        string nonce
    )
    {
        var now = time.GetUtcNow().UtcDateTime;
        var parameters = new TokenValidationParameters
        {
            ValidIssuer = settings.Issuer,
            ValidAudience = settings.ClientId,
            IgnoreTrailingSlashWhenValidatingAudience = false,
            IssuerSigningKeys = signingKeys,
            ValidAlgorithms = Algorithms,
            LifetimeValidator = (notBefore, expires, _, _) =>
                expires > now - ClockSkew && (notBefore is null || notBefore <= now + ClockSkew),
            // The keys are fetched for each sign-in, so cached signature providers would only accumulate.
            CryptoProviderFactory = new() { CacheSignatureProviders = false },
        };
        var result = await new JsonWebTokenHandler().ValidateTokenAsync(response.IdToken, parameters);
        if (!result.IsValid)
        {
            throw OidcException.InvalidToken(Describe(result.Exception));
        }

        try
        {
            var token = new JwtSecurityToken(response.IdToken);
            if (token.Payload.Aud.Count > 1 && string.IsNullOrEmpty(token.Payload.Azp))
            {
                throw OidcException.InvalidToken("it has several audiences and no azp claim");
            }

            new OpenIdConnectProtocolValidator
            {
                RequireTimeStampInNonce = false,
                RequireSub = true,
            }.ValidateTokenResponse(
                new()
                {
                    ClientId = settings.ClientId,
                    Nonce = nonce,
                    ProtocolMessage = response,
                    ValidatedIdToken = token,
                }
            );
            using var claims = JsonDocument.Parse(Base64UrlEncoder.DecodeBytes(token.RawPayload));
            return claims.RootElement.Clone();
        }
        catch (Exception e) when (e is OpenIdConnectProtocolException or ArgumentException or JsonException)
        {
            throw OidcException.InvalidToken(Describe(e));
        }
    }

    // The library's messages can quote the token.
    private static string Describe(Exception? exception) =>
        exception switch
        {
            SecurityTokenInvalidIssuerException => "its issuer is not the configured issuer URL",
            SecurityTokenInvalidAudienceException => "its audience is not the configured client ID",
            SecurityTokenInvalidLifetimeException =>
                "it has expired or is not valid yet. Check the clocks of both servers",
            SecurityTokenInvalidSignatureException or SecurityTokenInvalidAlgorithmException =>
                "its signature does not match an RSA or ECDSA key that the provider publishes",
            OpenIdConnectProtocolInvalidNonceException => "its nonce does not belong to this sign-in",
            OpenIdConnectProtocolException => "its sub, iat, azp or at_hash claim is missing or wrong",
            _ => "it is malformed or encrypted",
        };
}
