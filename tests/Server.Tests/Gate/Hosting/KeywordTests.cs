using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Gate.Hosting;
using Jarvis.Server.Tests.Server.Cli;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Jarvis.Server.Tests.Gate.Hosting;

[WithWorkers(WorkerGroups.All)]
public sealed class KeywordTests
{
    private const string Keyword = "correct horse";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Administrator_sets_and_clears_the_keyword_with_the_password()
    {
        await using var server = await TestServer.StartAsync();
        var admin = (await server.SignInAsync()).Access;
        Assert.False(await IsSetAsync(server, admin));
        Assert.False(await IsSetupStepDoneAsync(server, admin));

        await AssertRefusedAsync(
            server,
            HttpStatusCode.Forbidden,
            "PASSWORD_WRONG",
            new { password = "not the password", keyword = Keyword },
            admin
        );
        await AssertRefusedAsync(
            server,
            HttpStatusCode.BadRequest,
            "DENY_ARGS",
            new { password = TestServer.Password, keyword = "short" },
            admin
        );
        using (
            var missingKeyword = await server.SendAsync(
                HttpMethod.Put,
                "/api/keyword",
                new { password = TestServer.Password },
                admin
            )
        )
        {
            Assert.Equal(HttpStatusCode.BadRequest, missingKeyword.StatusCode);
        }

        Assert.False(await IsSetAsync(server, admin));

        using (
            var set = await server.SendAsync(
                HttpMethod.Put,
                "/api/keyword",
                new { password = TestServer.Password, keyword = Keyword },
                admin
            )
        )
        {
            Assert.Equal(HttpStatusCode.OK, set.StatusCode);
        }

        Assert.True(await IsSetAsync(server, admin));
        Assert.True(await IsSetupStepDoneAsync(server, admin));
        using (
            var cleared = await server.SendAsync(
                HttpMethod.Put,
                "/api/keyword",
                new { password = TestServer.Password, keyword = (string?)null },
                admin
            )
        )
        {
            Assert.Equal(HttpStatusCode.OK, cleared.StatusCode);
        }

        Assert.False(await IsSetAsync(server, admin));
        Assert.DoesNotContain(Keyword, string.Concat(server.Log.All), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Password_guesses_are_throttled_like_sign_ins()
    {
        await using var server = await TestServer.StartAsync();
        var admin = (await server.SignInAsync()).Access;
        HttpStatusCode last = default;
        for (var i = 0; i < 20 && last != HttpStatusCode.TooManyRequests; i++)
        {
            using var response = await server.SendAsync(
                HttpMethod.Put,
                "/api/keyword",
                new { password = $"guess {i}", keyword = Keyword },
                admin
            );
            last = response.StatusCode;
        }

        Assert.Equal(HttpStatusCode.TooManyRequests, last);
        await AssertRefusedAsync(
            server,
            HttpStatusCode.TooManyRequests,
            "LOGIN_THROTTLED",
            new { password = TestServer.Password, keyword = Keyword },
            admin
        );
        Assert.False(await IsSetAsync(server, admin));
    }

    [Fact]
    public async Task Reset_command_clears_the_keyword_whether_or_not_the_server_is_running()
    {
        using var data = new TestFolder();
        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            var admin = (await server.SignInAsync()).Access;
            (
                await server.SendAsync(
                    HttpMethod.Put,
                    "/api/keyword",
                    new { password = TestServer.Password, keyword = Keyword },
                    admin
                )
            ).Dispose();
            Assert.True(await IsSetAsync(server, admin));
            var run = await CliRun.ExecuteWithInputAsync("", "keyword", "reset", "--data", data.Path);
            Assert.True(run.Code == 0, run.Error);
            Assert.False(await IsSetAsync(server, admin));
            var verdicts = (await GetJsonAsync(server, "/api/audit", admin))
                .GetProperty("items")
                .EnumerateArray()
                .Select(r => $"{r.GetProperty("kind").GetString()} {r.GetProperty("verdict").GetString()}");
            Assert.Equal(["host KEYWORD_CLEARED", "operator KEYWORD_SET"], verdicts);
            (
                await server.SendAsync(
                    HttpMethod.Put,
                    "/api/keyword",
                    new { password = TestServer.Password, keyword = Keyword },
                    admin
                )
            ).Dispose();
        }

        Assert.Contains(
            "when it starts",
            (await CliRun.ExecuteWithInputAsync("", "keyword", "reset", "--data", data.Path)).Output,
            StringComparison.Ordinal
        );
        await using var restarted = await TestServer.StartAsync(data: data.Path);
        restarted.Services.GetServices<IHostedService>().OfType<PassphraseResetWatcher>().Single().ProcessSignalFile();
        Assert.False(await IsSetAsync(restarted, (await restarted.SignInAsync()).Access));
        Assert.False(File.Exists(data.File(PassphraseResetWatcher.SignalFileName)));
    }

    [Fact]
    public async Task Reset_command_reports_a_missing_database()
    {
        using var data = new TestFolder();
        var run = await CliRun.ExecuteWithInputAsync("", "keyword", "reset", "--data", data.Path);
        Assert.Equal(1, run.Code);
        Assert.Contains("no safety.db", run.Error, StringComparison.Ordinal);
    }

    internal static async Task<JsonElement> GetJsonAsync(TestServer server, string path, string bearer)
    {
        using var response = await server.SendAsync(HttpMethod.Get, path, bearer);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
    }

    private static async Task<bool> IsSetAsync(TestServer server, string bearer) =>
        (await GetJsonAsync(server, "/api/keyword", bearer)).GetProperty("set").GetBoolean();

    private static async Task<bool> IsSetupStepDoneAsync(TestServer server, string bearer) =>
        (await GetJsonAsync(server, "/api/setup", bearer))
            .GetProperty("steps")
            .EnumerateArray()
            .Single(s => s.GetProperty("id").GetString() == "keyword")
            .GetProperty("done")
            .GetBoolean();

    private static async Task AssertRefusedAsync(
        TestServer server,
        HttpStatusCode status,
        string code,
        object body,
        string bearer
    )
    {
        using var response = await server.SendAsync(HttpMethod.Put, "/api/keyword", body, bearer);
        await ProblemResponse.AssertAsync(status, code, response);
    }
}
