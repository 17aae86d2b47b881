using System.Net;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>Account changes that race with a disconnecting client or with another change.</summary>
public sealed class ConcurrentAccountChangeTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Removing_an_account_ends_its_sessions_even_if_the_request_is_aborted()
    {
        await using var server = await TestServer.StartAsync();
        await server.AddAccountAsync("vera", AccountRole.Viewer, "her own password");
        var vera = await server.SignInAsync("vera", "her own password");
        using var aborted = await CancelOnAsync(server, "DELETE ON accounts");

        Assert.Equal(
            UserChangeResult.Success,
            await server
                .Services.GetRequiredService<UserService>()
                .RemoveAsync("vera", "admin", takeWallLinks: false, aborted.Token)
        );

        Assert.True(aborted.IsCancellationRequested);
        using var response = await server.SendAsync(HttpMethod.Get, "/api/auth/me", vera.Access);
        Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
    }

    [Fact]
    public async Task Removing_a_wall_token_ends_its_sessions_even_if_the_request_is_aborted()
    {
        await using var server = await TestServer.StartAsync();
        var admin = await server.SignInAsync();
        var (id, token) = await WallTokenTests.AddAsync(server, admin, new { name = "Kitchen" });
        var wall = await WallTokenTests.SignInAsync(server, token);
        using var aborted = await CancelOnAsync(server, "DELETE ON wall_tokens");

        Assert.True(
            await server
                .Services.GetRequiredService<WallTokenService>()
                .RemoveAsync(Guid.Parse(id.ToString()), "admin", aborted.Token)
        );

        Assert.True(aborted.IsCancellationRequested);
        using var response = await server.SendAsync(HttpMethod.Get, "/api/auth/me", wall.Access);
        Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
    }

    [Fact]
    public async Task Cleanup_ends_sessions_of_deleted_accounts_and_changed_roles()
    {
        await using var server = await TestServer.StartAsync();
        var admin = await server.SignInAsync();
        foreach (var name in (string[])["gone", "changed", "same"])
        {
            await server.AddAccountAsync(name, AccountRole.Viewer, "some password");
        }

        var sessionService = server.Services.GetRequiredService<SessionService>();
        var (gone, changed, same) = (
            await server.SignInAsync("gone", "some password"),
            await server.SignInAsync("changed", "some password"),
            await server.SignInAsync("same", "some password")
        );
        var store = server.Services.GetRequiredService<AccountStore>();
        Assert.True(await store.RemoveAsync("gone", Cancellation));
        Assert.NotNull(await store.UpdateAsync("changed", AccountRole.Operator, null, null, Cancellation));

        await sessionService.EndExpiredAsync(Cancellation);

        Assert.Null(await sessionService.FindByAccessTokenAsync(gone.Access, Cancellation));
        Assert.Null(await sessionService.FindByAccessTokenAsync(changed.Access, Cancellation));
        Assert.NotNull(await sessionService.FindByAccessTokenAsync(same.Access, Cancellation));
        Assert.NotNull(await sessionService.FindByAccessTokenAsync(admin.Access, Cancellation));
    }

    [Fact]
    public async Task Password_set_by_an_administrator_is_not_overwritten_by_a_concurrent_change()
    {
        var hasher = new InterceptingHasher();
        await using var server = await TestServer.StartAsync(configure: b =>
            b.Services.Replace(ServiceDescriptor.Singleton<IPasswordHasher<Account>>(hasher))
        );
        await server.AddAccountAsync("vera", AccountRole.Viewer, "her own password");
        var vera = await server.SignInAsync("vera", "her own password");
        hasher.AfterNextVerification = () =>
            server
                .Services.GetRequiredService<UserService>()
                .UpdateAsync("vera", null, "what admin says", null, keepAccess: false, "admin", Cancellation)
                .GetAwaiter()
                .GetResult();

        using var change = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/password",
            new { current = "her own password", next = "of a thief" },
            vera.Access
        );

        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PASSWORD_WRONG", change);
        await server.SignInAsync("vera", "what admin says");
    }

    [Fact]
    public async Task Removed_administrator_is_not_recreated_from_an_unchanged_password_file()
    {
        using var data = new TestFolder();
        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            var admin = await server.SignInAsync();
            await server.AddAccountAsync("mira", AccountRole.Admin, "some password");
            var mira = await server.SignInAsync("mira", "some password");
            using var removed = await server.SendAsync(HttpMethod.Delete, "/api/users/admin", mira.Access);
            Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        }

        await using (var restarted = await TestServer.StartAsync(data: data.Path))
        {
            using var refused = await restarted.LoginAsync();
            await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "LOGIN_REFUSED", refused);
        }

        await using var withNewFile = await TestServer.StartAsync(data: data.Path, password: "another in the file");
        await withNewFile.SignInAsync(password: "another in the file");
        var log = withNewFile.Services.GetRequiredService<EventLog>();
        await log.AppendAsync(
            new()
            {
                Type = "test.marker",
                Severity = Severity.Info,
                Source = Source.System,
                Summary = "marker",
            },
            Cancellation
        );
        var events = await log.ReadAsync(new EventQuery { Limit = 500 }, Cancellation);
        Assert.Equal(
            2,
            events.Items.Count(e =>
                e.Event.Summary == "The administrator account admin was created from the password file"
            )
        );
    }

    /// <summary>
    /// Returns a token that is cancelled inside the transaction, as if the client disconnected at that moment.
    /// </summary>
    private static async Task<CancellationTokenSource> CancelOnAsync(TestServer server, string triggerEvent)
    {
        var aborted = new CancellationTokenSource();
        await server
            .Services.GetRequiredService<AppDb>()
            .WriteAsync(
                connection =>
                {
                    connection.CreateFunction("leave", () =>
                    {
                        aborted.Cancel();
                        return 1;
                    });
                    using var command = connection.CreateCommand();
                    command.CommandText = $"CREATE TEMP TRIGGER leaves AFTER {triggerEvent} BEGIN SELECT leave(); END";
                    command.ExecuteNonQuery();
                },
                Cancellation
            );
        return aborted;
    }

    private sealed class InterceptingHasher : IPasswordHasher<Account>
    {
        private readonly PasswordHasher<Account> _inner = new(
            Microsoft.Extensions.Options.Options.Create(new PasswordHasherOptions { IterationCount = 1_000 })
        );
        private Action? _callback;

        public Action? AfterNextVerification
        {
            set => _callback = value;
        }

        public string HashPassword(Account user, string password) => _inner.HashPassword(user, password);

        public PasswordVerificationResult VerifyHashedPassword(
            Account user,
            string hashedPassword,
            string providedPassword
        )
        {
            var result = _inner.VerifyHashedPassword(user, hashedPassword, providedPassword);
            Interlocked.Exchange(ref _callback, null)?.Invoke();
            return result;
        }
    }
}
