using System.Net;
using Jarvis.Platform.Auth;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

[WithWorkers(WorkerGroups.All)]
public sealed class AccessTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/api/auth/me")]
    [InlineData("/api/health")]
    [InlineData("/api/events")]
    [InlineData("/api/does-not-exist")]
    [InlineData("/api")]
    [InlineData("/hubs/cluster")]
    [InlineData("/hubs/does-not-exist")]
    public async Task Everything_under_api_and_hubs_requires_sign_in(string path)
    {
        var server = await shared.GetServerAsync();
        using var response = await server.SendAsync(HttpMethod.Get, path);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "NOT_SIGNED_IN", response);
        Assert.Equal("Bearer", response.Headers.WwwAuthenticate.Single().Scheme);
    }

    [Fact]
    public async Task Anonymous_endpoints_match_the_expected_list()
    {
        var server = await shared.GetServerAsync();
        var anonymous = server
            .Services.GetRequiredService<Microsoft.AspNetCore.Routing.EndpointDataSource>()
            .Endpoints.OfType<Microsoft.AspNetCore.Routing.RouteEndpoint>()
            .Where(e => e.Metadata.GetMetadata<Microsoft.AspNetCore.Authorization.IAllowAnonymous>() is not null)
            .Select(e => "/" + e.RoutePattern.RawText!.Trim('/'))
            .Where(p => !p.StartsWith("/docs", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
        Assert.Equal(
            [
                "/.well-known/oauth-authorization-server",
                "/.well-known/oauth-protected-resource/mcp",
                "/api/auth/login",
                "/api/auth/logout",
                "/api/auth/oidc",
                "/api/auth/oidc/callback",
                "/api/auth/oidc/start",
                "/api/auth/refresh",
                "/api/auth/wall",
                "/api/health/live",
                "/api/health/ready",
                "/api/oauth/register",
                "/api/oauth/revoke",
                "/api/oauth/token",
                "/api/setup",
                "/api/setup/admin",
                "/api/watchers/authority",
                "/api/watchers/check-in",
                "/api/watchers/pair",
                "/openapi/v1.json",
            ],
            anonymous
        );
    }

    [Theory]
    [InlineData(AccountRole.Viewer, "viewer", HttpStatusCode.OK)]
    [InlineData(AccountRole.Viewer, "operator", HttpStatusCode.Forbidden)]
    [InlineData(AccountRole.Viewer, "admin", HttpStatusCode.Forbidden)]
    [InlineData(AccountRole.Operator, "viewer", HttpStatusCode.OK)]
    [InlineData(AccountRole.Operator, "operator", HttpStatusCode.OK)]
    [InlineData(AccountRole.Operator, "admin", HttpStatusCode.Forbidden)]
    [InlineData(AccountRole.Admin, "viewer", HttpStatusCode.OK)]
    [InlineData(AccountRole.Admin, "operator", HttpStatusCode.OK)]
    [InlineData(AccountRole.Admin, "admin", HttpStatusCode.OK)]
    public async Task Role_satisfies_its_own_policy_and_lower_ones(
        AccountRole role,
        string policy,
        HttpStatusCode expected
    )
    {
        var server = await shared.GetAsync(StartWithEveryRoleAsync);
        var session = await server.SignInAsync(GetAccountName(role), "some password");
        using var response = await server.SendAsync(HttpMethod.Get, $"/api/test/{policy}", session.Access);
        if (expected == HttpStatusCode.OK)
        {
            Assert.Equal($"{GetAccountName(role)} {role}", await response.Content.ReadAsStringAsync(Cancellation));
        }
        else
        {
            await ProblemResponse.AssertAsync(expected, "FORBIDDEN", response);
        }
    }

    [Fact]
    public async Task Hub_accepts_the_cookie_or_a_bearer_token()
    {
        var server = await shared.GetAsync(StartWithEveryRoleAsync);
        var session = await server.SignInAsync();
        using var byCookie = await server.SendAsync(HttpMethod.Get, "/hubs/test", cookie: session.HubCookie);
        using var byBearer = await server.SendAsync(HttpMethod.Get, "/hubs/test", session.Access);
        Assert.Equal(
            ("admin Admin", "admin Admin"),
            (
                await byCookie.Content.ReadAsStringAsync(Cancellation),
                await byBearer.Content.ReadAsStringAsync(Cancellation)
            )
        );
    }

    [Fact]
    public async Task Hub_cookie_outlives_the_access_token_and_ends_with_the_session()
    {
        await using var server = await TestServer.StartAsync(configure: WithGuardedEndpoints);
        var session = await server.SignInAsync();
        server.Time.Advance(TimeSpan.FromHours(5));
        using var later = await server.SendAsync(HttpMethod.Get, "/hubs/test", cookie: session.HubCookie);
        Assert.Equal(HttpStatusCode.OK, later.StatusCode);
        using var logout = await server.SendAsync(HttpMethod.Post, "/api/auth/logout", cookie: session.RefreshCookie);
        using var after = await server.SendAsync(HttpMethod.Get, "/hubs/test", cookie: session.HubCookie);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "NOT_SIGNED_IN", after);
    }

    [Fact]
    public async Task Token_in_the_query_string_is_not_accepted()
    {
        var server = await shared.GetAsync(StartWithEveryRoleAsync);
        var session = await server.SignInAsync();
        using var response = await server.SendAsync(HttpMethod.Get, $"/hubs/test?access_token={session.Access}");
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "NOT_SIGNED_IN", response);
    }

    [Theory]
    [InlineData("http://evil.example", false)]
    [InlineData("null", false)]
    [InlineData("http://localhost.evil.example", false)]
    [InlineData("https://{host}", false)]
    [InlineData("http://127.0.0.1:1", false)]
    [InlineData("http://localhost:5173", false)]
    [InlineData("http://{host}", true)]
    [InlineData("http://screens.example:8080", true)]
    public async Task Only_same_origin_or_allowed_origins_can_upgrade_refresh_or_sign_out(string origin, bool allowed)
    {
        var server = await shared.GetAsync(() =>
            TestServer.StartAsync(
                [("Server:AllowedOrigins:0", "http://screens.example:8080")],
                configure: WithGuardedEndpoints
            )
        );
        var session = await server.SignInAsync();
        var header = ("Origin", origin.Replace("{host}", server.Address.Authority, StringComparison.Ordinal));
        using var hub = await server.SendAsync(
            HttpMethod.Get,
            "/hubs/test",
            null,
            session.HubCookie,
            header,
            ("Connection", "Upgrade"),
            ("Upgrade", "websocket"),
            ("Sec-WebSocket-Version", "13"),
            ("Sec-WebSocket-Key", "AAAAAAAAAAAAAAAAAAAAAA==")
        );
        using var refresh = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/refresh",
            null,
            session.RefreshCookie,
            header
        );
        if (allowed)
        {
            Assert.Equal((HttpStatusCode.OK, HttpStatusCode.OK), (hub.StatusCode, refresh.StatusCode));
            return;
        }

        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "ORIGIN_REFUSED", hub);
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "ORIGIN_REFUSED", refresh);
        using var logout = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/logout",
            null,
            session.RefreshCookie,
            header
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "ORIGIN_REFUSED", logout);
        using var stillSignedIn = await server.SendAsync(HttpMethod.Get, "/api/auth/me", session.Access);
        Assert.Equal(HttpStatusCode.OK, stillSignedIn.StatusCode);
    }

    [Theory]
    [InlineData("cross-site", HttpStatusCode.Forbidden)]
    [InlineData("same-site", HttpStatusCode.Forbidden)]
    [InlineData("same-origin", HttpStatusCode.OK)]
    public async Task Sec_fetch_site_header_is_checked_when_origin_is_missing(string site, HttpStatusCode expected)
    {
        var server = await shared.GetServerAsync();
        var session = await server.SignInAsync();
        using var response = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/refresh",
            null,
            session.RefreshCookie,
            ("Sec-Fetch-Site", site)
        );
        Assert.Equal(expected, response.StatusCode);
    }

    [Theory]
    [InlineData("evil.example", HttpStatusCode.BadRequest)]
    [InlineData("127.0.0.1.evil.example", HttpStatusCode.BadRequest)]
    [InlineData("localhost:9", HttpStatusCode.OK)]
    [InlineData("[::1]:9", HttpStatusCode.OK)]
    [InlineData("jarvis.lan", HttpStatusCode.OK)]
    public async Task Unknown_host_header_is_refused(string host, HttpStatusCode expected)
    {
        var server = await shared.GetAsync(() => TestServer.StartAsync([("Server:AllowedHosts:0", "jarvis.lan")]));
        using var response = await server.SendAsync(HttpMethod.Get, "/api/health/live", null, null, ("Host", host));
        if (expected == HttpStatusCode.OK)
        {
            Assert.Equal(expected, response.StatusCode);
        }
        else
        {
            await ProblemResponse.AssertAsync(expected, "HOST_REFUSED", response);
        }
    }

    private static string GetAccountName(AccountRole role) => $"some-{role}".ToLowerInvariant();

    private static async Task<TestServer> StartWithEveryRoleAsync()
    {
        var server = await TestServer.StartAsync(configure: WithGuardedEndpoints);
        await server.SignInAsync();
        foreach (var role in (AccountRole[])[AccountRole.Viewer, AccountRole.Operator, AccountRole.Admin])
        {
            await server.AddAccountAsync(GetAccountName(role), role, "some password");
        }

        return server;
    }

    private static void WithGuardedEndpoints(WebApplicationBuilder builder) =>
        builder.Services.AddSingleton<IStartupFilter, GuardedEndpoints>();

    private sealed class GuardedEndpoints : IStartupFilter
    {
        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
            app =>
            {
                next(app);
                app.UseEndpoints(endpoints =>
                {
                    foreach (var policy in (string[])[Policies.Viewer, Policies.Operator, Policies.Admin])
                    {
                        endpoints
                            .MapGet($"/api/test/{policy}", (CurrentUser user) =>
                                TypedResults.Text($"{user.Name} {user.Role}")
                            )
                            .RequireAuthorization(policy);
                    }

                    endpoints.MapGet("/hubs/test", (HttpContext context) =>
                        CurrentUser.From(context.User) is { } user
                            ? TypedResults.Text($"{user.Name} {user.Role}")
                            : null
                    );
                });
            };
    }
}
