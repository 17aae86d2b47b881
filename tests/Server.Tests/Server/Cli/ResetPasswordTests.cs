using System.Net;
using Jarvis.Platform.Auth;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Server.Cli;

[WithWorkers(WorkerGroups.All)]
public sealed class ResetPasswordTests : IDisposable
{
    private const string NewPassword = "another password";
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task On_a_running_server_the_new_password_applies_immediately_and_ends_open_sessions()
    {
        await using var server = await TestServer.StartAsync(data: _folder.Path);
        await server.AddAccountAsync("vera", AccountRole.Viewer, "her own password");
        var admin = await server.SignInAsync();
        var vera = await server.SignInAsync("vera", "her own password");
        var session = await server
            .Services.GetRequiredService<SessionService>()
            .FindByAccessTokenAsync(vera.Access, Cancellation);
        var ended = new TaskCompletionSource();
        using var registration = session!.Ended.Register(() => ended.SetResult());

        var run = await CliRun.ExecuteWithInputAsync(
            NewPassword + "\n",
            "admin",
            "reset-password",
            "--user",
            "vera",
            "--data",
            _folder.Path
        );

        Assert.Equal((0, ""), (run.Code, run.Error));
        Assert.DoesNotContain(NewPassword, run.Output, StringComparison.Ordinal);
        await ended.Task.WaitAsync(TestTimeout.Hang, Cancellation);
        using var old = await server.SendAsync(HttpMethod.Post, "/api/auth/refresh", cookie: vera.RefreshCookie);
        Assert.Equal(HttpStatusCode.Unauthorized, old.StatusCode);
        using var other = await server.SendAsync(HttpMethod.Get, "/api/auth/me", admin.Access);
        Assert.Equal(HttpStatusCode.OK, other.StatusCode);
        await server.SignInAsync("vera", NewPassword);
        Assert.DoesNotContain(server.Log.All, l => l.Contains(NewPassword, StringComparison.Ordinal));
    }

    [Fact]
    public async Task On_a_stopped_server_the_new_password_applies_at_the_next_start_and_the_password_file_is_updated()
    {
        var file = _folder.File("admin-password");
        await File.WriteAllTextAsync(file, TestServer.Password, Cancellation);
        SignedInUser session;
        await using (
            var server = await TestServer.StartAsync([("Auth:AdminPasswordFile", file)], _folder.Path, password: null)
        )
        {
            session = await server.SignInAsync();
        }

        await File.WriteAllTextAsync(_folder.File("next"), NewPassword + "\n", Cancellation);

        var run = await CliRun.ExecuteAsync(
            "admin",
            "reset-password",
            "--password-file",
            _folder.File("next"),
            "--data",
            _folder.Path
        );

        Assert.Equal((0, ""), (run.Code, run.Error));
        SignedInUser newSession;
        await using (
            var restarted = await TestServer.StartAsync(
                [("Auth:AdminPasswordFile", file)],
                _folder.Path,
                password: null
            )
        )
        {
            using var old = await restarted.SendAsync(
                HttpMethod.Post,
                "/api/auth/refresh",
                cookie: session.RefreshCookie
            );
            Assert.Equal(HttpStatusCode.Unauthorized, old.StatusCode);
            newSession = await restarted.SignInAsync("admin", NewPassword);
            Assert.DoesNotContain(restarted.Log.All, l =>
                l.Contains("from the password file", StringComparison.Ordinal)
            );
        }

        await using var third = await TestServer.StartAsync(
            [("Auth:AdminPasswordFile", file)],
            _folder.Path,
            password: null
        );
        using var refreshed = await third.SendAsync(
            HttpMethod.Post,
            "/api/auth/refresh",
            cookie: newSession.RefreshCookie
        );
        Assert.Equal(HttpStatusCode.OK, refreshed.StatusCode);
    }

