using System.Net;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Server.Cli;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.All)]
public sealed class SecondFactorSignInTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Each_code_signs_in_once_and_the_password_alone_does_not()
    {
        await using var server = await TestServer.StartAsync([("Auth:FailuresPerAccount", "100")]);
        var earlier = await server.SignInAsync();
        var client = new FactorClient(server, (await server.SignInAsync()).Access);
        var (secret, recoveryCodes) = await client.AddTotpAsync();
        Assert.Equal(HttpStatusCode.Unauthorized, await GetStatusAsync(server, earlier));

        using var passwordOnly = await server.LoginAsync();
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SECOND_FACTOR_REQUIRED", passwordOnly);
        Assert.False(passwordOnly.Headers.Contains("Set-Cookie"));
        using var wrongPassword = await server.LoginAsync(password: "wrong");
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "LOGIN_REFUSED", wrongPassword);
        using var enrollmentCode = await client.LoginAsync(client.GetCode(secret));
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SECOND_FACTOR_WRONG", enrollmentCode);

        foreach (var code in new[] { client.GetCode(secret, steps: 1), recoveryCodes[0] })
        {
            var statuses = await Task.WhenAll(
                Enumerable
                    .Range(0, 3)
                    .Select(async _ =>
                    {
                        using var response = await client.LoginAsync(code);
                        return response.StatusCode;
                    })
            );
            Assert.Equal(
                [HttpStatusCode.OK, HttpStatusCode.Unauthorized, HttpStatusCode.Unauthorized],
                statuses.Order()
            );
        }

        Assert.DoesNotContain(server.Log.All, line =>
            recoveryCodes.Append(secret).Any(text => line.Contains(text, StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task Wrong_codes_stay_throttled_after_a_restart()
    {
        string secret;
        DateTimeOffset now;
        await using (var server = await TestServer.StartAsync(data: _folder.Path))
        {
            var client = new FactorClient(server, (await server.SignInAsync()).Access);
            (secret, _) = await client.AddTotpAsync();
            for (var i = 0; i < TotpCodes.FreeAttempts; i++)
            {
                using var wrong = await client.LoginAsync(client.GetCode(secret));
                await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SECOND_FACTOR_WRONG", wrong);
            }

            now = server.Time.GetUtcNow();
        }

        await using var restarted = await TestServer.StartAsync(data: _folder.Path, now: now);
        var browser = new FactorClient(restarted);
        using var blocked = await browser.LoginAsync(browser.GetCode(secret, steps: 1));
        await ProblemResponse.AssertAsync(HttpStatusCode.TooManyRequests, "LOGIN_THROTTLED", blocked);
        restarted.Time.Advance(TimeSpan.FromSeconds(31));
        using var allowed = await browser.LoginAsync(browser.GetCode(secret));
        Assert.Equal(HttpStatusCode.OK, allowed.StatusCode);
    }

    [Fact]
    public async Task Passkey_signs_in_once_per_challenge_and_needs_a_host_name()
    {
        await using var server = await TestServer.StartAsync();
        var admin = (await server.SignInAsync()).Access;
        const string SetupPath = "/api/auth/factors/passkeys/setup";
        using var byAddress = await server.SendAsync(HttpMethod.Post, SetupPath, FactorClient.Password, admin);
        await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "PASSKEY_HOST", byAddress);
        var client = new FactorClient(server, admin);
        using var wrongPassword = await client.SendAsync(SetupPath, new { password = "wrong" });
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PASSWORD_WRONG", wrongPassword);
        using var authenticator = new SoftwareAuthenticator(client.Origin);
        await client.AddPasskeyAsync(authenticator);

        using var prompt = await client.LoginAsync();
        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SECOND_FACTOR_REQUIRED", prompt);
        var passkey = FactorClient.Respond(
            problem.GetProperty("secondFactor").GetProperty("passkey"),
            authenticator.Sign
        );
        using var first = await client.LoginAsync(passkey: passkey);
        Assert.Equal(HttpStatusCode.OK, first.StatusCode);
        using var replay = await client.LoginAsync(passkey: passkey);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SECOND_FACTOR_WRONG", replay);
    }

    [Fact]
    public async Task User_without_a_required_factor_can_only_enroll_also_after_a_restart()
    {
        SignedInUser restricted;
        DateTimeOffset now;
        await using (var first = await TestServer.StartAsync(data: _folder.Path))
        {
            var admin = new FactorClient(first, (await first.SignInAsync()).Access);
            await first.AddAccountAsync("olga", AccountRole.Operator, TestServer.Password);
            var earlier = await first.SignInAsync("olga");
            using var ownRole = await admin.SetPolicyAsync(["admin"]);
            await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "NO_SECOND_FACTOR", ownRole);
            using var devices = await admin.SetPolicyAsync(["device"]);
            await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "SECOND_FACTOR_ROLE", devices);
            using var saved = await admin.SetPolicyAsync(["operator"]);
            Assert.Equal(HttpStatusCode.NoContent, saved.StatusCode);
            Assert.Equal(HttpStatusCode.Unauthorized, await GetStatusAsync(first, earlier));
            restricted = await first.SignInAsync("olga");
            Assert.True(restricted.Body.GetProperty("enrollmentRequired").GetBoolean());
            now = first.Time.GetUtcNow();
        }

        await using var server = await TestServer.StartAsync(data: _folder.Path, now: now);
        Assert.Equal(
            [
                "api/auth/factors",
                "api/auth/factors/passkeys",
                "api/auth/factors/passkeys/setup",
                "api/auth/factors/totp",
                "api/auth/factors/totp/setup",
            ],
            server
                .Services.GetRequiredService<EndpointDataSource>()
                .Endpoints.OfType<RouteEndpoint>()
                .Where(e => e.Metadata.GetMetadata<AllowBeforeEnrollmentMetadata>() is not null)
                .Where(e => e.Metadata.GetMetadata<IAllowAnonymous>() is null)
                .Select(e => e.RoutePattern.RawText!.Trim('/'))
                .Order(StringComparer.Ordinal)
        );
        foreach (var path in new[] { "/api/auth/me", "/api/clusters", "/api/tools", "/api/approvals", "/api/events" })
        {
            using var response = await server.SendAsync(HttpMethod.Get, path, restricted.Access);
            await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "ENROLLMENT_REQUIRED", response);
        }

        using var hub = await server.SendAsync(
            HttpMethod.Post,
            "/hubs/cluster/negotiate",
            cookie: restricted.HubCookie
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "ENROLLMENT_REQUIRED", hub);

        var olga = new FactorClient(server, restricted.Access);
        await olga.AddTotpAsync();
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(server, restricted));
        using var removal = await olga.SendAsync("/api/auth/factors/totp/remove", FactorClient.Password);
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "LAST_SECOND_FACTOR", removal);

        var administrator = new FactorClient(server, (await server.SignInAsync()).Access);
        await administrator.SucceedAsync("/api/auth/users/olga/reset-factors", FactorClient.Password);
        Assert.Equal(HttpStatusCode.Unauthorized, await GetStatusAsync(server, restricted));
        Assert.True((await server.SignInAsync("olga")).Body.GetProperty("enrollmentRequired").GetBoolean());
    }

    [Fact]
    public async Task Command_resets_the_factors_and_ends_the_sessions_of_a_running_server()
    {
        await using var server = await TestServer.StartAsync(data: _folder.Path);
        var session = await server.SignInAsync();
        await new FactorClient(server, session.Access).AddTotpAsync();

        var unknown = await CliRun.ExecuteAsync("admin", "reset-factors", "--user", "nobody", "--data", _folder.Path);
        Assert.Equal((1, "jarvis: there is no account 'nobody'."), (unknown.Code, unknown.Error.Trim()));
        var run = await CliRun.ExecuteAsync("admin", "reset-factors", "--data", _folder.Path);

        Assert.Equal((0, ""), (run.Code, run.Error));
        await Polling.UntilAsync("the end of the session", async () =>
            await GetStatusAsync(server, session) is HttpStatusCode.Unauthorized
        );

        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(server, await server.SignInAsync()));
    }

    [Fact]
    public async Task A_reset_while_the_server_is_stopped_is_completed_at_its_next_start()
    {
        await using (var stopped = await TestServer.StartAsync(data: _folder.Path))
        {
            await new FactorClient(stopped, (await stopped.SignInAsync()).Access).AddTotpAsync();
        }

        Assert.Equal(0, (await CliRun.ExecuteAsync("admin", "reset-factors", "--data", _folder.Path)).Code);

        await using var server = await TestServer.StartAsync(data: _folder.Path);
        var events = server.Services.GetRequiredService<EventLog>();
        await Polling.UntilAsync("the reset, which also ends chat links", async () =>
            (await events.ReadAsync(new() { Type = "mfa.reset" }, TestContext.Current.CancellationToken)).Items.Count
            == 1
        );
    }

    [Fact]
    public async Task Emergency_sign_in_needs_the_console_code_if_the_administrator_has_a_factor()
    {
        await using (var server = await TestServer.StartAsync(data: _folder.Path))
        {
            await new FactorClient(server, (await server.SignInAsync()).Access).AddTotpAsync();
        }

        File.Delete(_folder.File("jarvis.db-wal"));
        File.Delete(_folder.File("jarvis.db-shm"));
        await File.WriteAllTextAsync(_folder.File("jarvis.db"), new string('x', 8192), Cancellation);
        await using var restarted = await TestServer.StartAsync(data: _folder.Path);
        using var response = await restarted.LoginAsync();
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "EMERGENCY_CODE", response);
    }

    private static async Task<HttpStatusCode> GetStatusAsync(TestServer server, SignedInUser user)
    {
        using var response = await server.SendAsync(HttpMethod.Get, "/api/auth/me", user.Access);
        return response.StatusCode;
    }
}
