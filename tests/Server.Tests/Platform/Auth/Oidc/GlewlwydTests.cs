using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Platform.Auth;

namespace Jarvis.Server.Tests.Platform.Auth;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class GlewlwydTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("client_secret_basic", "a-plain-secret", "client_secret_post")]
    [InlineData("client_secret_post", "a+secret/with=symbols", "client_secret_basic")]
    public async Task Connection_test_and_sign_in_work(string method, string secret, string otherMethod)
    {
        using var folder = new TestFolder();
        await using var provider = await GlewlwydServer.StartAsync(folder);
        await using var server = await TestServer.StartAsync(now: TimeProvider.System.GetUtcNow());
        await provider.AddClientAsync("jarvis", secret, method, new(server.Address, "/sso.html"));
        var admin = (await server.SignInAsync()).Access;
        var settings = OidcRig.CreateSettings(provider.Issuer) with
        {
            Scopes = "openid",
            ClientAuthentication = method,
        };

        var connection = await TestAsync(settings, secret, HttpStatusCode.OK);
        Assert.Empty(connection.GetProperty("warnings").EnumerateArray());
        var wrongSecret = await TestAsync(settings, "wrong", HttpStatusCode.BadGateway);
        Assert.StartsWith(
            $"The provider rejected the client with {method} (HTTP 403, unauthorized_client). Check the client ID",
            wrongSecret.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
        var wrongMethod = await TestAsync(
            settings with
            {
                ClientAuthentication = otherMethod,
            },
            secret,
            HttpStatusCode.BadGateway
        );
        Assert.Contains(
            $"It accepts {method}.",
            wrongMethod.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );

        await OidcRig.ReadAsync(
            server.SendAsync(HttpMethod.Put, "/api/oidc", new { settings, clientSecret = secret }, admin),
            HttpStatusCode.OK
        );
        using var start = await server.SendAsync(HttpMethod.Post, "/api/auth/oidc/start");
        var authorization = await start.Content.ReadFromJsonAsync<OidcAuthorization>(Cancellation);
        using var callback = new HttpRequestMessage(HttpMethod.Post, "/api/auth/oidc/callback");
        callback.Content = JsonContent.Create(await provider.AuthorizeAsync(new(authorization!.Url)));
        callback.Headers.Add("Cookie", start.Headers.GetValues("Set-Cookie").Single().Split(';')[0]);
        OidcRig.CatchUpWithRealTime(server);
        var session = await OidcRig.ReadAsync(server.Http.SendAsync(callback, Cancellation), HttpStatusCode.OK);
        Assert.Equal(
            ("alice", "operator"),
            (session.GetProperty("user").GetString(), session.GetProperty("role").GetString())
        );

        Task<JsonElement> TestAsync(OidcSettings tested, string clientSecret, HttpStatusCode expected) =>
            OidcRig.ReadAsync(
                server.SendAsync(HttpMethod.Post, "/api/oidc/test", new { settings = tested, clientSecret }, admin),
                expected
            );
    }
}
