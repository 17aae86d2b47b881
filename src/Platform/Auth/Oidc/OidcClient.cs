using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Jarvis.Platform.Core;
using Microsoft.IdentityModel.Protocols;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Jarvis.Platform.Auth;

/// <summary>Sends the requests to the provider. Every failure is an <see cref="OidcException"/>.</summary>
internal sealed class OidcClient(IHttpClientFactory clients)
{
    public const string HttpClientName = "oidc";
    private const string CheckClientAdvice =
        "Check the client ID, the client secret, the client authentication and the redirect URI.";

    [Limit("Size of a response of the identity provider")]
    public const int MaxResponseBytes = 1024 * 1024;

    [Limit("Time for a request to the identity provider")]
    public static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Checks the provider and the client's credentials without signing anyone in.</summary>
    public async Task<OidcConnectionTest> TestAsync(
        OidcSettings settings,
        string? secret,
        string redirectUri,
        CancellationToken cancellationToken
    )
    {
        var configuration = await DiscoverAsync(settings, cancellationToken);
        var random = RandomNumberGenerator.GetHexString(64);
        var clientWarning = await CheckClientAsync(
            configuration,
            new(settings, secret, random, random, redirectUri),
            cancellationToken
        );
        var warnings = settings
            .Scopes.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Where(scope => configuration.ScopesSupported.Count > 0 && !configuration.ScopesSupported.Contains(scope))
            .Select(scope => $"The provider does not list the scope {scope}.")
            .ToList();
        return new(configuration.SigningKeys.Count, clientWarning is null ? warnings : [clientWarning, .. warnings]);
    }

    /// <summary>
    /// Reads the discovery document and the signing keys. Nothing is cached, because sign-ins are rare and a withdrawn
    /// key must stop working at once.
    /// </summary>
    public async Task<OpenIdConnectConfiguration> DiscoverAsync(
        OidcSettings settings,
        CancellationToken cancellationToken
    )
    {
        var address = $"{settings.Issuer.TrimEnd('/')}/.well-known/openid-configuration";
        OpenIdConnectConfiguration configuration;
        try
        {
            configuration = await OpenIdConnectConfigurationRetriever.GetAsync(
                address,
                new DocumentRetriever(this),
                cancellationToken
            );
        }
        catch (Exception e) when (e is ArgumentException or JsonException or InvalidOperationException)
        {
            throw OidcException.ProviderFailed($"{address} is not a valid discovery document. Check the issuer URL.");
        }

        if (configuration.Issuer != settings.Issuer)
        {
            var reported = IsPrintableUrl(configuration.Issuer) ? configuration.Issuer : "another value";
            throw OidcException.ProviderFailed(
                $"The provider reports its issuer as {reported}, not {settings.Issuer}. The issuer URL must match exactly."
            );
        }

        if (!OidcSettings.IsSecureUrl(configuration.AuthorizationEndpoint))
        {
            throw OidcException.ProviderFailed(
                "The provider's authorization endpoint is missing or does not use HTTPS."
            );
        }

        if (configuration.SigningKeys.Count == 0)
        {
            throw OidcException.ProviderFailed(
                "The provider publishes no signing key. Select an RSA or ECDSA signing key at the provider."
            );
        }

        return configuration;
    }

    public async Task<OpenIdConnectMessage> RedeemCodeAsync(
        OpenIdConnectConfiguration configuration,
        OidcCodeGrant grant,
        CancellationToken cancellationToken
    )
    {
        var method = SelectMethod(configuration, grant);
        var response = await RequestTokensAsync(configuration, grant, method, cancellationToken);
        if (response.RejectsClient)
        {
            throw ClientRejected(method, response.Summarize(), CheckClientAdvice);
        }

        if (response.IsRefusal)
        {
            var error = OidcException.SanitizeErrorCode(response.Error);
            throw OidcException.Refused("OIDC_REFUSED", $"The provider rejected the sign-in ({error}). Try again.");
        }

        if (response.Status is not HttpStatusCode.OK)
        {
            throw OidcException.ProviderFailed($"The provider's token endpoint returned {response.Summarize()}.");
        }

        var body = response.Body;
        if (
            OidcClaims.GetString(body, "id_token") is not { Length: > 0 } idToken
            || OidcClaims.GetString(body, "access_token") is not { Length: > 0 } accessToken
            || !accessToken.All(c => c is > ' ' and <= '~')
        )
        {
            throw OidcException.ProviderFailed("The provider's response lacks a valid ID token or access token.");
        }

        return new() { IdToken = idToken, AccessToken = accessToken };
    }

