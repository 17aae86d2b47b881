using System.Security.Claims;
using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Auth;

/// <summary>Marks an endpoint that accepts API keys. All other endpoints reject them.</summary>
internal sealed class AllowApiKeysMetadata;

/// <summary>Authenticates requests that carry a valid API key.</summary>
public sealed class ApiKeyAuthenticationHandler(
    ApiKeyService keys,
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    ILoggerFactory logger,
    UrlEncoder encoder
) : AuthenticationHandler<AuthenticationSchemeOptions>(options, logger, encoder)
{
    public new const string Scheme = "ApiKey";
    private const string BearerPrefix = "Bearer ";
    private ApiKey? _suspendedKey;

    internal static bool HasApiKey(HttpRequest request) =>
        request.Headers.Authorization.ToString() is var header
        && header.StartsWith(BearerPrefix, StringComparison.OrdinalIgnoreCase)
        && header.AsSpan(BearerPrefix.Length).TrimStart().StartsWith(ApiKeyService.Prefix, StringComparison.Ordinal);

    /// <summary>Returns the API key of the request, or null for a user session.</summary>
    internal static ApiKey? GetApiKey(ClaimsPrincipal principal) =>
        principal.Identities.OfType<ApiKeyIdentity>().FirstOrDefault()?.Key;

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (!HasApiKey(Request))
        {
            return AuthenticateResult.NoResult();
        }

        var secret = Request.Headers.Authorization.ToString()[BearerPrefix.Length..].Trim();
        var found = await keys.VerifyAsync(secret, Context.RequestAborted);
        _suspendedKey = found is (var suspended, true) ? suspended : null;
        return found is (var key, false)
            ? AuthenticateResult.Success(new(new(new ApiKeyIdentity(key)), Scheme))
            : AuthenticateResult.Fail("The API key is invalid, expired or revoked.");
    }

    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        Response.StatusCode = StatusCodes.Status401Unauthorized;
        Response.Headers.WWWAuthenticate = "Bearer";
        if (_suspendedKey is not { Owner: var owner })
        {
            return Task.CompletedTask;
        }

        var detail = $"The API key is suspended until its owner, {owner}, signs in to the dashboard again.";
        return AuthApi.Problem(401, "KEY_SUSPENDED", "The API key is suspended", detail).ExecuteAsync(Context);
    }

    // Holds the key as an object, because claims could be mistaken for those of a user.
    private sealed class ApiKeyIdentity(ApiKey key) : ClaimsIdentity([new(ClaimTypes.Name, $"key:{key.Name}")], Scheme)
    {
        public ApiKey Key => key;
    }
}

internal static class ApiKeyEndpointExtensions
{
    public static RouteHandlerBuilder AllowApiKeys(this RouteHandlerBuilder endpoint) =>
        endpoint.WithMetadata(new AllowApiKeysMetadata());
}
