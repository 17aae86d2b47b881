using System.Net;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Server.Setup;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

[WithWorkers(WorkerGroups.All)]
public sealed class SecretsTests
{
    private const string FirstPassword = "the first password of mira";
    private const string SecondPassword = "the second password of mira";
    private const string OtherPassword = "the password of somebody else";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Data_protection_is_not_registered()
    {
        await using var server = await TestServer.StartAsync();

        Assert.Null(server.Services.GetService<IDataProtectionProvider>());
    }

    [Fact]
    public async Task No_secret_appears_in_logs_events_or_lists_during_an_account_lifecycle()
    {
        await using var server = await TestServer.StartAsync([("Auth:FailuresPerAccount", "100")], password: null);
        var (_, link) = SetupTests.ParseLink(await server.ConsoleOutput.NextAsync());
        var mira = await SignInAtAsync(
            server,
            "/api/setup/admin",
            new
            {
                token = link,
                user = "mira",
                password = FirstPassword,
            }
        );
        using var typo = await server.LoginAsync("my secret pass", "x");
        await AssertSucceedsAsync(
            server,
            HttpMethod.Post,
            "/api/users",
            new
            {
                name = "other",
                role = "viewer",
                password = "at first",
            },
            mira
        );
        await AssertSucceedsAsync(
            server,
            HttpMethod.Patch,
            "/api/users/other",
            new { password = OtherPassword, role = "operator" },
            mira
        );
        var other = await server.SignInAsync("other", OtherPassword);
        var (id, token) = await WallTokenTests.AddAsync(server, mira, new { name = "Kitchen" });
        var wall = await WallTokenTests.SignInAsync(server, token);
        await AssertSucceedsAsync(
            server,
            HttpMethod.Post,
            "/api/auth/password",
            new { current = FirstPassword, next = SecondPassword },
            mira
        );
        using var renewed = await server.SendAsync(HttpMethod.Post, "/api/auth/refresh", cookie: mira.RefreshCookie);
        var refreshed = await SignedInUser.ReadAsync(renewed);
        server.Time.Advance(TimeSpan.FromMinutes(1));
        using var reused = await server.SendAsync(HttpMethod.Post, "/api/auth/refresh", cookie: mira.RefreshCookie);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "REFRESH_REUSED", reused);
        var newSession = await server.SignInAsync("mira", SecondPassword);
        using var badLink = await server.SendAsync(
            HttpMethod.Post,
            "/api/setup/admin",
            new
            {
                token = link,
                user = "eve",
                password = OtherPassword,
            }
        );
        var outputs = new List<string>();
        foreach (
            var path in (string[])
                [
                    "/api/auth/me",
                    "/api/auth/sessions?all=true",
                    "/api/users",
                    "/api/wall",
                    "/api/setup",
                    "/api/events",
                    "/api/health",
                    "/metrics",
                ]
        )
        {
            using var response = await server.SendAsync(HttpMethod.Get, path, newSession.Access);
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            outputs.Add(await response.Content.ReadAsStringAsync(Cancellation));
        }

        await AssertSucceedsAsync(server, HttpMethod.Delete, $"/api/wall/{id}", new { }, newSession);
        await AssertSucceedsAsync(server, HttpMethod.Delete, "/api/users/other", new { }, newSession);
        await AssertSucceedsAsync(server, HttpMethod.Post, "/api/auth/logout", new { }, newSession);
        await server
            .Services.GetRequiredService<EventLog>()
            .AppendAsync(
                new()
                {
                    Type = "test.marker",
                    Severity = Severity.Info,
                    Source = Source.System,
                    Summary = "marker",
                },
                Cancellation
            );
        var events = await server
            .Services.GetRequiredService<EventLog>()
            .ReadAsync(new EventQuery { Limit = 500 }, Cancellation);
        outputs.AddRange(events.Items.Select(e => $"{e.Event.Type} {e.Event.Actor} {e.Event.Summary} {e.Event.Data}"));
        outputs.AddRange(server.Log.All);

        Assert.Contains(outputs, t => t.Contains("wall.added", StringComparison.Ordinal));
        List<string> secrets =
        [
            link,
            FirstPassword,
            SecondPassword,
            OtherPassword,
            "at first",
            "my secret pass",
            token,
        ];
        foreach (var session in (SignedInUser[])[mira, refreshed, other, wall, newSession])
        {
            secrets.AddRange([session.Access, session.Refresh, session.Hub]);
        }

        Assert.All(secrets, secret =>
            Assert.DoesNotContain(outputs, text => text.Contains(secret, StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task All_cookies_are_secure_under_https()
    {
        await using var server = await TestServer.StartAsync(configure: b =>
            b.Services.AddSingleton<IStartupFilter, HttpsStartupFilter>()
        );
        var session = await server.SignInAsync();
        Assert.Equal(3, session.SetCookies.Count);
        Assert.All(session.SetCookies, c =>
            Assert.EndsWith("; secure; samesite=strict; httponly", c, StringComparison.Ordinal)
        );
        using var logout = await server.SendAsync(HttpMethod.Post, "/api/auth/logout", session.Access);
        Assert.All(logout.Headers.GetValues("Set-Cookie"), c =>
            Assert.Contains("; secure; samesite=strict; httponly", c, StringComparison.Ordinal)
        );
    }

    private static async Task<SignedInUser> SignInAtAsync(TestServer server, string path, object body)
    {
        using var response = await server.SendAsync(HttpMethod.Post, path, body);
        return await SignedInUser.ReadAsync(response);
    }

    private static async Task AssertSucceedsAsync(
        TestServer server,
        HttpMethod method,
        string path,
        object body,
        SignedInUser session
    )
    {
        using var response = await server.SendAsync(method, path, body, session.Access);
        Assert.True(response.IsSuccessStatusCode, $"{method} {path}: {response.StatusCode}");
    }

    private sealed class HttpsStartupFilter : IStartupFilter
    {
        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
            app =>
            {
                app.Use(
                    (context, nextMiddleware) =>
                    {
                        context.Request.Scheme = "https";
                        return nextMiddleware(context);
                    }
                );
                next(app);
            };
    }
}
