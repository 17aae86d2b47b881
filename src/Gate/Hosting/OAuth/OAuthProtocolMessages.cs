using System.Text.Json.Serialization;
using Jarvis.Platform.Core;

namespace Jarvis.Gate.Hosting;

/// <summary>An OAuth error response (RFC 6749, section 5.2).</summary>
internal sealed record OAuthError(
    [property: JsonPropertyName("error")] string Code,
    [property: JsonPropertyName("error_description")] string Description,
    [property: JsonIgnore] int Status = StatusCodes.Status400BadRequest
);

/// <summary>Authorization server metadata (RFC 8414).</summary>
internal sealed record AuthorizationServerMetadata(string Issuer)
{
    /// <summary>The only OAuth scope. The user, not the client, chooses the permissions.</summary>
    public const string McpScope = "mcp";

    public static readonly string[] GrantTypes = ["authorization_code", "refresh_token"];
    public static readonly string[] ResponseTypes = ["code"];
    public static readonly string[] AuthMethods = ["none", "client_secret_post", "client_secret_basic"];

    /// <summary>The consent page of the web UI.</summary>
    public string AuthorizationEndpoint => Issuer + DashboardLinks.OAuthConsent;
    public string TokenEndpoint => $"{Issuer}/api/oauth/token";
    public string RegistrationEndpoint => $"{Issuer}/api/oauth/register";
    public string RevocationEndpoint => $"{Issuer}/api/oauth/revoke";
    public string[] ScopesSupported { get; } = [McpScope];
    public string[] ResponseTypesSupported { get; } = ResponseTypes;
    public string[] ResponseModesSupported { get; } = ["query"];
    public string[] GrantTypesSupported { get; } = GrantTypes;
    public string[] TokenEndpointAuthMethodsSupported { get; } = AuthMethods;
    public string[] RevocationEndpointAuthMethodsSupported { get; } = AuthMethods;
    public string[] CodeChallengeMethodsSupported { get; } = ["S256"];
    public bool AuthorizationResponseIssParameterSupported { get; } = true;
}

/// <summary>A dynamic client registration request. RFC 7591 requires that unknown members are ignored.</summary>
internal sealed record ClientRegistrationRequest
{
    public string? ClientName { get; init; }
    public IReadOnlyList<string?>? RedirectUris { get; init; }
    public string? TokenEndpointAuthMethod { get; init; }
    public IReadOnlyList<string?>? GrantTypes { get; init; }
    public IReadOnlyList<string?>? ResponseTypes { get; init; }
}

// The responses are classes, because a record would print its secrets.
internal sealed class ClientRegistrationResponse
{
    public required Guid ClientId { get; init; }
    public required long ClientIdIssuedAt { get; init; }
    public required string? ClientSecret { get; init; }

    /// <summary>0 means that the secret does not expire. Home Assistant refuses any other value.</summary>
    public int? ClientSecretExpiresAt => ClientSecret is null ? null : 0;
    public required string ClientName { get; init; }
    public required string[] RedirectUris { get; init; }
    public required string TokenEndpointAuthMethod { get; init; }
    public string[] GrantTypes { get; } = AuthorizationServerMetadata.GrantTypes;
    public string[] ResponseTypes { get; } = AuthorizationServerMetadata.ResponseTypes;
}

internal sealed class OAuthTokenResponse
{
    public required string AccessToken { get; init; }
    public string TokenType { get; } = "Bearer";
    public required int ExpiresIn { get; init; }
    public required string RefreshToken { get; init; }
    public string Scope { get; } = AuthorizationServerMetadata.McpScope;
}
