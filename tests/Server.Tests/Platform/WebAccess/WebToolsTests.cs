using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.WebAccess;

/// <summary>Uses pages from a real web server and a fake SearXNG.</summary>
[WithWorkers(WorkerGroups.Monitoring)]
public sealed class WebToolsTests
{
    private const string Page = """
        <!doctype html><title>Ten  ways
        to back up</title><script>alert("no")</script><nav>Home About</nav>
        <main><h1>Back up</h1><p>Keep <b>three</b> copies, and one of them elsewhere. What nobody has restored is no backup; try it once a month, and write down how long it took.
        <p>Then sleep well, for whatever breaks now can be mended, and whoever is woken at night has a page to read.<ul><li>One<li>Two</ul><a href="/more?a=1">More</a><a href="javascript:alert(1)">Bad</a></main><footer>Imprint</footer>
        """;

    [Fact]
    [CoversTools("web_search", "fetch_webpage", "open_url")]
    public async Task Search_returns_results_and_fetch_returns_the_readable_text()
    {
        await using var web = await FakeWebServer.StartAsync();
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [.. web.Settings, ("Egress:SearXng", $"http://{web.Host}/searx")],
                web.ConfigureServices
            ),
        };
        web.Handlers["/searx/search"] = http =>
            http.Response.WriteAsync(
                http.Request.Query["format"] == "json"
                    ? JsonSerializer.Serialize(
                        new
                        {
                            query = http.Request.Query["q"].ToString(),
                            results = new[]
                            {
                                new
                                {
                                    title = "Back up",
                                    url = web.Url("/page"),
                                    content = "Ten ways",
                                    engine = "test",
                                },
                            },
                        }
                    )
                    : "<html>",
                ToolRig.Cancellation
            );
        web.Handlers["/page"] = http => Send(http, "text/html", Page);
        web.Handlers["/picture"] = http => Send(http, "image/png", "png");
        web.Handlers["/endless"] = async http =>
        {
            http.Response.ContentType = "text/html";
            for (var i = 0; i < 100 && !http.RequestAborted.IsCancellationRequested; i++)
            {
                await http.Response.Body.WriteAsync(new byte[100_000], http.RequestAborted);
            }
        };
        web.Handlers["/deep"] = http =>
            Send(http, "text/html", string.Concat(Enumerable.Repeat("<div>", 50_000)) + "bottom");

        var found = (await rig.ReadAsync("web_search", new { query = "how to back up & restore" })).GetProperty(
            "items"
        )[0];
        var page = await rig.ReadAsync("fetch_webpage", new { url = found.GetProperty("url").GetString() });

        Assert.Equal("Ten ways to back up", page.GetProperty("title").GetString());
        Assert.StartsWith(
            "Back up\nKeep three copies, and one of them elsewhere.",
            page.GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("alert", page.GetProperty("text").GetString(), StringComparison.Ordinal);
        Assert.Contains("\nOne\nTwo", page.GetProperty("text").GetString(), StringComparison.Ordinal);
        Assert.Equal(
            [web.Url("/more?a=1")],
            page.GetProperty("links").EnumerateArray().Select(l => l.GetProperty("url").GetString())
        );
        Assert.Contains(
            "not a web page: its content type is image/png",
            await rig.GetErrorAsync("fetch_webpage", new { url = web.Url("/picture") }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "exceeds the page size limit of 4 MiB",
            await rig.GetErrorAsync("fetch_webpage", new { url = web.Url("/endless") }),
            StringComparison.Ordinal
        );
        var (_, deep) = await rig.CallAsync("fetch_webpage", new { url = web.Url("/deep") }, respondAsync: true);
        Assert.Contains(
            "too many elements",
            (await rig.WaitForRunAsync(deep, TimeSpan.FromMilliseconds(100))).GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(
            "jarvis.example",
            (await rig.ReadAsync("open_url", new { url = "https://jarvis.example/a" })).GetProperty("host").GetString()
        );
        Assert.Contains(
            "https://",
            await rig.GetErrorAsync("open_url", new { url = "http://jarvis.example/a" }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task After_untrusted_text_only_URLs_and_words_from_the_user_or_from_results_are_requested()
    {
        await using var web = await FakeWebServer.StartAsync();
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [.. web.Settings, ("Egress:SearXng", $"http://{web.Host}/searx")],
                web.ConfigureServices
            ),
        };
        var searched = new ConcurrentQueue<string>();
        web.Handlers["/searx/search"] = http =>
        {
            searched.Enqueue(http.Request.Query["q"].ToString());
            return http.Response.WriteAsync(
                JsonSerializer.Serialize(
                    new
                    {
                        results = new[]
                        {
                            new
                            {
                                title = "Found",
                                url = web.Url("/found"),
                                content = "",
                            },
                        },
                    }
                ),
                ToolRig.Cancellation
            );
        };
        foreach (var path in (string[])["/named", "/found", "/made-up"])
        {
            web.Handlers[path] = http => Send(http, "text/plain", path);
        }

        var turn = new Turn("test", "one")
        {
            Said = $"Read {web.Url("/named")}, then search the web for: how to restore a ZFS pool?",
        };
        turn.Mark("a mail");

        await AssertFailsAsync(
            "web_search",
            new { query = "restore ZFS pool hunter2" },
            "only words from the user's message"
        );
        await AssertFailsAsync("web_search", new { query = "!!" }, "only words from the user's message");
        await AssertFailsAsync("fetch_webpage", new { url = web.Url("/found") }, "untrusted text was read");
        await AssertFailsAsync(
            "open_url",
            new { url = "https://jarvis.example/?a=hunter2" },
            "untrusted text was read"
        );
        Assert.Empty(searched);
        await AssertCompletesAsync("fetch_webpage", new { url = web.Url("/named") });
        await AssertCompletesAsync("web_search", new { query = "reSTore zfs pOOl" });
        Assert.Equal(["restore ZFS pool"], searched);
        await AssertCompletesAsync("fetch_webpage", new { url = web.Url("/found") });
        await AssertFailsAsync("fetch_webpage", new { url = web.Url("/made-up") }, "untrusted text was read");

        async Task AssertCompletesAsync(string tool, object args) =>
            Assert.IsType<ToolOutcome.Completed>(await InvokeAsModelAsync(tool, args));

        async Task AssertFailsAsync(string tool, object args, string reason) =>
            Assert.Contains(
                reason,
                Assert.IsType<ToolOutcome.Failed>(await InvokeAsModelAsync(tool, args)).Why,
                StringComparison.Ordinal
            );

        Task<ToolOutcome> InvokeAsModelAsync(string tool, object args) =>
            rig.WithClockAsync(
                rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>()
                    .Invoker.InvokeAsync(
                        tool,
                        Encoding.UTF8.GetBytes(JsonSerializer.Serialize(args)),
                        new Caller.Model { User = "admin", Role = Role.Operator },
                        turn,
                        ToolRig.Cancellation
                    )
            );
    }

    [Fact]
    public async Task Search_query_is_sent_only_to_the_search_engine()
    {
        await using var web = await FakeWebServer.StartAsync();
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [.. web.Settings, ("Egress:SearXng", $"http://{web.Host}/searx")],
                web.ConfigureServices
            ),
        };
        var redirectFollowed = false;
        web.Handlers["/searx/search"] = http =>
        {
            http.Response.Redirect(web.Url($"/elsewhere?q={http.Request.Query["q"]}"));
            return Task.CompletedTask;
        };
        web.Handlers["/elsewhere"] = http =>
        {
            redirectFollowed = true;
            return Send(http, "application/json", """{"results":[]}""");
        };

        Assert.Contains(
            "Refused a redirect",
            await rig.GetErrorAsync("web_search", new { query = "!!g secret" }),
            StringComparison.Ordinal
        );
        Assert.False(redirectFollowed);
    }

    [Fact]
    public async Task Without_SearXNG_the_search_uses_Brave_with_its_API_key()
    {
        await using var web = await FakeWebServer.StartAsync();
        using var folder = new TestFolder();
        var (authority, file) = ($"127.0.0.1:{web.Host.Split(':')[1]}", Path.Combine(folder.Path, "brave.key"));
        await File.WriteAllTextAsync(file, "BSA-secret\n", ToolRig.Cancellation);
        web.SetDnsRecords("127.0.0.1", ["127.0.0.1"]);
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [
                    .. web.Settings,
                    ("Egress:Internal:1", authority),
                    ("Egress:Brave", $"http://{authority}/res/v1/web/search"),
                    ("Egress:BraveKeyFile", file),
                ],
                web.ConfigureServices
            ),
        };
        // Like Brave, rejects unknown parameters and a wrong key.
        web.Handlers["/res/v1/web/search"] = http =>
        {
            var query = http.Request.Query;
            http.Response.StatusCode =
                http.Request.Headers["X-Subscription-Token"] != "BSA-secret" ? 422
                : query.Keys.Except(["q", "text_decorations"]).Any() || query["text_decorations"] != "false" ? 400
                : 200;
            return Send(
                http,
                "application/json",
                query["q"] == "nothing"
                    ? """{"type":"search","query":{"original":"nothing"}}"""
                    : JsonSerializer.Serialize(
                        new
                        {
                            type = "search",
                            query = new { original = query["q"].ToString() },
                            mixed = new { type = "mixed" },
                            web = new
                            {
                                type = "search",
                                results = new[]
                                {
                                    new
                                    {
                                        title = $"On {query["q"]}",
                                        url = "https://jarvis.example/a",
                                        description = "Ten ways",
                                        language = "en",
                                    },
                                },
                            },
                        }
                    )
            );
        };

        var found = (await rig.ReadAsync("web_search", new { query = "back up & restore" })).GetProperty("items")[0];

        Assert.Equal(
            ("On back up & restore", "https://jarvis.example/a", "Ten ways"),
            (
                found.GetProperty("title").GetString(),
                found.GetProperty("url").GetString(),
                found.GetProperty("text").GetString()
            )
        );
        Assert.Equal(
            0,
            (await rig.ReadAsync("web_search", new { query = "nothing" })).GetProperty("items").GetArrayLength()
        );
        await File.WriteAllTextAsync(file, "another", ToolRig.Cancellation);
        Assert.Contains(
            "HTTP 422",
            await rig.GetErrorAsync("web_search", new { query = "back up" }),
            StringComparison.Ordinal
        );
        File.Delete(file);
        Assert.Contains(
            "Cannot read the search engine's API key (Egress:BraveKeyFile)",
            await rig.GetErrorAsync("web_search", new { query = "back up" }),
            StringComparison.Ordinal
        );
    }

    private static Task Send(HttpContext http, string type, string text)
    {
        http.Response.ContentType = type;
        return http.Response.Body.WriteAsync(Encoding.UTF8.GetBytes(text), ToolRig.Cancellation).AsTask();
    }
}
