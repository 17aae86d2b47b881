using System.Net;
using System.Text.Json;
using Jarvis.Platform.Auth;

namespace Jarvis.Server.Tests.Platform.Auth;

public sealed class SessionListTests
{
    [Fact]
    public async Task Users_see_their_own_sessions_and_administrators_see_all()
    {
        await using var server = await TestServer.StartAsync();
        var admin = await server.SignInAsync();
        await server.AddAccountAsync("somebody", AccountRole.Operator, "some password");
        var (first, second) = (
            await server.SignInAsync("somebody", "some password"),
            await server.SignInAsync("somebody", "some password")
        );
        server.Time.Advance(TimeSpan.FromMinutes(3));

        var own = await UsersTests.GetAsync(server, "/api/auth/sessions", first);
        Assert.Equal(2, own.GetArrayLength());
        Assert.All(own.EnumerateArray(), s => Assert.Equal("somebody", s.GetProperty("user").GetString()));
        var current = Assert.Single(own.EnumerateArray(), s => s.GetProperty("current").GetBoolean());
        Assert.Equal(server.Time.GetUtcNow(), current.GetProperty("seenAt").GetDateTimeOffset());
        Assert.Equal(
            server.Time.GetUtcNow() - TimeSpan.FromMinutes(3),
            current.GetProperty("startedAt").GetDateTimeOffset()
        );
        Assert.Equal("127.0.0.1", current.GetProperty("address").GetString());
        Assert.Equal(3, (await UsersTests.GetAsync(server, "/api/auth/sessions?all=true", admin)).GetArrayLength());
        using var forbidden = await server.SendAsync(HttpMethod.Get, "/api/auth/sessions?all=true", second.Access);
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "FORBIDDEN", forbidden);
    }

    [Fact]
    public async Task Ending_a_session_closes_only_its_hub_connection()
    {
        await using var server = await TestServer.StartAsync();
        var (currentSession, otherSession) = (await server.SignInAsync(), await server.SignInAsync());
        await using var hub = await HubSocket.OpenAsync(server, otherSession.HubCookie);
        using var ended = await server.SendAsync(
            HttpMethod.Delete,
            $"/api/auth/sessions/{await GetOtherSessionIdAsync(server, currentSession)}",
            currentSession.Access
        );
        Assert.Equal(HttpStatusCode.NoContent, ended.StatusCode);
        await hub.ClosesImmediatelyAsync();
        Assert.Equal(1, (await UsersTests.GetAsync(server, "/api/auth/sessions", currentSession)).GetArrayLength());
        await UsersTests.AssertEventAsync(
            server,
            "session.revoked",
            "admin",
            "admin ended a session of admin from 127.0.0.1"
        );
    }

    [Fact]
    public async Task Ending_all_other_sessions_does_not_affect_other_accounts()
    {
        await using var server = await TestServer.StartAsync();
        await server.AddAccountAsync("somebody", AccountRole.Viewer, "some password");
        var other = await server.SignInAsync("somebody", "some password");
        var (currentSession, otherSession) = (await server.SignInAsync(), await server.SignInAsync());
        using var ended = await server.SendAsync(HttpMethod.Delete, "/api/auth/sessions", currentSession.Access);
        Assert.Equal(HttpStatusCode.NoContent, ended.StatusCode);
        using var unauthorized = await server.SendAsync(HttpMethod.Get, "/api/auth/me", otherSession.Access);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "NOT_SIGNED_IN", unauthorized);
        await UsersTests.GetAsync(server, "/api/auth/me", currentSession);
        await UsersTests.GetAsync(server, "/api/auth/me", other);
    }

    [Fact]
    public async Task Only_an_administrator_can_end_sessions_of_other_users()
    {
        await using var server = await TestServer.StartAsync();
        await server.AddAccountAsync("somebody", AccountRole.Operator, "some password");
        var (admin, other) = (await server.SignInAsync(), await server.SignInAsync("somebody", "some password"));
        var adminSessionId = await GetCurrentSessionIdAsync(server, admin);
        using var refused = await server.SendAsync(
            HttpMethod.Delete,
            $"/api/auth/sessions/{adminSessionId}",
            other.Access
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.NotFound, "SESSION_UNKNOWN", refused);
        using var unknown = await server.SendAsync(
            HttpMethod.Delete,
            $"/api/auth/sessions/{Guid.NewGuid()}",
            admin.Access
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.NotFound, "SESSION_UNKNOWN", unknown);
        using var ended = await server.SendAsync(
            HttpMethod.Delete,
            $"/api/auth/sessions/{await GetCurrentSessionIdAsync(server, other)}",
            admin.Access
        );
        Assert.Equal(HttpStatusCode.NoContent, ended.StatusCode);
        using var own = await server.SendAsync(HttpMethod.Delete, $"/api/auth/sessions/{adminSessionId}", admin.Access);
        Assert.Contains(own.Headers.GetValues("Set-Cookie"), c => SignedInUser.IsSessionCleared(c));
    }

    private static async Task<string?> GetCurrentSessionIdAsync(TestServer server, SignedInUser session) =>
        GetSessionId(await UsersTests.GetAsync(server, "/api/auth/sessions", session), current: true);

    private static async Task<string?> GetOtherSessionIdAsync(TestServer server, SignedInUser session) =>
        GetSessionId(await UsersTests.GetAsync(server, "/api/auth/sessions", session), current: false);

    private static string? GetSessionId(JsonElement sessions, bool current) =>
        sessions
            .EnumerateArray()
            .Single(s => s.GetProperty("current").GetBoolean() == current)
            .GetProperty("id")
            .GetString();
}
