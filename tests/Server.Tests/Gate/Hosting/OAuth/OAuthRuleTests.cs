using Jarvis.Gate.Hosting;
using Microsoft.AspNetCore.WebUtilities;

namespace Jarvis.Server.Tests.Gate.Hosting;

public sealed class OAuthRuleTests
{
    [Theory]
    [InlineData("https://my.home-assistant.io/redirect/oauth", true)]
    [InlineData("https://ha.lan:8123/auth/external/callback?a=b", true)]
    [InlineData("http://localhost:3000/callback", true)]
    [InlineData("http://[::1]/", true)]
    [InlineData("http://app.example/callback", false)]
    [InlineData("http://localhost.app.example/", false)]
    [InlineData("http://127.0.0.1@app.example/", false)]
    [InlineData("https://trusted.example@app.example/", false)]
    [InlineData("https://app.example\\.trusted.example/", false)]
    [InlineData("https://app.example/#fragment", false)]
    [InlineData("https://app.example/a b", false)]
    [InlineData("https://app.example/\n", false)]
    [InlineData("https://app.example:99999/", false)]
    [InlineData("https://*.example/", false)]
    [InlineData("https://\u0430pp.example/", false)]
    [InlineData("javascript:alert(1)", false)]
    [InlineData("/callback", false)]
    [InlineData(null, false)]
    public void Redirect_uri_needs_https_or_loopback(string? text, bool allowed) =>
        Assert.Equal(allowed, RedirectUriRules.Validate([text]) is null);

    [Fact]
    public void Redirect_uris_are_limited_in_number_and_length()
    {
        Assert.NotNull(RedirectUriRules.Validate([]));
        Assert.Null(RedirectUriRules.Validate([.. Enumerable.Repeat("https://app.example/", 10)]));
        Assert.NotNull(RedirectUriRules.Validate([.. Enumerable.Repeat("https://app.example/", 11)]));
        Assert.NotNull(RedirectUriRules.Validate(["https://app.example/".PadRight(501, 'a')]));
    }

    [Theory]
    [InlineData("https://app.example/cb", true)]
    [InlineData("https://app.example/cb/", false)]
    [InlineData("https://app.example/CB", false)]
    [InlineData("https://APP.example/cb", false)]
    [InlineData("https://app.example:443/cb", false)]
    [InlineData("https://app.example/cb?next=1", false)]
    [InlineData("https://app.example/x/../cb", false)]
    [InlineData("http://127.0.0.1:2000/cb", true)]
    [InlineData("http://127.0.0.1:2000/other", false)]
    [InlineData("http://localhost:1000/cb", true)]
    [InlineData("http://localhost:2000/cb", false)]
    public void Redirect_uri_must_match_exactly_except_for_a_loopback_port(string text, bool matches) =>
        Assert.Equal(
            matches,
            RedirectUriRules.IsRegistered(
                text,
                ["https://app.example/cb", "http://127.0.0.1:1000/cb", "http://localhost:1000/cb"]
            )
        );

    [Theory]
    [InlineData(OAuthTestClient.Challenge, OAuthTestClient.Verifier, true)]
    [InlineData(OAuthTestClient.Challenge, OAuthTestClient.Challenge, false)]
    [InlineData(OAuthTestClient.Challenge, null, false)]
    [InlineData(null, OAuthTestClient.Verifier, false)]
    [InlineData(null, null, true)]
    // The correct challenge of a verifier that is too short.
    [InlineData("ungWv48Bz-pBQUDeXa4iI7ADYaOWF3qctBD_YfIAFa0", "abc", false)]
    public void Pkce_accepts_only_the_S256_verifier(string? challenge, string? verifier, bool accepted) =>
        Assert.Equal(accepted, OAuthSecrets.VerifyPkce(challenge, verifier));

    [Theory]
    [InlineData("", null)]
    [InlineData("resource=https://JARVIS.lan:443/mcp", null)]
    [InlineData("resource=https://jarvis.lan/mcp?profile=facade", null)]
    [InlineData("resource=https://other.lan/mcp", "invalid_target")]
    [InlineData("resource=http://jarvis.lan/mcp", "invalid_target")]
    [InlineData("resource=https://jarvis.lan/api", "invalid_target")]
    [InlineData("state=a&state=b", "invalid_request")]
    public void Request_must_be_unambiguous_and_for_this_server(string query, string? error) =>
        Assert.Equal(error, new OAuthParameters(QueryHelpers.ParseQuery(query), "https://jarvis.lan").Validate()?.Code);
}