    public async Task<JsonElement> GetUserInfoAsync(
        OpenIdConnectConfiguration configuration,
        string accessToken,
        CancellationToken cancellationToken
    )
    {
        using var request = CreateRequest(HttpMethod.Get, configuration.UserInfoEndpoint, "UserInfo endpoint");
        request.Headers.Authorization = new("Bearer", accessToken);
        return ParseObject(await GetTextAsync(request, cancellationToken), "UserInfo endpoint");
    }

    private static bool IsPrintableUrl(string? text) =>
        text is { Length: <= OidcSettings.MaxTextLength }
        && Uri.IsWellFormedUriString(text, UriKind.Absolute)
        && !text.Any(char.IsControl);

    private static HttpRequestMessage CreateRequest(HttpMethod method, string? address, string description)
    {
        if (!OidcSettings.IsSecureUrl(address))
        {
            throw OidcException.ProviderFailed($"The provider's {description} is missing or does not use HTTPS.");
        }

        return new(method, address) { Headers = { Accept = { new("application/json") } } };
    }

    private static JsonElement ParseObject(string text, string description) =>
        TryParseObject(text)
        ?? throw OidcException.ProviderFailed($"The provider's {description} did not return a JSON object.");

    private static JsonElement? TryParseObject(string text)
    {
        try
        {
            return JsonElement.Parse(text) is { ValueKind: JsonValueKind.Object } value ? value : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns the method of client authentication, or null for a public client.</summary>
    private static string? SelectMethod(OpenIdConnectConfiguration configuration, OidcCodeGrant grant)
    {
        if (grant.ClientSecret is null)
        {
            return null;
        }

        var listed = configuration.TokenEndpointAuthMethodsSupported;
        var listsOnlyPost = listed.Contains(OidcSettings.SecretPost) && !listed.Contains(OidcSettings.SecretBasic);
        return grant.Settings.ClientAuthentication
            ?? (listsOnlyPost ? OidcSettings.SecretPost : OidcSettings.SecretBasic);
    }

    private static OidcException ClientRejected(string? method, string error, string advice) =>
        OidcException.ProviderFailed(
            $"The provider rejected the client {(method is null ? "without a secret" : $"with {method}")} ({error}). {advice}"
        );

    /// <summary>
    /// Checks the client credentials with a random code. Most providers authenticate the client first. Returns a warning
    /// if the response does not show whether they are correct.
    /// </summary>
    private async Task<string?> CheckClientAsync(
        OpenIdConnectConfiguration configuration,
        OidcCodeGrant grant,
        CancellationToken cancellationToken
    )
    {
        var method = SelectMethod(configuration, grant);
        var response = await RequestTokensAsync(configuration, grant, method, cancellationToken);
        if (response.RejectsCode)
        {
            return null;
        }

        if (response.RejectsClient)
        {
            var other = method is OidcSettings.SecretBasic ? OidcSettings.SecretPost : OidcSettings.SecretBasic;
            var acceptsOther =
                method is not null
                && (await RequestTokensAsync(configuration, grant, other, cancellationToken)).RejectsCode;
            var advice = acceptsOther
                ? $"It accepts {other}. Select that under Client authentication."
                : CheckClientAdvice;
            throw ClientRejected(method, response.Quote(grant), advice);
        }

        return response.IsRefusal || response.Status is HttpStatusCode.OK
            ? $"The client secret could not be checked ({response.Quote(grant)}). Save the settings and use Test sign-in."
            : throw OidcException.ProviderFailed($"The provider's token endpoint returned {response.Quote(grant)}.");
    }

    private async Task<OidcTokenResponse> RequestTokensAsync(
        OpenIdConnectConfiguration configuration,
        OidcCodeGrant grant,
        string? method,
        CancellationToken cancellationToken
    )
    {
        using var request = CreateRequest(HttpMethod.Post, configuration.TokenEndpoint, "token endpoint");
        Dictionary<string, string?> form = new()
        {
            ["grant_type"] = "authorization_code",
            ["code"] = grant.Code,
            ["code_verifier"] = grant.CodeVerifier,
            ["redirect_uri"] = grant.RedirectUri,
        };
        // Some providers ignore the header if the body names the client.
        if (method is OidcSettings.SecretBasic)
        {
            request.Headers.Authorization = new("Basic", grant.GetBasicCredentials());
        }
        else
        {
            form["client_id"] = grant.Settings.ClientId;
        }

        if (method is OidcSettings.SecretPost)
        {
            form["client_secret"] = grant.ClientSecret;
        }

        request.Content = new FormUrlEncodedContent(form);
        var (status, text) = await SendAsync(request, cancellationToken);
        var body =
            status is HttpStatusCode.OK
                ? ParseObject(text, "token endpoint")
                : TryParseObject(text) ?? JsonElement.Parse("{}");
        return new(status, body);
    }

    private async Task<string> GetTextAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var (status, text) = await SendAsync(request, cancellationToken);
        return status is HttpStatusCode.OK
            ? text
            : throw OidcException.ProviderFailed(
                $"{request.RequestUri!.GetLeftPart(UriPartial.Path)} returned HTTP {(int)status}."
            );
    }

    private async Task<(HttpStatusCode Status, string Text)> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        using var http = clients.CreateClient(HttpClientName);
        string reason;
        try
        {
            using var response = await http.SendAsync(request, cancellationToken);
            var bytes = await response.Content.ReadAsByteArrayAsync(cancellationToken);
            return (response.StatusCode, Encoding.UTF8.GetString(bytes));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            reason = $"it did not respond within {Durations.FormatSeconds(RequestTimeout)}";
        }
        catch (HttpRequestException e)
        {
            reason = e.HttpRequestError switch
            {
                HttpRequestError.NameResolutionError => "the host name cannot be resolved",
                HttpRequestError.SecureConnectionError =>
                    "the TLS handshake failed. Check that this server trusts the provider's certificate",
                HttpRequestError.ConfigurationLimitExceeded => "its response is larger than 1 MiB",
                _ => "the connection failed",
            };
        }

        throw OidcException.ProviderFailed(
            $"Cannot reach the provider at {request.RequestUri!.Authority}: {reason}. Local accounts can still sign in."
        );
    }

    private sealed class DocumentRetriever(OidcClient client) : IDocumentRetriever
    {
        public async Task<string> GetDocumentAsync(string address, CancellationToken cancel)
        {
            using var request = CreateRequest(HttpMethod.Get, address, "key set URL");
            return await client.GetTextAsync(request, cancel);
        }
    }
}

/// <summary>The parameters of a token request.</summary>
internal sealed record OidcCodeGrant(
    OidcSettings Settings,
    string? ClientSecret,
    string Code,
    string CodeVerifier,
    string RedirectUri
)
{
    /// <summary>Both parts are URL-encoded first (RFC 6749, section 2.3.1).</summary>
    public string GetBasicCredentials() =>
        Convert.ToBase64String(
            Encoding.UTF8.GetBytes(
                $"{Uri.EscapeDataString(Settings.ClientId)}:{Uri.EscapeDataString(ClientSecret ?? "")}"
            )
        );

    public override string ToString() => nameof(OidcCodeGrant);
}
