using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Gate.Hosting;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>The administrator ada with an API key, a connected app and a wall link.</summary>
internal sealed record AdaAccess(OAuthTestClient App, SignedInUser Session, string Key, string WallToken)
{
    public required OAuthReply Tokens { get; set; }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<AdaAccess> CreateAsync(TestServer server)
    {
        await server.AddAccountAsync("ada", AccountRole.Admin, TestServer.Password);
        var session = await server.SignInAsync("ada");
        using var created = await server.SendAsync(
            HttpMethod.Post,
            "/api/keys",
            new
            {
                name = "ci",
                role = "operator",
                ceiling = "yellow",
            },
            session.Access
        );
        var key = (await created.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("secret");
        var (_, wallToken) = await WallTokenTests.AddAsync(server, session, new { name = "Kitchen" });
        var app = await OAuthTestClient.RegisterAsync(server);
        return new(app, session, key.GetString()!, wallToken)
        {
            Tokens = await app.ConnectAsync(session.Access, OAuthTestClient.Operator),
        };
    }

    /// <summary>Returns which of the three work.</summary>
    public async Task<(bool Key, bool App, bool Wall)> TryAsync()
    {
        using var byKey = await App.Server.SendAsync(HttpMethod.Get, "/api/tools", Key);
        using var byLink = await App.Server.SendAsync(HttpMethod.Post, "/api/auth/wall", new { token = WallToken });
        var refreshed = await App.RefreshAsync(Tokens);
        Tokens = refreshed.Status is HttpStatusCode.OK ? refreshed : Tokens;
        return (byKey.IsSuccessStatusCode, await App.IsAcceptedAsync(Tokens), byLink.IsSuccessStatusCode);
    }
}
