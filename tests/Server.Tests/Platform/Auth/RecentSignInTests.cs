using System.Net;
using System.Net.Http.Json;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Compatibility.Data;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

[WithWorkers(WorkerGroups.Watchers | WorkerGroups.Other)]
public sealed class RecentSignInTests
{
    private const string PolicyPath = "/api/auth/sign-in-policy";
    private static readonly string[] RedirectUris = ["https://app.example.com/callback"];

    private static readonly (HttpMethod Method, string Path, object Body)[] Changes =
    [
        (
            HttpMethod.Post,
            "/api/users",
            new
            {
                name = "eve",
                role = "admin",
                password = "some password",
            }
        ),
        (HttpMethod.Patch, "/api/users/eve", new { password = "another password" }),
        (HttpMethod.Delete, "/api/users/eve", new { }),
        (
            HttpMethod.Post,
            "/api/keys",
            new
            {
                name = "robot",
                role = "viewer",
                ceiling = "green",
            }
        ),
        (HttpMethod.Post, "/api/wall", new { name = "Hall" }),
        (
            HttpMethod.Post,
            "/api/watchers",
            new
            {
                name = "pi",
                address = "https://jarvis.test",
                tokens = new { },
            }
        ),
        (HttpMethod.Put, "/api/oidc", new { settings = OidcRig.CreateSettings("http://127.0.0.1:1") }),
        (HttpMethod.Delete, "/api/oidc", new { }),
        (HttpMethod.Post, "/api/oauth/clients", new { name = "App", redirectUris = RedirectUris }),
        (HttpMethod.Put, PolicyPath, new { requireRecentSignIn = true }),
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Changes_to_access_need_a_recent_sign_in_or_the_token_of_a_sign_in()
    {
        await using var server = await TestServer.StartAsync();
        var script = await server.SignInAsync();
        server.Time.Advance(TimeSpan.FromMinutes(14));
        using var refresh = await server.SendAsync(HttpMethod.Post, "/api/auth/refresh", cookie: script.RefreshCookie);
        var browser = (await SignedInUser.ReadAsync(refresh)).Access;

        var consent = (HttpMethod.Post, "/api/oauth/consent", new { role = "viewer", ceiling = "green" });
        foreach (var (method, path, body) in Changes.Append(consent))
        {
            using var refused = await server.SendAsync(method, path, body, browser);
            await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PASSWORD_NEEDED", refused);
        }

        foreach (var (method, path, body) in Changes)
        {
            await AssertSucceedsAsync(server.SendAsync(method, path, body, script.Access));
        }

        await AssertSucceedsAsync(server.SendAsync(HttpMethod.Get, "/api/users", browser));
        await AssertSucceedsAsync(
            server.SendAsync(HttpMethod.Post, "/api/auth/confirm", new { password = TestServer.Password }, browser)
        );
        await AssertSucceedsAsync(
            server.SendAsync(HttpMethod.Put, PolicyPath, new { requireRecentSignIn = false }, browser)
        );

        server.Time.Advance(TimeSpan.FromMinutes(11));
        await AssertSucceedsAsync(server.SendAsync(HttpMethod.Post, "/api/wall", new { name = "Desk" }, browser));
        await AssertSucceedsAsync(
            server.SendAsync(HttpMethod.Put, PolicyPath, new { requireRecentSignIn = true }, browser)
        );
        using var expired = await server.SendAsync(
            HttpMethod.Put,
            PolicyPath,
            new { requireRecentSignIn = false },
            browser
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PASSWORD_NEEDED", expired);
        using var read = await server.SendAsync(HttpMethod.Get, PolicyPath, browser);
        Assert.True((await read.Content.ReadFromJsonAsync<SignInPolicy>(Cancellation))!.RequireRecentSignIn);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Rule_is_on_for_a_new_installation_and_after_an_upgrade(bool isUpgrade)
    {
        using var folder = new TestFolder();
        if (isUpgrade)
        {
            ReleasedData.Baseline.ExtractDataFolder(folder.File("data"));
        }

        await using var server = await TestServer.StartAsync(data: folder.File("data"), password: null);
        var accounts = server.Services.GetRequiredService<AccountStore>();

        var policy = await server.Services.GetRequiredService<Documents<StoredSignInPolicy>>().GetAsync(Cancellation);
        Assert.True(policy.RequireRecentSignIn);
        var ids = (await accounts.ListAccountsAsync(Cancellation)).Select(account => account.Id).ToList();
        Assert.Equal(isUpgrade, ids.Count > 1);
        Assert.Distinct(ids);
    }

    private static async Task AssertSucceedsAsync(Task<HttpResponseMessage> request)
    {
        using var response = await request;
        Assert.True(
            response.IsSuccessStatusCode,
            $"{response.RequestMessage?.RequestUri}: {await response.Content.ReadAsStringAsync(Cancellation)}"
        );
    }
}
