using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Events;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Server.Tests.Platform.Auth;

public sealed class UsersTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Administrator_can_add_and_list_accounts()
    {
        await using var server = await TestServer.StartAsync();
        var admin = await server.SignInAsync();
        using var added = await server.SendAsync(
            HttpMethod.Post,
            "/api/users",
            new
            {
                name = "ops",
                role = "operator",
                password = "some password",
            },
            admin.Access
        );
        Assert.Equal(HttpStatusCode.Created, added.StatusCode);
        Assert.Equal("/api/users/ops", added.Headers.Location?.ToString());
        server.Time.Advance(TimeSpan.FromMinutes(1));
        var ops = await server.SignInAsync("ops", "some password");
        Assert.Equal("operator", ops.Body.GetProperty("role").GetString());

        var users = await GetAsync(server, "/api/users", admin);
        Assert.Equal(["admin", "ops"], users.EnumerateArray().Select(u => u.GetProperty("name").GetString()));
        Assert.Equal([true, false], users.EnumerateArray().Select(u => u.GetProperty("you").GetBoolean()));
        Assert.Equal([1, 1], users.EnumerateArray().Select(u => u.GetProperty("sessions").GetInt32()));
        Assert.Equal(server.Time.GetUtcNow(), users[1].GetProperty("seenAt").GetDateTimeOffset());

        using var logout = await server.SendAsync(HttpMethod.Post, "/api/auth/logout", ops.Access);
        users = await GetAsync(server, "/api/users", admin);
        Assert.Equal(0, users[1].GetProperty("sessions").GetInt32());
        Assert.Equal(server.Time.GetUtcNow(), users[1].GetProperty("seenAt").GetDateTimeOffset());
        await AssertEventAsync(server, "user.added", "admin", "admin added the account ops (operator)");
    }

    [Theory]
    [InlineData("Upper", "viewer", "some password", "name")]
    [InlineData("", "viewer", "some password", "name")]
    [InlineData("wall:x", "viewer", "some password", "name")]
    [InlineData("x", "root", "some password", "role")]
    [InlineData("x", "Admin", "some password", "role")]
    [InlineData("x", "viewer", "short", "password")]
    public async Task Invalid_field_of_a_new_account_is_reported(
        string name,
        string role,
        string password,
        string field
    )
    {
        var server = await shared.GetServerAsync();
        var admin = await server.SignInAsync();
        using var response = await server.SendAsync(
            HttpMethod.Post,
            "/api/users",
            new
            {
                name,
                role,
                password,
            },
            admin.Access
        );
        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "VALIDATION_FAILED", response);
        Assert.True(problem.GetProperty("errors").TryGetProperty(field, out _), problem.ToString());
    }

    [Fact]
    public async Task Duplicate_and_unknown_names_are_reported()
    {
        await using var server = await TestServer.StartAsync();
        var admin = await server.SignInAsync();
        using var taken = await server.SendAsync(
            HttpMethod.Post,
            "/api/users",
            new
            {
                name = "admin",
                role = "viewer",
                password = "some password",
            },
            admin.Access
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "USER_EXISTS", taken);
        using var changed = await server.SendAsync(
            HttpMethod.Patch,
            "/api/users/nobody",
            new { role = "viewer" },
            admin.Access
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.NotFound, "USER_UNKNOWN", changed);
        using var removed = await server.SendAsync(HttpMethod.Delete, "/api/users/nobody", admin.Access);
        await ProblemResponse.AssertAsync(HttpStatusCode.NotFound, "USER_UNKNOWN", removed);
    }

    [Fact]
    public async Task Last_administrator_cannot_be_demoted_or_removed()
    {
        await using var server = await TestServer.StartAsync();
        var admin = await server.SignInAsync();
        using var demoted = await server.SendAsync(
            HttpMethod.Patch,
            "/api/users/admin",
            new { role = "viewer", password = "some password" },
            admin.Access
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "LAST_ADMIN", demoted);
        using var removed = await server.SendAsync(HttpMethod.Delete, "/api/users/admin", admin.Access);
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "LAST_ADMIN", removed);
        await server.SignInAsync();

        await server.AddAccountAsync("second", AccountRole.Admin, "some password");
        using var empty = await server.SendAsync(
            HttpMethod.Patch,
            "/api/users/second",
            new { role = "" },
            admin.Access
        );
        Assert.Equal(HttpStatusCode.BadRequest, empty.StatusCode);
        var responses = await Task.WhenAll(
            server.SendAsync(HttpMethod.Patch, "/api/users/admin", new { role = "viewer" }, admin.Access),
            server.SendAsync(HttpMethod.Delete, "/api/users/second", admin.Access)
        );
        Assert.Contains(responses, a => a.StatusCode is HttpStatusCode.Conflict or HttpStatusCode.Unauthorized);
        Assert.Contains(responses, a => a.IsSuccessStatusCode);
        foreach (var response in responses)
        {
            response.Dispose();
        }

        var remaining = await server.Services.GetRequiredService<AccountStore>().ListAccountsAsync(Cancellation);
        Assert.Single(remaining, a => a.Role == AccountRole.Admin);
    }

    [Theory]
    [InlineData("PATCH", "{\"role\":\"operator\"}")]
    [InlineData("PATCH", "{\"password\":\"another password\"}")]
    [InlineData("DELETE", null)]
    public async Task A_change_of_an_account_ends_its_sessions_and_closes_its_hubs_immediately(
        string method,
        string? body
    )
    {
        await using var server = await TestServer.StartAsync();
        var admin = await server.SignInAsync();
        await server.AddAccountAsync("somebody", AccountRole.Viewer, "some password");
        var (first, second) = (
            await server.SignInAsync("somebody", "some password"),
            await server.SignInAsync("somebody", "some password")
        );
        await using var hub = await HubSocket.OpenAsync(server, first.HubCookie);

        using var changed = body is null
            ? await server.SendAsync(HttpMethod.Delete, "/api/users/somebody", admin.Access)
            : await server.SendAsync(
                new HttpMethod(method),
                "/api/users/somebody",
                JsonElement.Parse(body),
                admin.Access
            );
        Assert.True(changed.IsSuccessStatusCode);
        await hub.ClosesImmediatelyAsync();
        foreach (var session in (SignedInUser[])[first, second])
        {
            using var me = await server.SendAsync(HttpMethod.Get, "/api/auth/me", session.Access);
            await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "NOT_SIGNED_IN", me);
            using var refreshed = await server.SendAsync(
                HttpMethod.Post,
                "/api/auth/refresh",
                cookie: session.RefreshCookie
            );
            await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SESSION_ENDED", refreshed);
        }

        await AssertEventAsync(server, body is null ? "user.removed" : "user.changed", "admin", null);
    }

    [Fact]
    public async Task Sign_in_concurrent_with_a_role_change_does_not_keep_the_old_role()
    {
        var slow = new SlowHasher();
        await using var server = await TestServer.StartAsync(configure: b =>
            b.Services.Replace(ServiceDescriptor.Singleton<IPasswordHasher<Account>>(slow))
        );
        var admin = await server.SignInAsync();
        await server.AddAccountAsync("somebody", AccountRole.Admin, "some password");
        slow.Hold("somebody");
        var pendingLogin = server.LoginAsync("somebody", "some password");
        await slow.Checking.WaitAsync(Cancellation);
        using var changed = await server.SendAsync(
            HttpMethod.Patch,
            "/api/users/somebody",
            new { role = "viewer" },
            admin.Access
        );
        Assert.Equal(HttpStatusCode.OK, changed.StatusCode);
        slow.Release();
        using var response = await pendingLogin;
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "LOGIN_REFUSED", response);
        Assert.Equal(
            "viewer",
            (await server.SignInAsync("somebody", "some password")).Body.GetProperty("role").GetString()
        );
        Assert.Equal(1, (await GetAsync(server, "/api/users", admin))[1].GetProperty("sessions").GetInt32());
    }

    [Fact]
    public async Task Update_without_changes_ends_no_sessions()
    {
        await using var server = await TestServer.StartAsync();
        var admin = await server.SignInAsync();
        using var changed = await server.SendAsync(
            HttpMethod.Patch,
            "/api/users/admin",
            new { role = "admin" },
            admin.Access
        );
        Assert.Equal(HttpStatusCode.OK, changed.StatusCode);
        await GetAsync(server, "/api/users", admin);
    }

    [Fact]
    public async Task Changing_the_password_ends_the_other_sessions()
    {
        await using var server = await TestServer.StartAsync();
        var (currentSession, otherSession) = (await server.SignInAsync(), await server.SignInAsync());
        await using var hub = await HubSocket.OpenAsync(server, otherSession.HubCookie);
        using var changed = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/password",
            new { current = TestServer.Password, next = "the next password" },
            currentSession.Access
        );
        Assert.Equal(HttpStatusCode.NoContent, changed.StatusCode);
        await hub.ClosesImmediatelyAsync();
        await GetAsync(server, "/api/auth/me", currentSession);
        using var me = await server.SendAsync(HttpMethod.Get, "/api/auth/me", otherSession.Access);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "NOT_SIGNED_IN", me);
        using var old = await server.LoginAsync();
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "LOGIN_REFUSED", old);
        await server.SignInAsync(password: "the next password");
        await AssertEventAsync(server, "password.changed", "admin", null);
    }

    [Fact]
    public async Task Guessing_the_current_password_in_a_session_is_throttled()
    {
        await using var server = await TestServer.StartAsync([("Auth:FailuresPerAccount", "2")]);
        var session = await server.SignInAsync();
        for (var i = 0; i < 2; i++)
        {
            using var wrong = await server.SendAsync(
                HttpMethod.Post,
                "/api/auth/password",
                new { current = "wrong", next = "the next password" },
                session.Access
            );
            await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PASSWORD_WRONG", wrong);
        }

        using var correct = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/password",
            new { current = TestServer.Password, next = "the next password" },
            session.Access
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.TooManyRequests, "LOGIN_THROTTLED", correct);
    }

    internal static async Task<JsonElement> GetAsync(TestServer server, string path, SignedInUser session)
    {
        using var response = await server.SendAsync(HttpMethod.Get, path, session.Access);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
    }

    /// <summary>Events are written asynchronously. Awaiting a marker event flushes those queued before it.</summary>
    internal static async Task AssertEventAsync(TestServer server, string type, string? actor, string? summary)
    {
        var events = server.Services.GetRequiredService<EventLog>();
        await events.AppendAsync(
            new()
            {
                Type = "test.marker",
                Severity = Severity.Info,
                Source = Source.System,
                Summary = "marker",
            },
            Cancellation
        );
        var page = await events.ReadAsync(new EventQuery { Type = type }, Cancellation);
        Assert.Contains(page.Items, e => e.Event.Actor == actor && (summary is null || e.Event.Summary == summary));
    }

    /// <summary>Blocks the password check of one account until it is released.</summary>
    private sealed class SlowHasher : IPasswordHasher<Account>
    {
        private readonly PasswordHasher<Account> _inner = new();
        private readonly TaskCompletionSource _checking = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private volatile string? _held;

        public Task Checking => _checking.Task;

        public void Hold(string account) => _held = account;

        public void Release()
        {
            _held = null;
            _released.SetResult();
        }

        public string HashPassword(Account user, string password) => _inner.HashPassword(user, password);

        public PasswordVerificationResult VerifyHashedPassword(
            Account user,
            string hashedPassword,
            string providedPassword
        )
        {
            if (user.Name == _held)
            {
                _checking.TrySetResult();
                _released.Task.Wait(TestTimeout.Hang);
            }

            return _inner.VerifyHashedPassword(user, hashedPassword, providedPassword);
        }
    }
}
