using System.Net;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>What is sent to the token endpoint, and how the responses of different providers are read.</summary>
public sealed class OidcClientTests
{
    private static readonly OidcSettings Settings = OidcRig.CreateSettings("http://127.0.0.1:1");

    [Theory]
    [InlineData(null, "secret", "client_secret_basic client_secret_post", "header")]
    [InlineData(null, "secret", "client_secret_post", "client_id client_secret")]
    [InlineData("client_secret_post", "secret", "client_secret_basic client_secret_post", "client_id client_secret")]
    [InlineData("client_secret_basic", "secret", "client_secret_post", "header")]
    [InlineData("client_secret_basic", null, "client_secret_basic", "client_id")]
    public async Task Client_is_identified_in_one_place(string? method, string? secret, string listed, string expected)
    {
        using var endpoint = new TokenEndpoint();
        var configuration = new OpenIdConnectConfiguration { TokenEndpoint = $"{Settings.Issuer}/token" };
        foreach (var supported in listed.Split(' '))
        {
            configuration.TokenEndpointAuthMethodsSupported.Add(supported);
        }

        var grant = new OidcCodeGrant(
            Settings with
            {
                ClientAuthentication = method,
            },
            secret,
            "code",
            "verifier",
            "uri"
        );
        await new OidcClient(endpoint).RedeemCodeAsync(configuration, grant, TestContext.Current.CancellationToken);

        Assert.Equal(expected, string.Join(' ', endpoint.Credentials));
    }

    [Theory]
    [InlineData(400, "invalid_grant", true, false)]
    [InlineData(403, "invalid_code", true, false)]
    [InlineData(400, "Invalid authorization code", true, false)]
    [InlineData(401, "invalid_client", false, true)]
    [InlineData(403, "unauthorized_client", false, true)]
    [InlineData(400, "Invalid client secret", false, true)]
    [InlineData(401, null, false, true)]
    [InlineData(403, null, false, false)]
    [InlineData(400, "invalid_request", false, false)]
    [InlineData(500, "invalid_grant", false, false)]
    public void Error_shows_what_the_provider_rejected(int status, string? error, bool rejectsCode, bool rejectsClient)
    {
        var response = new OidcTokenResponse((HttpStatusCode)status, JsonSerializer.SerializeToElement(new { error }));
        Assert.Equal((rejectsCode, rejectsClient), (response.RejectsCode, response.RejectsClient));
    }

    [Fact]
    public void Quoted_error_has_the_description_and_not_the_secret()
    {
        var body = JsonElement.Parse(
            """{"error":"invalid_client","error_description":"Neither a+b nor a%2Bb match."}"""
        );
        Assert.Equal(
            "HTTP 401, invalid_client: Neither [redacted] nor [redacted] match",
            new OidcTokenResponse(HttpStatusCode.Unauthorized, body).Quote(new(Settings, "a+b", "", "", ""))
        );
    }

    [Theory]
    [InlineData("realm_access.roles", "realm")]
    [InlineData("resource_access.jarvis.lan.roles", "client")]
    [InlineData("https://example.com/groups", "url")]
    [InlineData("a.b", "top level")]
    [InlineData("realm_access.missing", null)]
    [InlineData("sub.roles", null)]
    public void Groups_claim_can_be_nested(string path, string? group)
    {
        var claims = JsonElement.Parse(
            """
            {
              "sub": "1", "realm_access": { "roles": ["realm"] }, "resource_access": { "jarvis.lan": { "roles": ["client"] } },
              "https://example.com/groups": ["url"], "a": { "b": ["nested"] }, "a.b": ["top level"]
            }
            """
        );
        Assert.Equal(group, OidcClaims.GetGroups(claims, path)?.Single());
        Assert.Equal(group is not null, OidcClaims.GetListPaths(claims).Contains(path, StringComparer.Ordinal));
    }

    [Fact]
    public void Unknown_client_authentication_is_refused() =>
        Assert.Contains(
            "client_secret_post",
            (Settings with { ClientAuthentication = "post" }).GetError(),
            StringComparison.Ordinal
        );

    private sealed class TokenEndpoint : HttpMessageHandler, IHttpClientFactory
    {
        public List<string> Credentials { get; } = [];

        public HttpClient CreateClient(string name) => new(this, disposeHandler: false);

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            if (request.Headers.Authorization is not null)
            {
                Credentials.Add("header");
            }

            var form = QueryHelpers.ParseQuery(await request.Content!.ReadAsStringAsync(cancellationToken));
            Credentials.AddRange(form.Keys.Where(key => key.StartsWith("client_", StringComparison.Ordinal)));
            return new() { Content = new StringContent("""{"id_token":"a","access_token":"b"}""") };
        }
    }
}
