using System.Net;
using System.Net.Http.Json;
using System.Text.Json;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>The safety gate while the accounts database cannot be opened.</summary>
public sealed class EmergencyGateTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Kill_switch_works_and_is_audited_after_emergency_sign_in()
    {
        using var data = new TestFolder();
        await File.WriteAllTextAsync(data.File("jarvis.db"), new string('x', 8192), Cancellation);
        await using var server = await TestServer.StartAsync(data: data.Path);
        var session = await server.SignInAsync();
        Assert.True(session.Body.GetProperty("emergency").GetBoolean());

        foreach (var active in new[] { true, false })
        {
            using var response = await server.SendAsync(
                HttpMethod.Put,
                "/api/monitor/killswitch",
                new { active },
                session.Access
            );
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            Assert.Equal(
                active,
                (await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("active").GetBoolean()
            );
        }

        var verdicts = (await KeywordTests.GetJsonAsync(server, "/api/audit", session.Access))
            .GetProperty("items")
            .EnumerateArray()
            .Select(r => r.GetProperty("verdict").GetString());
        Assert.Equal(["KILL_OFF", "KILL_ON"], verdicts);
    }

    [Fact]
    public async Task Break_glass_still_requires_the_password_and_api_keys_are_rejected()
    {
        using var data = new TestFolder();
        string key;
        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            key = await ApiKeyTests.AddAsync(
                server,
                (await server.SignInAsync()).Access,
                new
                {
                    name = "robot",
                    role = "operator",
                    ceiling = "yellow",
                }
            );
        }

        foreach (var file in Directory.EnumerateFiles(data.Path, "jarvis.db*"))
        {
            File.Delete(file);
        }

        await File.WriteAllTextAsync(data.File("jarvis.db"), new string('x', 8192), Cancellation);
        await using var restarted = await TestServer.StartAsync(data: data.Path);
        var session = await restarted.SignInAsync();
        Assert.True(session.Body.GetProperty("emergency").GetBoolean());

        using var wrong = await restarted.SendAsync(
            HttpMethod.Post,
            "/api/break-glass",
            new { password = "wrong", reason = "the database is gone" },
            session.Access
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PASSWORD_WRONG", wrong);
        using var correct = await restarted.SendAsync(
            HttpMethod.Post,
            "/api/break-glass",
            new { password = TestServer.Password, reason = "the database is gone" },
            session.Access
        );
        Assert.Equal(HttpStatusCode.OK, correct.StatusCode);
        using var call = await restarted.SendAsync(HttpMethod.Get, "/api/tools", key);
        Assert.Equal(HttpStatusCode.Unauthorized, call.StatusCode);
    }
}
