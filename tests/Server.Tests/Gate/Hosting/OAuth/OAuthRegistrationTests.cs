using System.Net;
using Jarvis.Gate.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Gate.Hosting;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class OAuthRegistrationTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Invalid_metadata_is_refused()
    {
        await using var server = await TestServer.StartAsync();
        OAuthReply[] replies =
        [
            await OAuthTestClient.SendRegistrationAsync(server, name: new string('a', 101)),
            await OAuthTestClient.SendRegistrationAsync(server, name: "Home\u202EAssistant"),
            await OAuthTestClient.SendRegistrationAsync(server, method: "private_key_jwt"),
            await OAuthReply.ReadAsync(server.SendAsync(HttpMethod.Post, "/api/oauth/register", 42)),
        ];
        Assert.All(replies, reply => Assert.Equal("invalid_client_metadata", reply["error"]));
        var insecure = await OAuthTestClient.SendRegistrationAsync(server, redirectUri: "http://app.example/");
        Assert.Equal((HttpStatusCode.BadRequest, "invalid_redirect_uri"), (insecure.Status, insecure["error"]));
        var oversized = await OAuthTestClient.SendRegistrationAsync(server, name: new string('a', 17_000));
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, oversized.Status);
    }

    [Fact]
    public async Task An_address_can_register_ten_clients_per_hour()
    {
        await using var server = await TestServer.StartAsync();
        var replies = await Task.WhenAll(
            Enumerable.Range(0, 12).Select(_ => OAuthTestClient.SendRegistrationAsync(server))
        );
        Assert.Equal(10, replies.Count(reply => reply.Status == HttpStatusCode.Created));
        Assert.Equal(2, replies.Count(reply => reply.Status == HttpStatusCode.TooManyRequests));

        server.Time.Advance(TimeSpan.FromHours(1));
        Assert.Equal(HttpStatusCode.Created, (await OAuthTestClient.SendRegistrationAsync(server)).Status);
    }

    [Fact]
    public async Task Unused_clients_are_limited_and_never_evict_a_connected_one()
    {
        await using var server = await TestServer.StartAsync();
        var connected = await OAuthTestClient.RegisterAsync(server);
        var tokens = await connected.ConnectAsync((await server.SignInAsync()).Access);
        server.Time.Advance(TimeSpan.FromSeconds(1));
        var store = server.Services.GetRequiredService<OAuthClientStore>();
        for (var i = 0; i < OAuthClientStore.MaxUnusedClients; i++)
        {
            var unused = new OAuthClientRow
            {
                Id = Guid.NewGuid(),
                Name = "Unused",
                RedirectUris = OAuthTestClient.RedirectUri,
                RequirePkce = true,
                Address = $"network {i}",
                CreatedAt = server.Time.GetUtcNow(),
            };
            Assert.True(await store.AddSelfRegisteredAsync(unused, Cancellation));
        }

        Assert.Equal(HttpStatusCode.TooManyRequests, (await OAuthTestClient.SendRegistrationAsync(server)).Status);

        server.Time.Advance(TimeSpan.FromHours(1));
        await OAuthTestClient.RegisterAsync(server);
        Assert.Equal(OAuthClientStore.MaxUnusedClients + 1, (await store.ListAsync(Cancellation)).Count);
        Assert.Equal(HttpStatusCode.OK, (await connected.RefreshAsync(tokens)).Status);
    }

    [Theory]
    [InlineData("/mcp")]
    [InlineData("/mcp?profile=facade")]
    public async Task Home_Assistant_discovers_a_resource_that_equals_its_url(string path)
    {
        await using var server = await TestServer.StartAsync();
        var origin = server.Address.GetLeftPart(UriPartial.Authority);
        using var challenge = await server.SendAsync(HttpMethod.Post, path, new { });
        var metadataUrl = challenge.Headers.WwwAuthenticate.ToString().Split("resource_metadata=")[1].Trim('"');

        var resource = await OAuthReply.ReadAsync(server.SendAsync(HttpMethod.Get, metadataUrl));
        Assert.Equal(origin + path, resource["resource"]);
        Assert.Equal(origin, resource.Body.GetProperty("authorization_servers")[0].GetString());
        var metadata = await OAuthReply.ReadAsync(
            server.SendAsync(HttpMethod.Get, "/.well-known/oauth-authorization-server")
        );
        Assert.Equal((origin, $"{origin}/oauth/authorize"), (metadata["issuer"], metadata["authorization_endpoint"]));
    }

    [Fact]
    public async Task Home_Assistant_connects_with_manual_credentials_and_without_pkce()
    {
        await using var server = await TestServer.StartAsync();
        var admin = (await server.SignInAsync()).Access;
        var request = new
        {
            name = "Home Assistant",
            redirectUris = new[] { OAuthTestClient.RedirectUri },
            requirePkce = false,
        };
        var added = await OAuthReply.ReadAsync(server.SendAsync(HttpMethod.Post, "/api/oauth/clients", request, admin));
        var id = added.Body.GetProperty("client").GetProperty("id").GetString()!;
        var client = new OAuthTestClient(server, id, added["secret"]);
        (string, string?)[] parameters =
        [
            ("code_challenge", null),
            ("code_challenge_method", null),
            ("access_type", "offline"),
            ("prompt", "consent"),
            ("scope", "mcp"),
        ];
        var withoutState = await client.ConsentAsync(admin, OAuthTestClient.Viewer, [.. parameters, ("state", null)]);
        Assert.Equal(HttpStatusCode.BadRequest, withoutState.Status);
        var code = await client.GetCodeAsync(admin, null, parameters);

        (string, string?) noVerifier = ("code_verifier", null);
        Assert.Equal("invalid_grant", (await client.RedeemAsync(code))["error"]);
        Assert.Equal("invalid_grant", (await client.RedeemAsync(code, noVerifier, ("redirect_uri", null)))["error"]);
        Assert.Equal("invalid_client", (await client.RedeemAsync(code, noVerifier, ("client_secret", null)))["error"]);
        var tokens = await client.RefreshAsync(await client.RedeemAsync(code, noVerifier));
        Assert.True(await client.IsAcceptedAsync(tokens));

        using var deleted = await server.SendAsync(HttpMethod.Delete, $"/api/oauth/clients/{id}", bearer: admin);
        Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
        Assert.False(await client.IsAcceptedAsync(tokens));
    }
}
