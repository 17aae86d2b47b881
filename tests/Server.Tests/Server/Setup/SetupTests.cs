using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Platform.Auth;
using Jarvis.Server.Setup;
using Jarvis.Server.Tests.Platform.Auth;

namespace Jarvis.Server.Tests.Server.Setup;

[WithWorkers(WorkerGroups.All)]
public sealed partial class SetupTests
{
    private const string Password = "a password that I chose";

    private static CancellationToken CancellationToken => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_first_start_prints_a_link_that_creates_the_administrator_and_signs_in()
    {
        await using var server = await TestServer.StartAsync(password: null);
        var (address, token) = ParseLink(await server.ConsoleOutput.NextAsync());
        Assert.Equal(server.Address.GetLeftPart(UriPartial.Authority), address);
        Assert.Equal(32, System.Buffers.Text.Base64Url.DecodeFromChars(token).Length);
        Assert.Equal((true, false, 0), await GetStateAsync(server, null));

        using var response = await server.SendAsync(
            HttpMethod.Post,
            "/api/setup/admin",
            new
            {
                token,
                user = "mira",
                password = Password,
            }
        );
        var session = await SignedInUser.ReadAsync(response);
        Assert.Equal(
            ("mira", "admin"),
            (session.Body.GetProperty("user").GetString(), session.Body.GetProperty("role").GetString())
        );
        Assert.Equal((false, true, 7), await GetStateAsync(server, session));
        await server.SignInAsync("mira", Password);
        await UsersTests.AssertEventAsync(
            server,
            "user.added",
            "mira",
            "mira was set up as the first administrator, from 127.0.0.1"
        );

        using var secondAttempt = await server.SendAsync(
            HttpMethod.Post,
            "/api/setup/admin",
            new
            {
                token,
                user = "eve",
                password = Password,
            }
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "SETUP_DONE", secondAttempt);
    }

    [Fact]
    public async Task A_wrong_token_is_refused_and_throttled_while_the_valid_token_still_works()
    {
        await using var server = await TestServer.StartAsync(password: null);
        var (_, token) = ParseLink(await server.ConsoleOutput.NextAsync());
        for (var i = 0; i < 5; i++)
        {
            using var wrong = await server.SendAsync(
                HttpMethod.Post,
                "/api/setup/admin",
                new
                {
                    token = token[..^1],
                    user = "eve",
                    password = Password,
                }
            );
            await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "SETUP_TOKEN", wrong);
        }

