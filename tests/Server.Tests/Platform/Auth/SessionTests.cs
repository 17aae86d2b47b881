using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

[WithWorkers(WorkerGroups.All)]
public sealed class SessionTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private static readonly TimeSpan WaitTimeout = TestTimeout.Hang;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Access_token_expires_after_15_minutes()
    {
        await using var server = await TestServer.StartAsync();
        var session = await server.SignInAsync();
        server.Time.Advance(TimeSpan.FromSeconds(899));
        Assert.Equal(HttpStatusCode.OK, await GetMeStatusAsync(server, session.Access));
        server.Time.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(HttpStatusCode.Unauthorized, await GetMeStatusAsync(server, session.Access));
    }

    [Fact]
    public async Task Refresh_returns_new_working_tokens()
    {
        await using var server = await TestServer.StartAsync();
        var first = await server.SignInAsync();
        server.Time.Advance(TimeSpan.FromMinutes(20));
        var second = await RefreshAsync(server, first);
        Assert.NotEqual(first.Refresh, second.Refresh);
        Assert.Equal(HttpStatusCode.OK, await GetMeStatusAsync(server, second.Access));
        await RefreshAsync(server, second);
    }

    [Fact]
    public async Task Reusing_a_rotated_refresh_token_after_the_grace_period_ends_the_session()
    {
        await using var server = await TestServer.StartAsync();
        var first = await server.SignInAsync();
        var second = await RefreshAsync(server, first);
        server.Time.Advance(TimeSpan.FromSeconds(31));

        using var reused = await server.SendAsync(HttpMethod.Post, "/api/auth/refresh", cookie: first.RefreshCookie);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "REFRESH_REUSED", reused);
        using var successor = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/refresh",
            cookie: second.RefreshCookie
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SESSION_ENDED", successor);
        Assert.Equal(HttpStatusCode.Unauthorized, await GetMeStatusAsync(server, second.Access));
        Assert.Contains(reused.Headers.GetValues("Set-Cookie"), c => SignedInUser.IsSessionCleared(c));
    }

    [Fact]
    public async Task Refresh_token_two_generations_old_ends_the_session_even_within_the_grace_period()
    {
        await using var server = await TestServer.StartAsync();
        var first = await server.SignInAsync();
        await RefreshAsync(server, await RefreshAsync(server, first));
        using var reused = await server.SendAsync(HttpMethod.Post, "/api/auth/refresh", cookie: first.RefreshCookie);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "REFRESH_REUSED", reused);
    }

    [Fact]
    public async Task Concurrent_tabs_and_a_lost_response_stay_signed_in_within_the_grace_period()
    {
        await using var server = await TestServer.StartAsync();
        var first = await server.SignInAsync();
        var tabs = await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => RefreshAsync(server, first)));
        Assert.Single(tabs.Select(t => t.Refresh).Distinct());
        server.Time.Advance(TimeSpan.FromSeconds(29));
        var late = await RefreshAsync(server, first);
        Assert.Equal(tabs[0].Refresh, late.Refresh);
        Assert.Equal(HttpStatusCode.OK, await GetMeStatusAsync(server, late.Access));
        await RefreshAsync(server, late);
    }

    [Fact]
    public async Task Grace_period_survives_a_restart()
    {
        using var data = new TestFolder();
        SignedInUser first,
            second;
        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            first = await server.SignInAsync();
            second = await RefreshAsync(server, first);
        }

        await using var restarted = await TestServer.StartAsync(data: data.Path);
        Assert.Equal(second.Refresh, (await RefreshAsync(restarted, first)).Refresh);
    }

    [Fact]
    public async Task Revoked_session_is_told_who_revoked_it()
    {
        await using var server = await TestServer.StartAsync();
        var (first, other) = (await server.SignInAsync(), await server.SignInAsync());
        using var ended = await server.SendAsync(HttpMethod.Delete, "/api/auth/sessions", bearer: other.Access);
        Assert.True(ended.IsSuccessStatusCode);

        using var refused = await server.SendAsync(HttpMethod.Post, "/api/auth/refresh", cookie: first.RefreshCookie);

        Assert.Equal(
            "Revoked by admin. Sign in again.",
            (await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SESSION_ENDED", refused))
                .GetProperty("detail")
                .GetString()
        );
    }

    [Fact]
    public async Task A_sign_in_ends_the_session_whose_cookies_it_replaces()
    {
        await using var server = await TestServer.StartAsync();
        var (first, unrelated) = (await server.SignInAsync(), await server.SignInAsync());
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/auth/login")
        {
            Content = JsonContent.Create(new { user = "admin", password = TestServer.Password }),
        };
        request.Headers.Add("Cookie", first.RefreshCookie);

        using var response = await server.Http.SendAsync(request, TestContext.Current.CancellationToken);
        var second = await SignedInUser.ReadAsync(response);

        Assert.Equal(HttpStatusCode.Unauthorized, await GetMeStatusAsync(server, first.Access));
        Assert.Equal(HttpStatusCode.OK, await GetMeStatusAsync(server, second.Access));
        Assert.Equal(HttpStatusCode.OK, await GetMeStatusAsync(server, unrelated.Access));
    }

    [Fact]
    public async Task Signing_out_in_a_stale_tab_keeps_the_cookies_of_a_newer_session()
    {
        await using var server = await TestServer.StartAsync();
        var (stale, newer) = (await server.SignInAsync(), await server.SignInAsync());

        using var response = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/logout",
            bearer: stale.Access,
            cookie: newer.RefreshCookie
        );

        Assert.False(response.Headers.Contains("Set-Cookie"));
        Assert.Equal(HttpStatusCode.Unauthorized, await GetMeStatusAsync(server, stale.Access));
        Assert.Equal(HttpStatusCode.OK, await GetMeStatusAsync(server, newer.Access));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(18)]
    [InlineData(40)]
    public async Task Altered_refresh_token_is_refused_without_ending_the_session(int position)
    {
        var server = await shared.GetServerAsync();
        var session = await server.SignInAsync();
        var bytes = System.Buffers.Text.Base64Url.DecodeFromChars(session.Refresh);
        bytes[position] ^= 1;
        using var response = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/refresh",
            cookie: $"{server.Services.GetRequiredService<AuthCookies>().RefreshName}={System.Buffers.Text.Base64Url.EncodeToString(bytes)}"
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SESSION_ENDED", response);
        await RefreshAsync(server, session);
    }

    [Fact]
    public async Task Refresh_without_a_cookie_returns_no_content()
    {
        await using var server = await TestServer.StartAsync();
        using var response = await server.SendAsync(HttpMethod.Post, "/api/auth/refresh");
        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
        Assert.False(response.Headers.Contains("Set-Cookie"));
    }

    [Theory]
    [InlineData("x")]
    [InlineData("!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!")]
    public async Task Malformed_refresh_cookie_is_refused(string garbage)
    {
        var server = await shared.GetServerAsync();
        using var response = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/refresh",
            cookie: $"{server.Services.GetRequiredService<AuthCookies>().RefreshName}={garbage}"
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SESSION_ENDED", response);
    }

    [Fact]
    public async Task Session_expires_after_30_days_unless_it_is_refreshed()
    {
        await using var server = await TestServer.StartAsync();
        var session = await server.SignInAsync();
        SkipTime(server, TimeSpan.FromDays(29));
        session = await RefreshAsync(server, session);
        SkipTime(server, TimeSpan.FromDays(29));
        session = await RefreshAsync(server, session);
        SkipTime(server, TimeSpan.FromDays(30) + TimeSpan.FromSeconds(1));
        using var late = await server.SendAsync(HttpMethod.Post, "/api/auth/refresh", cookie: session.RefreshCookie);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SESSION_ENDED", late);
    }

    /// <summary>
    /// Sets the clock forward without firing timers, because running a month of timers takes minutes.
    /// </summary>
    private static void SkipTime(TestServer server, TimeSpan duration) =>
        server.Time.AdjustTime(server.Time.GetUtcNow() + duration);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Signing_out_ends_the_session_by_either_token(bool byBearer)
    {
        await using var server = await TestServer.StartAsync();
        var session = await server.SignInAsync();
        using var logout = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/logout",
            byBearer ? session.Access : null,
            byBearer ? null : session.RefreshCookie
        );
        Assert.Equal(HttpStatusCode.NoContent, logout.StatusCode);
        Assert.Equal(
            2,
            logout
                .Headers.GetValues("Set-Cookie")
                .Count(c => c.Contains("expires=Thu, 01 Jan 1970", StringComparison.Ordinal))
        );
        Assert.Equal(HttpStatusCode.Unauthorized, await GetMeStatusAsync(server, session.Access));
        using var refreshed = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/refresh",
            cookie: session.RefreshCookie
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SESSION_ENDED", refreshed);
    }

    [Fact]
    public async Task Signing_out_without_a_session_succeeds()
    {
        await using var server = await TestServer.StartAsync();
        using var logout = await server.SendAsync(HttpMethod.Post, "/api/auth/logout");
        Assert.Equal(HttpStatusCode.NoContent, logout.StatusCode);
    }

    [Fact]
    public async Task Revocation_cancels_the_ended_token_immediately()
    {
        await using var server = await TestServer.StartAsync();
        var signedIn = await server.SignInAsync();
        var session = await server
            .Services.GetRequiredService<SessionService>()
            .FindByHubTokenAsync(signedIn.Hub, Cancellation);
        var closed = new TaskCompletionSource();
        await using var registration = session!.Ended.Register(() => closed.TrySetResult());
        using var logout = await server.SendAsync(HttpMethod.Post, "/api/auth/logout", signedIn.Access);
        await closed.Task.WaitAsync(WaitTimeout, Cancellation);
    }

    [Fact]
    public async Task Expiry_cancels_the_ended_token()
    {
        await using var server = await TestServer.StartAsync([("Auth:SessionDays", "1")]);
        var signedIn = await server.SignInAsync();
        var session = await server
            .Services.GetRequiredService<SessionService>()
            .FindByHubTokenAsync(signedIn.Hub, Cancellation);
        var closed = new TaskCompletionSource();
        await using var registration = session!.Ended.Register(() => closed.TrySetResult());
        server.Time.Advance(TimeSpan.FromDays(1) + TimeSpan.FromMinutes(1));
        await closed.Task.WaitAsync(WaitTimeout, Cancellation);
    }

    [Fact]
    public async Task Oldest_session_ends_when_the_session_limit_is_reached()
    {
        await using var server = await TestServer.StartAsync([("Auth:SessionsPerAccount", "2")]);
        var first = await server.SignInAsync();
        server.Time.Advance(TimeSpan.FromSeconds(1));
        var second = await server.SignInAsync();
        server.Time.Advance(TimeSpan.FromSeconds(1));
        var third = await server.SignInAsync();
        Assert.Equal(HttpStatusCode.Unauthorized, await GetMeStatusAsync(server, first.Access));
        Assert.Equal(HttpStatusCode.OK, await GetMeStatusAsync(server, second.Access));
        Assert.Equal(HttpStatusCode.OK, await GetMeStatusAsync(server, third.Access));
    }

    [Fact]
    public async Task Cookies_are_http_only_and_same_site()
    {
        await using var server = await TestServer.StartAsync();
        var session = await server.SignInAsync();
        var refresh = Assert.Single(session.SetCookies, c => c.StartsWith("jarvis_refresh_", StringComparison.Ordinal));
        var hub = Assert.Single(session.SetCookies, c => c.StartsWith("jarvis_access_", StringComparison.Ordinal));
        Assert.All([refresh, hub], c => Assert.Contains("; max-age=2592000", c, StringComparison.Ordinal));
        Assert.All([refresh, hub], c => Assert.EndsWith("; samesite=strict; httponly", c, StringComparison.Ordinal));
        Assert.All([refresh, hub], c => Assert.DoesNotContain("secure", c, StringComparison.Ordinal));
        Assert.Contains("; path=/api/auth;", refresh, StringComparison.Ordinal);
        Assert.Contains("; path=/hubs;", hub, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cookies_do_not_authenticate_API_requests()
    {
        await using var server = await TestServer.StartAsync();
        var session = await server.SignInAsync();
        using var me = await server.SendAsync(
            HttpMethod.Get,
            "/api/auth/me",
            cookie: $"{session.RefreshCookie}; {session.HubCookie}"
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "NOT_SIGNED_IN", me);
    }

    [Theory]
    [InlineData("none")]
    [InlineData("altered")]
    [InlineData("other key")]
    public async Task Forged_access_token_is_refused(string forgery)
    {
        var server = await shared.GetServerAsync();
        var session = await server.SignInAsync();
        var parts = session.Access.Split('.');
        var token = forgery switch
        {
            "none" =>
                $"{System.Buffers.Text.Base64Url.EncodeToString("{\"alg\":\"none\",\"typ\":\"JWT\"}"u8)}.{parts[1]}.",
            "altered" => $"{parts[0]}.{parts[1][..^4]}AAAA.{parts[2]}",
            _ =>
                $"{parts[0]}.{parts[1]}.{System.Buffers.Text.Base64Url.EncodeToString(System.Security.Cryptography.HMACSHA256.HashData(new byte[32], System.Text.Encoding.ASCII.GetBytes($"{parts[0]}.{parts[1]}")))}",
        };
        Assert.Equal(HttpStatusCode.Unauthorized, await GetMeStatusAsync(server, token));
    }

    [Fact]
    public async Task Lost_signing_key_only_signs_everybody_out()
    {
        using var data = new TestFolder();
        SignedInUser session;
        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            session = await server.SignInAsync();
        }

        File.Delete(data.File("signing.key"));

        await using var restarted = await TestServer.StartAsync(data: data.Path);
        Assert.Equal(HttpStatusCode.Unauthorized, await GetMeStatusAsync(restarted, session.Access));
        // The cookie's name now belongs to a different server, and its value is invalid too.
        using var ignored = await restarted.SendAsync(
            HttpMethod.Post,
            "/api/auth/refresh",
            cookie: session.RefreshCookie
        );
        Assert.Equal(HttpStatusCode.NoContent, ignored.StatusCode);
        using var refreshed = await restarted.SendAsync(
            HttpMethod.Post,
            "/api/auth/refresh",
            cookie: $"{restarted.Services.GetRequiredService<AuthCookies>().RefreshName}={session.Refresh}"
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SESSION_ENDED", refreshed);
        await restarted.SignInAsync();
    }

    [Fact]
    public async Task Unwritable_database_does_not_lock_users_out()
    {
        using var data = new TestFolder();
        await using var server = await TestServer.StartAsync(data: data.Path);
        var before = await server.SignInAsync();
        Execute(data, "ALTER TABLE sessions RENAME TO gone");

        var renewed = await RefreshAsync(server, before);
        var after = await server.SignInAsync();
        Assert.True(after.Body.GetProperty("emergency").GetBoolean());
        Assert.Equal(HttpStatusCode.OK, await GetMeStatusAsync(server, after.Access));
        using var logout = await server.SendAsync(HttpMethod.Post, "/api/auth/logout", renewed.Access);
        Assert.Equal(HttpStatusCode.Unauthorized, await GetMeStatusAsync(server, renewed.Access));
        Assert.Equal(1L, Execute(data, "SELECT count(*) FROM gone"));

        Execute(data, "ALTER TABLE gone RENAME TO sessions");
        await server.Services.GetRequiredService<SessionService>().EndExpiredAsync(Cancellation);
        Assert.Equal(0L, Execute(data, "SELECT count(*) FROM sessions"));
    }

    [Fact]
    public async Task Nothing_logged_contains_a_secret()
    {
        await using var server = await TestServer.StartAsync();
        var session = await server.SignInAsync();
        using var typo = await server.LoginAsync("my secret pass", "x");
        var next = await RefreshAsync(server, session);
        await GetMeStatusAsync(server, next.Access);
        var lines = server.Log.All.Where(l => !l.StartsWith("Trace", StringComparison.Ordinal)).ToList();
        Assert.NotEmpty(lines);
        foreach (
            var secret in (string[])
                [
                    TestServer.Password,
                    "my secret pass",
                    session.Access,
                    session.Refresh,
                    session.Hub,
                    next.Access,
                    next.Refresh,
                ]
        )
        {
            Assert.DoesNotContain(lines, l => l.Contains(secret, StringComparison.Ordinal));
        }
    }

    private static object? Execute(TestFolder data, string sql)
    {
        using var connection = new SqliteConnection($"Data Source={data.File("jarvis.db")};Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        return command.ExecuteScalar();
    }

    private static async Task<SignedInUser> RefreshAsync(TestServer server, SignedInUser session)
    {
        using var response = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/refresh",
            cookie: session.RefreshCookie
        );
        return await SignedInUser.ReadAsync(response);
    }

    private static async Task<HttpStatusCode> GetMeStatusAsync(TestServer server, string access)
    {
        using var me = await server.SendAsync(HttpMethod.Get, "/api/auth/me", access);
        if (me.IsSuccessStatusCode)
        {
            Assert.Equal(
                "admin",
                (await me.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("user").GetString()
            );
        }

        return me.StatusCode;
    }
}