    [Fact]
    public async Task A_password_file_unknown_to_the_command_does_not_restore_the_old_password()
    {
        var file = _folder.File("named-in-the-unit");
        await File.WriteAllTextAsync(file, TestServer.Password, Cancellation);
        (string, string)[] settings = [("Auth:AdminPasswordFile", file)];
        await using (var server = await TestServer.StartAsync(settings, _folder.Path, password: null))
        {
            await server.SignInAsync();
        }

        var run = await CliRun.ExecuteWithInputAsync(
            NewPassword + "\n",
            "admin",
            "reset-password",
            "--data",
            _folder.Path
        );

        Assert.Equal((0, ""), (run.Code, run.Error));
        await using var restarted = await TestServer.StartAsync(settings, _folder.Path, password: null);
        using var old = await restarted.LoginAsync();
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "LOGIN_REFUSED", old);
        await restarted.SignInAsync("admin", NewPassword);
    }

    [Fact]
    public async Task An_unwritable_password_file_is_reported_and_does_not_restore_the_old_password()
    {
        var file = _folder.File("admin-password");
        await File.WriteAllTextAsync(file, TestServer.Password, Cancellation);
        (string, string)[] settings = [("Auth:AdminPasswordFile", file)];
        await using (var server = await TestServer.StartAsync(settings, _folder.Path, password: null))
        {
            await server.SignInAsync();
        }

        CliRun run;
        // A file lock also blocks root, which file modes do not.
        await using (new FileStream(file, FileMode.Open, FileAccess.ReadWrite, FileShare.None))
        {
            run = await CliRun.ExecuteWithInputAsync(
                NewPassword + "\n",
                "admin",
                "reset-password",
                "--data",
                _folder.Path
            );
        }

        Assert.Equal(0, run.Code);
        Assert.Contains($"the password was changed, but {file} could not be", run.Error, StringComparison.Ordinal);
        await using var restarted = await TestServer.StartAsync(settings, _folder.Path, password: null);
        using var old = await restarted.LoginAsync();
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "LOGIN_REFUSED", old);
        await restarted.SignInAsync("admin", NewPassword);
    }

    [Fact]
    public async Task Other_lines_of_the_password_file_are_preserved()
    {
        var file = _folder.File("admin-password");
        await File.WriteAllTextAsync(file, $"{TestServer.Password}\nkept for the next of us\n", Cancellation);
        await using (
            var server = await TestServer.StartAsync([("Auth:AdminPasswordFile", file)], _folder.Path, password: null)
        )
        {
            await server.SignInAsync();
        }

        Assert.Equal(
            0,
            (
                await CliRun.ExecuteWithInputAsync(
                    NewPassword + "\n",
                    "admin",
                    "reset-password",
                    "--data",
                    _folder.Path
                )
            ).Code
        );
        Assert.Equal([NewPassword, "kept for the next of us"], await File.ReadAllLinesAsync(file, Cancellation));
    }

    [Theory]
    [InlineData("nobody", "a good password", "there is no account 'nobody'")]
    [InlineData("admin", "short", "the password has 5 characters, but must have 8 to 1024")]
    [InlineData("admin", "", "the password has 0 characters, but must have 8 to 1024")]
    public async Task An_unknown_user_or_invalid_password_changes_nothing(string user, string password, string reason)
    {
        await using var server = await TestServer.StartAsync(data: _folder.Path);
        var session = await server.SignInAsync();
        var run = await CliRun.ExecuteWithInputAsync(
            password,
            "admin",
            "reset-password",
            "--user",
            user,
            "--data",
            _folder.Path
        );
        Assert.Equal(1, run.Code);
        Assert.Contains(reason, run.Error, StringComparison.Ordinal);
        using var response = await server.SendAsync(HttpMethod.Get, "/api/auth/me", session.Access);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Fact]
    public async Task A_folder_without_a_database_is_reported()
    {
        var run = await CliRun.ExecuteWithInputAsync(NewPassword, "admin", "reset-password", "--data", _folder.Path);
        Assert.Equal(1, run.Code);
        Assert.Contains("there is no jarvis.db", run.Error, StringComparison.Ordinal);
    }
}