        using var throttled = await server.SendAsync(
            HttpMethod.Post,
            "/api/setup/admin",
            new
            {
                token = "x",
                user = "eve",
                password = Password,
            }
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.TooManyRequests, "LOGIN_THROTTLED", throttled);
        using var invalid = await server.SendAsync(
            HttpMethod.Post,
            "/api/setup/admin",
            new
            {
                token,
                user = "Mira!",
                password = "short",
            }
        );
        var errors = (
            await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "VALIDATION_FAILED", invalid)
        ).GetProperty("errors");
        Assert.Equal(["password", "user"], errors.EnumerateObject().Select(e => e.Name).Order(StringComparer.Ordinal));
        using var valid = await server.SendAsync(
            HttpMethod.Post,
            "/api/setup/admin",
            new
            {
                token,
                user = "mira",
                password = Password,
            }
        );
        Assert.Equal(HttpStatusCode.OK, valid.StatusCode);
    }

    [Fact]
    public async Task Concurrent_requests_create_exactly_one_administrator()
    {
        await using var server = await TestServer.StartAsync(password: null);
        var (_, token) = ParseLink(await server.ConsoleOutput.NextAsync());
        var responses = await Task.WhenAll(
            Enumerable
                .Range(0, 8)
                .Select(i =>
                    server.SendAsync(
                        HttpMethod.Post,
                        "/api/setup/admin",
                        new
                        {
                            token,
                            user = $"user{i}",
                            password = Password,
                        }
                    )
                )
        );
        var winner = Assert.Single(responses, a => a.StatusCode == HttpStatusCode.OK);
        Assert.All(responses.Where(a => a != winner), a =>
            Assert.Contains(
                a.StatusCode,
                (HttpStatusCode[])[HttpStatusCode.Conflict, HttpStatusCode.Forbidden, HttpStatusCode.TooManyRequests]
            )
        );
        Assert.Single(
            (await UsersTests.GetAsync(server, "/api/users", await SignedInUser.ReadAsync(winner))).EnumerateArray()
        );
        foreach (var response in responses)
        {
            response.Dispose();
        }
    }

    [Fact]
    public async Task Each_start_prints_a_new_link_until_an_account_exists()
    {
        using var data = new TestFolder();
        string first;
        await using (var server = await TestServer.StartAsync(data: data.Path, password: null))
        {
            (_, first) = ParseLink(await server.ConsoleOutput.NextAsync());
        }

        await using (var restarted = await TestServer.StartAsync(data: data.Path, password: null))
        {
            var (_, second) = ParseLink(await restarted.ConsoleOutput.NextAsync());
            using var old = await restarted.SendAsync(
                HttpMethod.Post,
                "/api/setup/admin",
                new
                {
                    token = first,
                    user = "mira",
                    password = Password,
                }
            );
            await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "SETUP_TOKEN", old);
            using var created = await restarted.SendAsync(
                HttpMethod.Post,
                "/api/setup/admin",
                new
                {
                    token = second,
                    user = "mira",
                    password = Password,
                }
            );
            Assert.Equal(HttpStatusCode.OK, created.StatusCode);
        }

        await using var last = await TestServer.StartAsync(data: data.Path, password: null);
        await last.SignInAsync("mira", Password);
        Assert.True(last.ConsoleOutput.IsEmpty);
    }

    [Fact]
    public async Task The_link_is_printed_once_the_database_becomes_available()
    {
        using var data = new TestFolder();
        await File.WriteAllTextAsync(data.File("jarvis.db"), new string('x', 8192), CancellationToken);
        await using var server = await TestServer.StartAsync(data: data.Path, password: null);
        Assert.DoesNotMatch(LinkPattern, await server.ConsoleOutput.NextAsync());
        using var early = await server.SendAsync(
            HttpMethod.Post,
            "/api/setup/admin",
            new
            {
                token = "x",
                user = "mira",
                password = Password,
            }
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.ServiceUnavailable, "DATABASE_UNAVAILABLE", early);

        File.Delete(data.File("jarvis.db"));
        await server.Time.RunUntilAsync(
            () => !server.ConsoleOutput.IsEmpty,
            TimeSpan.FromSeconds(5),
            () => "Timed out waiting for the setup link."
        );

        var (_, token) = ParseLink(await server.ConsoleOutput.NextAsync());
        using var created = await server.SendAsync(
            HttpMethod.Post,
            "/api/setup/admin",
            new
            {
                token,
                user = "mira",
                password = Password,
            }
        );
        Assert.Equal(HttpStatusCode.OK, created.StatusCode);
    }

    [Fact]
    public async Task With_a_password_file_there_is_no_link()
    {
        await using var server = await TestServer.StartAsync();
        Assert.False((await GetStateAsync(server, null)).NeedsAdmin);
        await server.SignInAsync();
        Assert.True(server.ConsoleOutput.IsEmpty);
        using var response = await server.SendAsync(
            HttpMethod.Post,
            "/api/setup/admin",
            new
            {
                token = "x",
                user = "eve",
                password = Password,
            }
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "SETUP_DONE", response);
    }

    [Fact]
    public async Task Only_administrators_see_the_setup_steps()
    {
        await using var server = await TestServer.StartAsync();
        var admin = await server.SignInAsync();
        var state = await UsersTests.GetAsync(server, "/api/setup", admin);
        Assert.Equal(
            ["admin done", "cluster", "autonomy", "assistant", "keyword", "recovery-key", "ssh"],
            state
                .GetProperty("steps")
                .EnumerateArray()
                .Select(s => s.GetProperty("id").GetString() + (s.GetProperty("done").GetBoolean() ? " done" : ""))
        );
        await server.AddAccountAsync("somebody", AccountRole.Operator, "some password");
        Assert.Equal(
            (false, false, 0),
            await GetStateAsync(server, await server.SignInAsync("somebody", "some password"))
        );
    }

    [Fact]
    public async Task The_wizard_is_not_offered_again_after_it_is_finished()
    {
        using var data = new TestFolder();
        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            var admin = await server.SignInAsync();
            Assert.True((await GetStateAsync(server, admin)).Offered);
            for (var i = 0; i < 2; i++)
            {
                using var finished = await server.SendAsync(HttpMethod.Post, "/api/setup/finish", admin.Access);
                Assert.Equal(HttpStatusCode.NoContent, finished.StatusCode);
            }

            Assert.False((await GetStateAsync(server, admin)).Offered);
        }

        await using var restarted = await TestServer.StartAsync(data: data.Path);
        Assert.False((await GetStateAsync(restarted, await restarted.SignInAsync())).Offered);
    }

    [Fact]
    public async Task The_wizard_is_not_offered_if_it_is_disabled()
    {
        await using var server = await TestServer.StartAsync([("Setup:Offer", "false")]);
        Assert.False((await GetStateAsync(server, await server.SignInAsync())).Offered);
    }

    [Fact]
    public async Task The_wizard_is_not_offered_if_the_account_and_a_cluster_are_configured()
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(
            folder.File("token"),
            "jarvis@pve!watch=11111111-1111-1111-1111-111111111111",
            CancellationToken
        );
        await using var server = await TestServer.StartAsync([
            ("Clusters:0:Key", "lab"),
            ("Clusters:0:Endpoints:0", "https://127.0.0.1:1"),
            ("Clusters:0:TokenFile", folder.File("token")),
        ]);
        Assert.Equal((false, false, 7), await GetStateAsync(server, await server.SignInAsync()));
    }

    [Theory]
    [InlineData("http://127.0.0.1:5080", "http://127.0.0.1:5080")]
    [InlineData("http://[::1]:5080", "http://[::1]:5080")]
    [InlineData("https://0.0.0.0:8443", "https://box:8443")]
    [InlineData("https://[::]:443", "https://box")]
    public void The_link_begins_with_an_address_that_a_browser_can_open(string listenAddress, string expectedUrl) =>
        Assert.Equal(expectedUrl, SetupLink.ToBrowserUrl(listenAddress, "BOX"));

    [Theory]
    [InlineData("https://[::]:5443", "192.0.2.7", "", "https://box:5443 https://192.0.2.7:5443")]
    [InlineData("https://[::]:5443", "2001:db8::7", "", "https://box:5443 https://[2001:db8::7]:5443")]
    [InlineData("https://0.0.0.0:5443", "2001:db8::7", "", "https://box:5443")]
    [InlineData("https://[::]:5443", "172.17.0.2", "jarvis.lan", "https://jarvis.lan:5443")]
    [InlineData("http://127.0.0.1:5080", "192.0.2.7", "", "http://127.0.0.1:5080")]
    public void The_link_is_also_printed_with_a_reachable_IP_address(
        string listenAddress,
        string machineAddress,
        string allowedHost,
        string expected
    ) =>
        Assert.Equal(
            expected.Split(' '),
            SetupLink.GetBaseUrls(listenAddress, [allowedHost], "BOX", IPAddress.Parse(machineAddress))
        );

    internal static (string Address, string Token) ParseLink(string text)
    {
        var link = LinkPattern.Match(text);
        Assert.True(link.Success, text);
        return (link.Groups["address"].Value, link.Groups["token"].Value);
    }

    private static async Task<(bool NeedsAdmin, bool Offered, int Steps)> GetStateAsync(
        TestServer server,
        SignedInUser? session
    )
    {
        using var response = await server.SendAsync(HttpMethod.Get, "/api/setup", session?.Access);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var state = await response.Content.ReadFromJsonAsync<JsonElement>(CancellationToken);
        return (
            state.GetProperty("needsAdmin").GetBoolean(),
            state.GetProperty("offered").GetBoolean(),
            state.GetProperty("steps").GetArrayLength()
        );
    }

    [GeneratedRegex("(?<address>https?://[^/]+)/setup#(?<token>[A-Za-z0-9_-]+)")]
    private static partial Regex LinkPattern { get; }
}
