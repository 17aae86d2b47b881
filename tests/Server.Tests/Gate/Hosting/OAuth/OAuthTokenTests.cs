using System.Net;
using System.Text;

namespace Jarvis.Server.Tests.Gate.Hosting;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.All)]
public sealed class OAuthTokenTests : IAsyncLifetime
{
    private string _admin = "";

    private TestServer Server
    {
        get => field ?? throw new InvalidOperationException("There is no server yet.");
        set;
    }

    private OAuthTestClient Client
    {
        get => field ?? throw new InvalidOperationException("There is no client yet.");
        set;
    }

    public async ValueTask InitializeAsync()
    {
        Server = await TestServer.StartAsync();
        Client = await OAuthTestClient.RegisterAsync(Server);
        _admin = (await Server.SignInAsync()).Access;
    }

    public ValueTask DisposeAsync() => Server.DisposeAsync();

    [Fact]
    public async Task Invalid_authorization_request_gets_no_code_and_no_redirect()
    {
        (string, string?)[] changes =
        [
            ("code_challenge", null),
            ("code_challenge", "short"),
            ("code_challenge_method", "plain"),
            ("code_challenge_method", null),
            ("redirect_uri", OAuthTestClient.RedirectUri + "/"),
            ("redirect_uri", null),
            ("response_type", "token"),
            ("client_id", Guid.Empty.ToString()),
            ("resource", "https://other.example/mcp"),
            ("state", new string('a', 2001)),
        ];
        foreach (var change in changes)
        {
            var shown = await OAuthReply.ReadAsync(
                Server.SendAsync(HttpMethod.Get, Client.GetConsentPath(change), bearer: _admin)
            );
            var approved = await Client.ConsentAsync(_admin, OAuthTestClient.Viewer, change);
            Assert.All([shown, approved], reply =>
                Assert.Equal((HttpStatusCode.BadRequest, "OAUTH_REQUEST_INVALID"), (reply.Status, reply["code"]))
            );
        }
    }

    [Fact]
    public async Task Code_is_bound_to_its_verifier_redirect_uri_and_client()
    {
        var other = await OAuthTestClient.RegisterAsync(Server);
        var code = await Client.GetCodeAsync(_admin);

        AssertInvalidGrant(await Client.RedeemAsync(code, ("code_verifier", null)));
        AssertInvalidGrant(await Client.RedeemAsync(code, ("code_verifier", new string('a', 43))));
        AssertInvalidGrant(await Client.RedeemAsync(code, ("redirect_uri", "https://app.example/other")));
        AssertInvalidGrant(await other.RedeemAsync(code));
        Assert.True(await Client.IsAcceptedAsync(await Client.RedeemAsync(code)));
    }

    [Fact]
    public async Task Code_expires_after_five_minutes()
    {
        var code = await Client.GetCodeAsync(_admin);
        Server.Time.Advance(TimeSpan.FromMinutes(5));
        AssertInvalidGrant(await Client.RedeemAsync(code));
    }

    [Fact]
    public async Task Reused_code_revokes_the_grant_only_with_its_verifier()
    {
        var code = await Client.GetCodeAsync(_admin);
        var tokens = await Client.RedeemAsync(code);

        AssertInvalidGrant(await Client.RedeemAsync(code, ("code_verifier", new string('a', 43))));
        Assert.True(await Client.IsAcceptedAsync(tokens));

        AssertInvalidGrant(await Client.RedeemAsync(code));
        Assert.False(await Client.IsAcceptedAsync(tokens));
        AssertInvalidGrant(await Client.RefreshAsync(tokens));
    }

    [Fact]
    public async Task Concurrent_requests_redeem_a_code_once()
    {
        var code = await Client.GetCodeAsync(_admin);
        var replies = await Task.WhenAll(Enumerable.Range(0, 16).Select(_ => Client.RedeemAsync(code)));
        Assert.Single(replies, reply => reply.Status == HttpStatusCode.OK);
    }

