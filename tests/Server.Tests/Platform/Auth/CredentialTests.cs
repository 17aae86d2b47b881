using System.Net;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>What ends the API key, the connected app and the wall link of the administrator ada.</summary>
[WithWorkers(WorkerGroups.Apps | WorkerGroups.Other)]
public sealed class CredentialTests
{
    private const string NewPassword = "another password";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(null)]
    [InlineData(true)]
    public async Task A_reset_revokes_everything_unless_access_is_kept(bool? keepAccess)
    {
        await using var server = await TestServer.StartAsync();
        var ada = await AdaAccess.CreateAsync(server);
        var display = await WallTokenTests.SignInAsync(server, ada.WallToken);

        await SendAsAdminAsync(server, HttpMethod.Patch, "/api/users/ada", new { password = NewPassword, keepAccess });

        var isKept = keepAccess is true;
        Assert.Equal((isKept, isKept, isKept), await ada.TryAsync());
        using var read = await server.SendAsync(HttpMethod.Get, "/api/clusters", display.Access);
        Assert.Equal(isKept, read.IsSuccessStatusCode);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_reset_from_the_command_line_does_the_same(bool keepAccess)
    {
        using var folder = new TestFolder();
        await using var server = await TestServer.StartAsync(data: folder.Path);
        var ada = await AdaAccess.CreateAsync(server);

        var revoked = PasswordReset.Apply(new(folder.Path), "ada", NewPassword, keepAccess, server.Time);

        Assert.Equal(keepAccess ? 0 : 3, revoked!.Count);
        Assert.Equal((keepAccess, keepAccess, keepAccess), await ada.TryAsync());
    }

    [Theory]
    [InlineData(null)]
    [InlineData(true)]
    public async Task An_own_change_revokes_only_connected_apps(bool? keepAccess)
    {
        await using var server = await TestServer.StartAsync();
        var ada = await AdaAccess.CreateAsync(server);

        using var changed = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/password",
            new
            {
                current = TestServer.Password,
                next = NewPassword,
                keepAccess,
            },
            ada.Session.Access
        );

        Assert.Equal(HttpStatusCode.NoContent, changed.StatusCode);
        Assert.Equal((true, keepAccess is true, true), await ada.TryAsync());
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("?takeWallLinks=true", true)]
    public async Task Deletion_revokes_wall_links_unless_they_are_taken_over(string query, bool isTakenOver)
    {
        await using var server = await TestServer.StartAsync();
        var ada = await AdaAccess.CreateAsync(server);
        var display = await WallTokenTests.SignInAsync(server, ada.WallToken);
        var admin = await server.SignInAsync();

        var references = await UsersTests.GetAsync(server, "/api/references?kind=user&id=ada", admin);
        var effects = references.EnumerateArray().Select(r => $"{r.GetProperty("setting")}: {r.GetProperty("effect")}");
        Assert.Equal(3, references.GetArrayLength());
        Assert.Contains("API key ci: It will be revoked.", effects);
        Assert.Contains("Wall link Kitchen: It will be revoked, unless you take it over.", effects);
        using var removed = await server.SendAsync(HttpMethod.Delete, "/api/users/ada" + query, admin.Access);

        Assert.Equal((false, false, isTakenOver), await ada.TryAsync());
        using var read = await server.SendAsync(HttpMethod.Get, "/api/clusters", display.Access);
        Assert.Equal(isTakenOver, read.IsSuccessStatusCode);
        var links = (await UsersTests.GetAsync(server, "/api/wall", admin)).EnumerateArray();
        Assert.Equal(isTakenOver ? "admin" : "", string.Concat(links.Select(link => link.GetProperty("owner"))));
    }

    [Fact]
    public async Task A_wall_link_shows_nothing_once_its_owner_has_a_scope()
    {
        await using var server = await TestServer.StartAsync();
        var ada = await AdaAccess.CreateAsync(server);
        var display = await WallTokenTests.SignInAsync(server, ada.WallToken);
        string[] pools = ["lab"];

        await SendAsAdminAsync(
            server,
            HttpMethod.Patch,
            "/api/users/ada",
            new { role = "viewer", scope = new { pools } }
        );
        await server.Time.StepAsync(TimeSpan.FromSeconds(30));

        Assert.False((await ada.TryAsync()).Wall);
        using var read = await server.SendAsync(HttpMethod.Get, "/api/clusters", display.Access);
        Assert.Equal(HttpStatusCode.Unauthorized, read.StatusCode);
    }

    [Fact]
    public async Task Single_sign_on_access_is_suspended_after_30_days_and_a_warning_and_resumes_with_a_sign_in()
    {
        await using var server = await TestServer.StartAsync();
        var ada = await AdaAccess.CreateAsync(server);
        await server
            .Services.GetRequiredService<AppDb>()
            .WriteAsync(db => db.Run("UPDATE accounts SET password_hash = '' WHERE name = 'ada'"), Cancellation);

        await server.Time.StepAsync(TimeSpan.FromDays(22));
        Assert.Empty(await ListEventsAsync(server));
        await server.Time.StepAsync(TimeSpan.FromDays(2));
        await server.Time.StepAsync(TimeSpan.FromDays(1));
        Assert.Equal(["sso.sign-in-due"], await ListEventsAsync(server));
        Assert.Equal((true, true, true), await ada.TryAsync());

        await server.Time.StepAsync(TimeSpan.FromDays(6));
        Assert.Equal(["sso.access-suspended", "sso.sign-in-due"], await ListEventsAsync(server));
        Assert.Equal((false, false, false), await ada.TryAsync());
        using var refused = await server.SendAsync(HttpMethod.Get, "/api/tools", ada.Key);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "KEY_SUSPENDED", refused);

        await server
            .Services.GetRequiredService<SessionService>()
            .StartSsoAsync(
                "ada",
                AccountRole.Admin,
                server.Time.GetUtcNow().AddHours(12),
                new("::1", ""),
                Cancellation
            );
        Assert.Equal((true, true, true), await ada.TryAsync());
    }

    [Fact]
    public async Task Single_sign_on_access_that_is_overdue_at_an_upgrade_is_suspended_7_days_after_the_warning()
    {
        await using var server = await TestServer.StartAsync();
        var ada = await AdaAccess.CreateAsync(server);
        await server
            .Services.GetRequiredService<AppDb>()
            .WriteAsync(
                db => db.Run("UPDATE accounts SET password_hash = '', seen_at = 0 WHERE name = 'ada'"),
                Cancellation
            );
        Assert.Equal((true, true, true), await ada.TryAsync());

        await server.Time.StepAsync(TimeSpan.FromMinutes(15));
        await server.Time.StepAsync(TimeSpan.FromDays(7) - TimeSpan.FromMinutes(20));
        Assert.Equal(["sso.sign-in-due"], await ListEventsAsync(server));
        Assert.Equal((true, true, true), await ada.TryAsync());

        await server.Time.StepAsync(TimeSpan.FromHours(1));
        Assert.Equal(["sso.access-suspended", "sso.sign-in-due"], await ListEventsAsync(server));
        Assert.Equal((false, false, false), await ada.TryAsync());
    }

    private static async Task<List<string>> ListEventsAsync(TestServer server)
    {
        var page = await server.Services.GetRequiredService<EventLog>().ReadAsync(new() { Type = "sso" }, Cancellation);
        return [.. page.Items.Select(row => row.Event.Type)];
    }

    private static async Task SendAsAdminAsync(TestServer server, HttpMethod method, string path, object body)
    {
        using var response = await server.SendAsync(method, path, body, (await server.SignInAsync()).Access);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }
}
