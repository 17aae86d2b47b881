using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using Jarvis.Platform.Search;
using Jarvis.Platform.WebAccess;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using static System.Net.Http.HttpMethod;
using static System.Net.HttpStatusCode;

namespace Jarvis.Server.Tests.Platform.WebAccess;

public sealed class WebSearchSettingsTests
{
    private const string Settings = "/api/web-search";
    private const string Test = $"{Settings}/test";
    private const string Results = """{"results":[{"title":"ZFS","url":"https://jarvis.example/zfs"}]}""";

    [Fact]
    public async Task The_search_tool_follows_the_saved_engine_without_a_restart()
    {
        await using var web = await FakeWebServer.StartAsync();
        web.Handlers["/searx/search"] = http => http.Response.WriteAsync(Results, http.RequestAborted);
        await using var server = await TestServer.StartAsync(web.Settings, configure: web.ConfigureServices);
        var admin = await AdminSession.SignInAsync(server);
        var filter = server.Services.GetRequiredService<CapabilityFilter>();
        var call = new { tool = "web_search", args = new { query = "zfs" } };
        Assert.False(filter.IsConfigured(Integration.WebSearch));

        await admin.SendAsync(Put, Settings, new { engine = "searXng", address = web.Url("/searx/") });

        Assert.True(filter.IsConfigured(Integration.WebSearch));
        var found = await admin.SendAsync(Post, "/api/tools/execute", call);
        Assert.Contains("https://jarvis.example/zfs", found.ToString(), StringComparison.Ordinal);
        Assert.Equal(
            "Found 1 result for “Proxmox VE”.",
            (await admin.SendAsync(Post, Test)).GetProperty("summary").GetString()
        );

        var removed = await admin.SendAsync(Delete, Settings);

        Assert.Equal(JsonValueKind.Null, removed.GetProperty("current").ValueKind);
        Assert.False(filter.IsConfigured(Integration.WebSearch));
    }

    [Fact]
    public async Task An_engine_on_the_local_network_needs_no_configuration_and_stays_closed_to_other_tools()
    {
        await using var web = await FakeWebServer.StartAsync();
        var pageRequests = 0;
        web.SetDnsRecords("unlisted.test", ["127.0.0.1"]);
        web.Handlers["/search"] = http => http.Response.WriteAsync(Results, http.RequestAborted);
        web.Handlers["/page"] = http =>
            http.Response.WriteAsync($"{Interlocked.Increment(ref pageRequests)}", http.RequestAborted);
        await using var server = await TestServer.StartAsync(web.Settings, configure: web.ConfigureServices);
        var admin = await AdminSession.SignInAsync(server);
        var address = $"http://{web.Host.Replace("files", "unlisted", StringComparison.Ordinal)}";

        await admin.SendAsync(Put, Settings, new { engine = "searXng", address });

        var call = new { tool = "web_search", args = new { query = "zfs" } };
        var found = await admin.SendAsync(Post, "/api/tools/execute", call);
        Assert.Contains("https://jarvis.example/zfs", found.ToString(), StringComparison.Ordinal);
        var client = server.Services.GetRequiredService<PublicWebClient>();
        await Assert.ThrowsAsync<UrlRefusedException>(() =>
            client.GetAsync(new($"{address}/page"), null, TestContext.Current.CancellationToken)
        );
        Assert.Equal(0, pageRequests);
    }

    [Fact]
    public async Task A_failed_test_names_its_cause_and_saves_nothing()
    {
        await using var web = await FakeWebServer.StartAsync();
        web.Handlers["/no-json/search"] = http =>
        {
            http.Response.StatusCode = 403;
            return Task.CompletedTask;
        };
        await using var server = await TestServer.StartAsync(web.Settings, configure: web.ConfigureServices);
        var admin = await AdminSession.SignInAsync(server);

        await AssertRefusedAsync(web.Url("/no-json"), UnprocessableEntity, "Enable the json format");
        await AssertRefusedAsync(
            web.Url("/wrong"),
            UnprocessableEntity,
            "HTTP 404 for /wrong/search. Check the address."
        );
        await AssertRefusedAsync(web.Url("/?q=a"), BadRequest, "must not contain a query");
        await AssertRefusedAsync("", BadRequest, "must begin with");

        await admin.SendAsync(Post, Test, expected: Conflict);

        async Task AssertRefusedAsync(string address, HttpStatusCode status, string cause) =>
            Assert.Contains(
                cause,
                await admin.GetErrorAsync(Put, Settings, new { engine = "searXng", address }, status),
                StringComparison.Ordinal
            );
    }

    [Fact]
    public async Task The_saved_key_survives_a_restart_and_goes_only_to_its_address()
    {
        await using var web = await FakeWebServer.StartAsync();
        using var folder = new TestFolder();
        var authority = web.Host.Replace("files.test", "127.0.0.1", StringComparison.Ordinal);
        web.SetDnsRecords("127.0.0.1", ["127.0.0.1"]);
        var keys = new ConcurrentQueue<string>();
        web.Handlers["/brave"] = http =>
        {
            keys.Enqueue(http.Request.Headers["X-Subscription-Token"].ToString());
            return http.Response.WriteAsync($$"""{"web":{{Results}}}""", http.RequestAborted);
        };
        (string, string)[] settings =
        [
            .. web.Settings,
            ("Egress:Internal:1", authority),
            ("Egress:Brave", $"http://{authority}/brave"),
        ];
        await using (
            var first = await TestServer.StartAsync(settings, folder.File("data"), configure: web.ConfigureServices)
        )
        {
            var session = await AdminSession.SignInAsync(first);
            await session.SendAsync(Put, Settings, new { engine = "brave" }, BadRequest);
            var view = await session.SendAsync(Put, Settings, new { engine = "brave", key = "BSA-secret" });
            Assert.DoesNotContain("BSA-secret", view.ToString(), StringComparison.Ordinal);
        }

        await using var server = await TestServer.StartAsync(
            settings,
            folder.File("data"),
            configure: web.ConfigureServices
        );
        var admin = await AdminSession.SignInAsync(server);

        var moved = await admin.GetErrorAsync(
            Put,
            Settings,
            new { engine = "brave", address = web.Url("/brave") },
            BadRequest
        );
        await admin.SendAsync(Post, Test);

        Assert.Contains("belongs to another address", moved, StringComparison.Ordinal);
        Assert.Equal(["BSA-secret", "BSA-secret"], keys);
    }

    [Fact]
    public async Task An_engine_from_the_configuration_can_be_tested_but_not_changed()
    {
        await using var web = await FakeWebServer.StartAsync();
        web.Handlers["/search"] = http => http.Response.WriteAsync("""{"results":[]}""", http.RequestAborted);
        await using var server = await TestServer.StartAsync(
            [.. web.Settings, ("Egress:SearXng", web.Url(""))],
            configure: web.ConfigureServices
        );
        var admin = await AdminSession.SignInAsync(server);

        var current = (await admin.SendAsync(Get, Settings)).GetProperty("current");

        Assert.True(current.GetProperty("configured").GetBoolean());
        Assert.False(current.GetProperty("isWorking").GetBoolean());
        Assert.True((await admin.SendAsync(Post, Test)).GetProperty("hasWarnings").GetBoolean());
        await admin.SendAsync(Put, Settings, new { engine = "searXng", address = web.Url("") }, Conflict);
        await admin.SendAsync(Delete, Settings, expected: Conflict);
    }
}