    [Fact]
    public async Task Refresh_rotates_both_tokens_and_any_old_refresh_token_revokes_the_grant()
    {
        var first = await Client.ConnectAsync(_admin);
        AssertInvalidGrant(await (await OAuthTestClient.RegisterAsync(Server)).RefreshAsync(first));

        var second = await Client.RefreshAsync(first);
        var third = await Client.RefreshAsync(second);
        Assert.False(await Client.IsAcceptedAsync(second));
        Assert.True(await Client.IsAcceptedAsync(third));

        AssertInvalidGrant(await Client.RefreshAsync(first));
        Assert.False(await Client.IsAcceptedAsync(third));
        AssertInvalidGrant(await Client.RefreshAsync(third));
    }

    [Fact]
    public async Task Access_token_lasts_an_hour_and_refresh_cannot_outlast_the_grant()
    {
        var consent = new
        {
            role = "viewer",
            ceiling = "green",
            days = 1,
        };
        var tokens = await Client.ConnectAsync(_admin, consent);
        Server.Time.Advance(TimeSpan.FromHours(1));
        Assert.False(await Client.IsAcceptedAsync(tokens));

        Server.Time.Advance(TimeSpan.FromHours(22.5));
        tokens = await Client.RefreshAsync(tokens);
        Assert.Equal("1800", tokens["expires_in"]);
        Assert.True(await Client.IsAcceptedAsync(tokens));

        Server.Time.Advance(TimeSpan.FromHours(0.5));
        Assert.False(await Client.IsAcceptedAsync(tokens));
        AssertInvalidGrant(await Client.RefreshAsync(tokens));
    }

    [Theory]
    [InlineData("access_token")]
    [InlineData("refresh_token")]
    public async Task Client_can_revoke_only_its_own_token(string kind)
    {
        var tokens = await Client.ConnectAsync(_admin);
        var other = await OAuthTestClient.RegisterAsync(Server);

        Assert.Equal(
            HttpStatusCode.OK,
            (await other.PostFormAsync("/api/oauth/revoke", ("token", tokens[kind]))).Status
        );
        Assert.True(await Client.IsAcceptedAsync(tokens));

        await Client.PostFormAsync("/api/oauth/revoke", ("token", tokens[kind]));
        Assert.False(await Client.IsAcceptedAsync(tokens));
        AssertInvalidGrant(await Client.RefreshAsync(tokens));
    }

    [Fact]
    public async Task Access_token_works_only_for_mcp_and_no_secret_is_logged()
    {
        var code = await Client.GetCodeAsync(_admin, OAuthTestClient.Operator);
        var tokens = await Client.RedeemAsync(code);
        foreach (var path in (string[])["/api/tools", "/api/oauth/grants", "/api/clusters", Client.GetConsentPath()])
        {
            using var response = await Server.SendAsync(HttpMethod.Get, path, bearer: tokens["access_token"]);
            Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
        }

        using var withRefreshToken = await Server.SendAsync(HttpMethod.Post, "/mcp", new { }, tokens["refresh_token"]);
        Assert.Equal(HttpStatusCode.Unauthorized, withRefreshToken.StatusCode);
        Assert.True(await Client.IsAcceptedAsync(tokens));
        Assert.All([code, tokens["access_token"]!, tokens["refresh_token"]!], secret =>
            Assert.DoesNotContain(Server.Log.All, line => line.Contains(secret, StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task Confidential_client_needs_its_secret_in_the_form_or_a_basic_header()
    {
        var client = await OAuthTestClient.RegisterAsync(Server, "client_secret_basic");
        var tokens = await client.ConnectAsync(_admin);
        foreach (var secret in (string?[])[null, "wrong"])
        {
            var refused = await (client with { Secret = secret }).RefreshAsync(tokens);
            Assert.Equal((HttpStatusCode.Unauthorized, "invalid_client"), (refused.Status, refused["error"]));
        }

        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/oauth/token")
        {
            Content = new FormUrlEncodedContent([
                new("grant_type", "refresh_token"),
                new("refresh_token", tokens["refresh_token"]!),
            ]),
        };
        var credentials = Convert.ToBase64String(Encoding.UTF8.GetBytes($"{client.Id}:{client.Secret}"));
        request.Headers.Authorization = new("Basic", credentials);
        using var response = await Server.Http.SendAsync(request, TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.True(response.Headers.CacheControl?.NoStore);
    }

    private static void AssertInvalidGrant(OAuthReply reply) =>
        Assert.Equal((HttpStatusCode.BadRequest, "invalid_grant"), (reply.Status, reply["error"]));
}
