using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Cluster;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Tools;

/// <summary>Pages of a real web server, and a search engine that answers as SearXNG does.</summary>
public sealed class WebToolsTests
{
    private const string Page = """
        <!doctype html><title>Ten  ways
        to back up</title><script>alert("no")</script><nav>Home About</nav>
        <main><h1>Back up</h1><p>Keep <b>three</b> copies, and one of them elsewhere. What nobody has restored is no backup; try it once a month, and write down how long it took.
        <p>Then sleep well, for whatever breaks now can be mended, and whoever is woken at night has a page to read.<ul><li>One<li>Two</ul><a href="/more?a=1">More</a><a href="javascript:alert(1)">Bad</a></main><footer>Imprint</footer>
        """;

    [Fact]
    [Drives("web_search", "fetch_webpage", "open_url")]
    public async Task The_web_is_searched_and_a_page_is_read_as_people_would()
    {
        await using var web = await WebSource.StartAsync();
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [.. web.Settings, ("Egress:SearXng", $"http://{web.Host}/searx")],
                web.Adjust
            ),
        };
        web.Files["/searx/search"] = http =>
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
                ToolRig.Stop
            );
        web.Files["/page"] = http => Send(http, "text/html", Page);
        web.Files["/picture"] = http => Send(http, "image/png", "png");
        web.Files["/endless"] = async http =>
        {
            http.Response.ContentType = "text/html";
            for (var i = 0; i < 100 && !http.RequestAborted.IsCancellationRequested; i++)
            {
                await http.Response.Body.WriteAsync(new byte[100_000], http.RequestAborted);
            }
        };
        web.Files["/deep"] = http =>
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
            "no page but image/png",
            await rig.FailsAsync("fetch_webpage", new { url = web.Url("/picture") }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "more than 4 MiB",
            await rig.FailsAsync("fetch_webpage", new { url = web.Url("/endless") }),
            StringComparison.Ordinal
        );
        var (_, deep) = await rig.CallAsync("fetch_webpage", new { url = web.Url("/deep") }, follows: true);
        Assert.Contains(
            "too many parts",
            (await rig.EndedAsync(deep, TimeSpan.FromMilliseconds(100))).GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(
            "jarvis.example",
            (await rig.ReadAsync("open_url", new { url = "https://jarvis.example/a" })).GetProperty("host").GetString()
        );
        Assert.Contains(
            "https://",
            await rig.FailsAsync("open_url", new { url = "http://jarvis.example/a" }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Who_has_read_text_from_outside_asks_the_web_for_what_the_operator_named_or_what_was_found()
    {
        await using var web = await WebSource.StartAsync();
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [.. web.Settings, ("Egress:SearXng", $"http://{web.Host}/searx")],
                web.Adjust
            ),
        };
        var searched = new ConcurrentQueue<string>();
        web.Files["/searx/search"] = http =>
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
                ToolRig.Stop
            );
        };
        foreach (var path in (string[])["/named", "/found", "/made-up"])
        {
            web.Files[path] = http => Send(http, "text/plain", path);
        }

        var turn = new Turn("test", "one")
        {
            Said = $"Read {web.Url("/named")}, then search the web for: how to restore a ZFS pool?",
        };
        turn.Mark("a mail");

        await RefusedAsync(
            "web_search",
            new { query = "restore ZFS pool hunter2" },
            "words of the operator's message alone"
        );
        await RefusedAsync("web_search", new { query = "!!" }, "words of the operator's message alone");
        await RefusedAsync("fetch_webpage", new { url = web.Url("/found") }, "text from outside was read");
        await RefusedAsync("open_url", new { url = "https://jarvis.example/?a=hunter2" }, "text from outside was read");
        Assert.Empty(searched);
        await DoneAsync("fetch_webpage", new { url = web.Url("/named") });
        await DoneAsync("web_search", new { query = "reSTore zfs pOOl" });
        Assert.Equal(["restore ZFS pool"], searched);
        await DoneAsync("fetch_webpage", new { url = web.Url("/found") });
        await RefusedAsync("fetch_webpage", new { url = web.Url("/made-up") }, "text from outside was read");

        async Task DoneAsync(string tool, object args) =>
            Assert.IsType<ToolOutcome.Completed>(await AsModelAsync(tool, args));

        async Task RefusedAsync(string tool, object args, string why) =>
            Assert.Contains(
                why,
                Assert.IsType<ToolOutcome.Failed>(await AsModelAsync(tool, args)).Why,
                StringComparison.Ordinal
            );

        Task<ToolOutcome> AsModelAsync(string tool, object args) =>
            rig.Running(
                rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>()
                    .Invoker.InvokeAsync(
                        tool,
                        Encoding.UTF8.GetBytes(JsonSerializer.Serialize(args)),
                        new Caller.Model { User = "admin", Role = Role.Operator },
                        turn,
                        ToolRig.Stop
                    )
            );
    }

    [Fact]
    public async Task What_is_searched_for_is_told_to_nobody_but_the_search_engine()
    {
        await using var web = await WebSource.StartAsync();
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [.. web.Settings, ("Egress:SearXng", $"http://{web.Host}/searx")],
                web.Adjust
            ),
        };
        var asked = false;
        web.Files["/searx/search"] = http =>
        {
            http.Response.Redirect(web.Url($"/elsewhere?q={http.Request.Query["q"]}"));
            return Task.CompletedTask;
        };
        web.Files["/elsewhere"] = http =>
        {
            asked = true;
            return Send(http, "application/json", """{"results":[]}""");
        };

        Assert.Contains(
            "is not followed",
            await rig.FailsAsync("web_search", new { query = "!!g secret" }),
            StringComparison.Ordinal
        );
        Assert.False(asked);
    }

    [Fact]
    public async Task Where_there_is_no_SearXNG_the_web_is_searched_by_Brave_with_its_key()
    {
        await using var web = await WebSource.StartAsync();
        using var folder = new TestFolder();
        var (at, file) = ($"127.0.0.1:{web.Host.Split(':')[1]}", Path.Combine(folder.Path, "brave.key"));
        await File.WriteAllTextAsync(file, "BSA-secret\n", ToolRig.Stop);
        web.Named("127.0.0.1", ["127.0.0.1"]);
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [
                    .. web.Settings,
                    ("Egress:Internal:1", at),
                    ("Egress:Brave", $"http://{at}/res/v1/web/search"),
                    ("Egress:BraveKeyFile", file),
                ],
                web.Adjust
            ),
        };
        // As it answers: what it does not know, and a wrong key, are refused.
        web.Files["/res/v1/web/search"] = http =>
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
        await File.WriteAllTextAsync(file, "another", ToolRig.Stop);
        Assert.Contains(
            "HTTP 422",
            await rig.FailsAsync("web_search", new { query = "back up" }),
            StringComparison.Ordinal
        );
        File.Delete(file);
        Assert.Contains(
            "cannot be read (Egress:BraveKeyFile)",
            await rig.FailsAsync("web_search", new { query = "back up" }),
            StringComparison.Ordinal
        );
    }

    private static Task Send(HttpContext http, string type, string text)
    {
        http.Response.ContentType = type;
        return http.Response.Body.WriteAsync(Encoding.UTF8.GetBytes(text), ToolRig.Stop).AsTask();
    }
}
