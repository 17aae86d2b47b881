using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Registers and authenticates OAuth clients.</summary>
internal sealed class OAuthClientService(OAuthClientStore store, EventLog events, TimeProvider time)
{
    [Limit("Characters in the name of an OAuth client")]
    public const int MaxNameLength = 100;

    /// <summary>Registers an anonymous client (RFC 7591), which must always use PKCE.</summary>
    public async Task<Result<ClientRegistrationResponse, OAuthError>> RegisterAsync(
        ClientRegistrationRequest request,
        IPAddress? address,
        CancellationToken cancellationToken
    )
    {
        if (RedirectUriRules.Validate(request.RedirectUris) is { } redirectError)
        {
            return new OAuthError("invalid_redirect_uri", redirectError);
        }

        var name = request.ClientName?.Trim() is { Length: > 0 } given ? given : "Unnamed client";
        var method = request.TokenEndpointAuthMethod ?? "client_secret_basic";
        if ((ValidateName(name) ?? ValidateFlow(request, method)) is { } metadataError)
        {
            return new OAuthError("invalid_client_metadata", metadataError);
        }

        var secret = method == "none" ? null : OAuthSecrets.Create();
        var client = new OAuthClientRow
        {
            Id = Guid.NewGuid(),
            Name = name,
            RedirectUris = string.Join(' ', request.RedirectUris!),
            SecretHash = secret is null ? null : OAuthSecrets.Hash(secret),
            RequirePkce = true,
            Address = GetNetwork(address),
            CreatedAt = time.GetUtcNow(),
        };
        if (!await store.AddSelfRegisteredAsync(client, cancellationToken))
        {
            return new OAuthError(
                "temporarily_unavailable",
                "Too many clients have registered. Try again in an hour, or ask an administrator to add the client.",
                StatusCodes.Status429TooManyRequests
            );
        }

        return new ClientRegistrationResponse
        {
            ClientId = client.Id,
            ClientIdIssuedAt = client.CreatedAt.ToUnixTimeSeconds(),
            ClientSecret = secret,
            ClientName = name,
            RedirectUris = client.GetRedirectUris(),
            TokenEndpointAuthMethod = method,
        };
    }

    /// <summary>Adds an administrator's client, which always has a secret.</summary>
    public async Task<Result<NewOAuthClient, ApiError>> AddAsync(
        OAuthClientRequest request,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var name = request.Name?.Trim() ?? "";
        if ((ValidateName(name) ?? RedirectUriRules.Validate(request.RedirectUris)) is { } error)
        {
            return ApiError.BadRequest("OAUTH_CLIENT_INVALID", error);
        }

        var secret = OAuthSecrets.Create();
        var client = new OAuthClientRow
        {
            Id = Guid.NewGuid(),
            Name = name,
            RedirectUris = string.Join(' ', request.RedirectUris),
            SecretHash = OAuthSecrets.Hash(secret),
            RequirePkce = request.RequirePkce ?? true,
            CreatedBy = actor,
            CreatedAt = time.GetUtcNow(),
        };
        if (!await store.AddManualAsync(client, cancellationToken))
        {
            return ApiError.Conflict(
                "OAUTH_CLIENT_LIMIT",
                $"The limit of {OAuthClientStore.MaxManualClients} clients has been reached. Delete a client first."
            );
        }

        events.PostUserEvent("oauth.registered", Severity.Warning, actor, $"{actor} added the OAuth client {name}");
        return new NewOAuthClient(OAuthClientView.From(client), secret);
    }

    public async Task<OAuthClientRow?> FindAsync(string? id, CancellationToken cancellationToken) =>
        Guid.TryParseExact(id, "D", out var parsed) ? await store.FindAsync(parsed, cancellationToken) : null;

    /// <summary>Returns the client, or null if it is unknown or its secret is missing or wrong.</summary>
    public async Task<OAuthClientRow?> AuthenticateAsync(
        string? id,
        string? secret,
        CancellationToken cancellationToken
    ) =>
        await FindAsync(id, cancellationToken) is { } client
        && (client.SecretHash is null || OAuthSecrets.Matches(secret, client.SecretHash))
            ? client
            : null;

    // Invisible and bidirectional characters could disguise a name on the consent page.
    private static string? ValidateName(string name) =>
        name.Length is 0 or > MaxNameLength || name.EnumerateRunes().Any(IsInvisible)
            ? $"The client name must be 1 to {MaxNameLength} visible characters on one line."
            : null;

    private static bool IsInvisible(Rune rune) =>
        Rune.GetUnicodeCategory(rune)
            is UnicodeCategory.Control
                or UnicodeCategory.Format
                or UnicodeCategory.LineSeparator
                or UnicodeCategory.ParagraphSeparator;

    // A client may list further grant types. The response names those that it can use.
    private static string? ValidateFlow(ClientRegistrationRequest request, string method)
    {
        if (!AuthorizationServerMetadata.AuthMethods.Contains(method))
        {
            return "token_endpoint_auth_method must be none, client_secret_post or client_secret_basic.";
        }

        return
            request.GrantTypes?.Contains("authorization_code") == false
            || request.ResponseTypes?.Contains("code") == false
            ? "Only the authorization code flow is supported."
            : null;
    }

    // One IPv6 host can use every address of its /64 network.
    private static string GetNetwork(IPAddress? address) =>
        address switch
        {
            null => "",
            { IsIPv4MappedToIPv6: true } => address.MapToIPv4().ToString(),
            { AddressFamily: AddressFamily.InterNetworkV6 } => Convert.ToHexString(address.GetAddressBytes(), 0, 8),
            _ => address.ToString(),
        };
}
