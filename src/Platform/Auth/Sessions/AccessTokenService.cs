using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Jarvis.Platform.Auth;

/// <summary>Creates and validates access tokens: short-lived HS256 JWTs that are bound to a session.</summary>
public sealed class AccessTokenService
{
    private const string Issuer = "jarvis";
    private const string SignInClaim = "sign_in";
    private readonly JsonWebTokenHandler _handler = new()
    {
        MapInboundClaims = false,
        SetDefaultTimesOnTokenCreation = false,
    };
    private readonly SigningCredentials _signingCredentials;
    private readonly TokenValidationParameters _validationParameters;
    private readonly TimeProvider _time;

    public AccessTokenService(SigningKey key, TimeProvider time)
    {
        _time = time;
        var secret = new SymmetricSecurityKey(key.ForAccessTokens());
        _signingCredentials = new(secret, SecurityAlgorithms.HmacSha256);
        _validationParameters = new()
        {
            ValidIssuer = Issuer,
            ValidAudience = Issuer,
            IssuerSigningKey = secret,
            ValidAlgorithms = [SecurityAlgorithms.HmacSha256],
            RequireExpirationTime = true,
            LifetimeValidator = (_, expires, _, _) => expires > _time.GetUtcNow().UtcDateTime,
        };
    }

    public string Create(Guid session, TimeSpan lifetime, bool isFromSignIn = false)
    {
        var claims = new Dictionary<string, object> { [CurrentUser.SessionClaim] = session.ToString("N") };
        if (isFromSignIn)
        {
            claims[SignInClaim] = true;
        }

        var now = _time.GetUtcNow().UtcDateTime;
        return _handler.CreateToken(
            new SecurityTokenDescriptor
            {
                Issuer = Issuer,
                Audience = Issuer,
                IssuedAt = now,
                Expires = now + lifetime,
                Claims = claims,
                SigningCredentials = _signingCredentials,
            }
        );
    }

    /// <summary>Returns the request's bearer token, or null.</summary>
    internal static string? Read(HttpRequest request)
    {
        const string prefix = "Bearer ";
        var header = request.Headers.Authorization.ToString();
        return header.StartsWith(prefix, StringComparison.OrdinalIgnoreCase) ? header[prefix.Length..].Trim() : null;
    }

    /// <summary>Whether the token is valid and was issued by a sign-in, not by a refresh.</summary>
    public async Task<bool> IsFromSignInAsync(string token) =>
        await _handler.ValidateTokenAsync(token, _validationParameters) is { IsValid: true } result
        && result.Claims.ContainsKey(SignInClaim);

    /// <summary>
    /// Returns the token's session ID, or null if the token was not issued by this server, was altered or has expired.
    /// </summary>
    public async Task<Guid?> ValidateAsync(string token)
    {
        if (token.Length > 2048)
        {
            return null;
        }

        var result = await _handler.ValidateTokenAsync(token, _validationParameters);
        return
            result.IsValid
            && result.Claims.TryGetValue(CurrentUser.SessionClaim, out var session)
            && Guid.TryParse(session as string, out var id)
            ? id
            : null;
    }
}
