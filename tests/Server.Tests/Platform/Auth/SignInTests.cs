using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

[WithWorkers(WorkerGroups.Other)]
public sealed class SignInTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Password_file_creates_an_administrator_who_can_sign_in()
    {
        await using var server = await TestServer.StartAsync();
        var session = await server.SignInAsync();

        Assert.Equal("admin", session.Body.GetProperty("user").GetString());
        Assert.Equal("admin", session.Body.GetProperty("role").GetString());
        Assert.Equal(900, session.Body.GetProperty("expiresIn").GetInt32());
        Assert.False(session.Body.GetProperty("emergency").GetBoolean());
        using var me = await server.SendAsync(HttpMethod.Get, "/api/auth/me", session.Access);
        Assert.Equal(
            "admin",
            (await me.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("user").GetString()
        );
    }

    [Theory]
    [InlineData("admin", "wrong")]
    [InlineData("admin", TestServer.Password + " ")]
    [InlineData("nobody", TestServer.Password)]
    [InlineData("admin", "A PASSWORD FOR TESTS")]
    public async Task Wrong_username_and_wrong_password_get_the_same_error(string user, string password)
    {
        await using var server = await TestServer.StartAsync();
        using var response = await server.LoginAsync(user, password);
        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "LOGIN_REFUSED", response);
        Assert.Equal("The username or password is incorrect.", problem.GetProperty("detail").GetString());
        Assert.False(response.Headers.Contains("Set-Cookie"));
    }

    [Theory]
    [InlineData(" Admin ")]
    [InlineData("ADMIN")]
    public async Task Username_is_case_insensitive(string user)
    {
        var server = await shared.GetServerAsync();
        Assert.Equal("admin", (await server.SignInAsync(user)).Body.GetProperty("user").GetString());
    }

    [Theory]
    [InlineData("", "BAD_REQUEST")]
    [InlineData("{", "BAD_JSON")]
    [InlineData("[]", "BAD_JSON")]
    [InlineData("{\"user\":\"admin\"}", "BAD_JSON")]
    [InlineData("{\"user\":7,\"password\":\"x\"}", "BAD_JSON")]
    [InlineData("{\"user\":\"\",\"password\":\"x\"}", "VALIDATION_FAILED")]
    [InlineData("{\"user\":null,\"password\":null}", "VALIDATION_FAILED")]
    public async Task Malformed_sign_in_returns_a_specific_problem(string body, string code)
    {
        var server = await shared.GetServerAsync();
        using var content = new StringContent(body, Encoding.UTF8, "application/json");
        using var response = await server.Http.PostAsync("/api/auth/login", content, Cancellation);
        await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, code, response);
    }

    [Fact]
    public async Task A_body_beyond_8_KiB_is_refused()
    {
        var server = await shared.GetServerAsync();
        using var response = await server.LoginAsync("admin", new string('x', 9_000));
        await ProblemResponse.AssertAsync(HttpStatusCode.RequestEntityTooLarge, "TOO_LARGE", response);
    }

    [Fact]
    public async Task Sign_in_without_any_account_explains_how_to_create_one()
    {
        await using var server = await TestServer.StartAsync(password: null);
        using var response = await server.LoginAsync();
        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "NO_ACCOUNT", response);
        Assert.Contains(
            "JARVIS_ADMIN_PASSWORD_FILE",
            problem.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData("short")]
    public async Task Too_short_password_in_the_file_creates_no_account(string password)
    {
        await using var server = await TestServer.StartAsync(password: password);
        using var response = await server.LoginAsync(password: "short");
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "NO_ACCOUNT", response);
    }

    [Fact]
    public async Task A_new_password_in_the_file_replaces_the_old_and_ends_its_sessions()
    {
        using var data = new TestFolder();
        SignedInUser before;
        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            before = await server.SignInAsync();
        }

        await using var restarted = await TestServer.StartAsync(data: data.Path, password: "another password");
        using var old = await restarted.LoginAsync();
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "LOGIN_REFUSED", old);
        using var me = await restarted.SendAsync(HttpMethod.Get, "/api/auth/me", before.Access);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "NOT_SIGNED_IN", me);
        await restarted.SignInAsync(password: "another password");
    }

    [Fact]
    public async Task Unchanged_password_file_keeps_sessions_across_a_restart()
    {
        using var data = new TestFolder();
        SignedInUser before;
        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            before = await server.SignInAsync();
        }

        await using var restarted = await TestServer.StartAsync(data: data.Path);
        await restarted.SignInAsync();
        using var me = await restarted.SendAsync(HttpMethod.Get, "/api/auth/me", before.Access);
        Assert.Equal(HttpStatusCode.OK, me.StatusCode);
        using var refreshed = await restarted.SendAsync(
            HttpMethod.Post,
            "/api/auth/refresh",
            cookie: before.RefreshCookie
        );
        Assert.Equal(HttpStatusCode.OK, refreshed.StatusCode);
    }

    [Fact]
    public async Task Password_file_allows_emergency_sign_in_when_the_database_cannot_be_opened()
    {
        using var data = new TestFolder();
        await File.WriteAllTextAsync(data.File("jarvis.db"), new string('x', 8192), Cancellation);
        await using var server = await TestServer.StartAsync(data: data.Path);

        using var wrong = await server.LoginAsync(password: "wrong");
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "LOGIN_REFUSED", wrong);
        using var other = await server.LoginAsync(user: "root");
        var refusal = await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "LOGIN_REFUSED", other);
        Assert.StartsWith(
            "The database is unavailable",
            refusal.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
        var session = await server.SignInAsync();
        Assert.True(session.Body.GetProperty("emergency").GetBoolean());
        using var me = await server.SendAsync(HttpMethod.Get, "/api/auth/me", session.Access);
        Assert.True(
            (await me.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("emergency").GetBoolean()
        );
        using var refreshed = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/refresh",
            cookie: session.RefreshCookie
        );
        Assert.Equal(HttpStatusCode.OK, refreshed.StatusCode);
    }

    [Fact]
    public async Task Changed_password_is_kept_until_the_password_file_changes()
    {
        using var data = new TestFolder();
        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            var session = await server.SignInAsync();
            using var changed = await server.SendAsync(
                HttpMethod.Post,
                "/api/auth/password",
                new { current = TestServer.Password, next = "chosen by hand" },
                session.Access
            );
            Assert.Equal(HttpStatusCode.NoContent, changed.StatusCode);
        }

        await using (var restarted = await TestServer.StartAsync(data: data.Path))
        {
            await restarted.SignInAsync(password: "chosen by hand");
        }

        await using var last = await TestServer.StartAsync(data: data.Path, password: "another in the file");
        await last.SignInAsync(password: "another in the file");
    }

    [Fact]
    public async Task Passwords_are_hashed_with_PBKDF2_SHA512_and_210000_rounds_or_more()
    {
        using var data = new TestFolder();
        await using var server = await TestServer.StartAsync(data: data.Path, configure: b =>
            b.Services.PostConfigure<PasswordHasherOptions>(o => o.IterationCount = AuthSetup.PasswordIterations)
        );
        await server.SignInAsync();

        var account = await server.Services.GetRequiredService<AccountStore>().FindAccountAsync("admin", Cancellation);
        var hash = Convert.FromBase64String(account!.PasswordHash);
        Assert.Equal(1, hash[0]);
        Assert.Equal(2u, System.Buffers.Binary.BinaryPrimitives.ReadUInt32BigEndian(hash.AsSpan(1)));
        Assert.InRange(
            System.Buffers.Binary.BinaryPrimitives.ReadUInt32BigEndian(hash.AsSpan(5)),
            210_000u,
            10_000_000u
        );
    }

    [Fact]
    public async Task Signing_key_is_readable_only_by_the_owner()
    {
        using var data = new TestFolder();
        await using var server = await TestServer.StartAsync(data: data.Path);
        await server.SignInAsync();
        Assert.Equal(32, new SecretProtector(data.Path).ReadFile(data.File("signing.key")).Length);
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(
                UnixFileMode.UserRead | UnixFileMode.UserWrite,
                File.GetUnixFileMode(data.File("signing.key"))
            );
        }
    }

    [Fact]
    public async Task No_token_or_password_is_stored_in_plain_text()
    {
        using var data = new TestFolder();
        SignedInUser session;
        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            session = await server.SignInAsync();
        }

        foreach (var file in Directory.GetFiles(data.Path))
        {
            var text = Encoding.Latin1.GetString(await File.ReadAllBytesAsync(file, Cancellation));
            foreach (var secret in (string[])[TestServer.Password, session.Access, session.Refresh, session.Hub])
            {
                Assert.DoesNotContain(secret, text, StringComparison.Ordinal);
            }

            Assert.DoesNotContain(
                Encoding.Latin1.GetString(System.Buffers.Text.Base64Url.DecodeFromChars(session.Refresh)[20..]),
                text,
                StringComparison.Ordinal
            );
        }
    }
}
