using System.IO.Compression;
using System.Net;
using System.Text;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class WebAppFileServerTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private const string Script = "console.log('a script long enough to be worth compressing')";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/")]
    [InlineData("/index.html")]
    [InlineData("/nodes/pve1")]
    [InlineData("/guests/100?tab=metrics")]
    public async Task The_index_page_is_served_for_every_deep_link_and_always_revalidated(string path)
    {
        var server = await shared.GetAsync(StartAsync);
        using var page = await server.SendAsync(HttpMethod.Get, path);
        Assert.Equal("<!doctype html><title>Jarvis</title>", await page.Content.ReadAsStringAsync(Cancellation));
        Assert.Equal("text/html; charset=utf-8", page.Content.Headers.ContentType?.ToString());
        Assert.Equal("no-cache", page.Headers.CacheControl?.ToString());

        using var again = await server.SendAsync(
            HttpMethod.Get,
            path,
            null,
            null,
            ("If-None-Match", page.Headers.ETag!.ToString())
        );
        Assert.Equal(HttpStatusCode.NotModified, again.StatusCode);
        Assert.Equal("no-cache", again.Headers.CacheControl?.ToString());
    }

    [Theory]
    [InlineData("/c/lab/node/pve.lan")]
    [InlineData("/c/lab/node/pve.lan?range=day")]
    [InlineData("/c/my.cluster/node/pve1.example.js")]
    public async Task A_deep_link_may_contain_a_dot(string path)
    {
        var server = await shared.GetAsync(StartAsync);
        using var page = await server.SendAsync(
            HttpMethod.Get,
            path,
            null,
            null,
            ("Accept", "text/html,application/xhtml+xml,*/*;q=0.8")
        );
        Assert.Equal("<!doctype html><title>Jarvis</title>", await page.Content.ReadAsStringAsync(Cancellation));
        Assert.Equal(
            ("text/html; charset=utf-8", "no-cache"),
            (page.Content.Headers.ContentType?.ToString(), page.Headers.CacheControl?.ToString())
        );
    }

    [Theory]
    [InlineData("/worker.js", "*/*")]
    [InlineData("/logo.png", "image/avif,image/png,*/*;q=0.8")]
    [InlineData("/c/lab/node/pve.lan", "application/json")]
    [InlineData("/c/lab/node/pve.lan", "text/html;q=0, */*")]
    [InlineData("/assets/gone-12345678.js", "text/html")]
    [InlineData("/.secret", "text/html")]
    public async Task The_index_page_is_not_served_for_assets_or_other_content_types(string path, string accepts)
    {
        var server = await shared.GetAsync(StartAsync);
        using var response = await server.SendAsync(HttpMethod.Get, path, null, null, ("Accept", accepts));
        await ProblemResponse.AssertAsync(HttpStatusCode.NotFound, "NOT_FOUND", response);
    }

    [Fact]
    public async Task A_changed_page_has_a_new_ETag()
    {
        using var web = new TestFolder();
        WriteWebApp(web.Path);
        await using var server = await TestServer.StartAsync([("Web:Root", web.Path)]);
        using var before = await server.SendAsync(HttpMethod.Get, "/");
        await File.WriteAllTextAsync(web.File("index.html"), "<!doctype html><title>Jarvis 2</title>", Cancellation);
        using var after = await server.SendAsync(
            HttpMethod.Get,
            "/",
            null,
            null,
            ("If-None-Match", before.Headers.ETag!.ToString())
        );
        Assert.Equal(HttpStatusCode.OK, after.StatusCode);
        Assert.NotEqual(before.Headers.ETag, after.Headers.ETag);
    }

    [Theory]
    [InlineData("br, gzip", "br")]
    [InlineData("gzip, deflate", "gzip")]
    [InlineData("gzip, br;q=0", "gzip")]
    [InlineData("identity", null)]
    [InlineData(null, null)]
    public async Task A_hashed_file_is_immutable_and_uses_the_best_accepted_encoding(string? accepts, string? encoding)
    {
        var server = await shared.GetAsync(StartAsync);
        using var response = await server.SendAsync(
            HttpMethod.Get,
            "/assets/index-a1B2_c3D.js",
            null,
            null,
            accepts is null ? [] : [("Accept-Encoding", accepts)]
        );
        Assert.Equal(encoding, response.Content.Headers.ContentEncoding.SingleOrDefault());
        Assert.Equal(
            "public, max-age=31536000, immutable",
            string.Join(", ", response.Headers.GetValues("Cache-Control"))
        );
        Assert.Equal("Accept-Encoding", response.Headers.Vary.Single());
        Assert.Equal("text/javascript; charset=utf-8", response.Content.Headers.ContentType?.ToString());
        await using var body = await response.Content.ReadAsStreamAsync(Cancellation);
        await using Stream plain = encoding switch
        {
            "br" => new BrotliStream(body, CompressionMode.Decompress),
            "gzip" => new GZipStream(body, CompressionMode.Decompress),
            _ => body,
        };
        using var reader = new StreamReader(plain);
        Assert.Equal(Script, await reader.ReadToEndAsync(Cancellation));
    }

    [Fact]
    public async Task A_file_without_a_hash_is_revalidated()
    {
        var server = await shared.GetAsync(StartAsync);
        using var response = await server.SendAsync(HttpMethod.Get, "/favicon.svg");
        Assert.Equal(
            ("image/svg+xml", "no-cache"),
            (response.Content.Headers.ContentType?.ToString(), response.Headers.CacheControl?.ToString())
        );
    }

    [Theory]
    [InlineData("/assets/gone-12345678.js")]
    [InlineData("/.secret")]
    [InlineData("/%2e%2e/%2e%2e/etc/hosts.txt")]
    [InlineData("/..%2f..%2fetc/hosts.txt")]
    [InlineData("/assets/..%5c..%5cindex.js")]
    public async Task A_missing_hidden_or_outside_file_is_not_found(string path)
    {
        var server = await shared.GetAsync(StartAsync);
        using var response = await server.SendAsync(HttpMethod.Get, path);
        await ProblemResponse.AssertAsync(HttpStatusCode.NotFound, "NOT_FOUND", response);
    }

    [Theory]
    [InlineData("/api/nothing/here")]
    [InlineData("/api/nothing/pve.lan")]
    [InlineData("/hubs/nothing")]
    public async Task Unknown_API_paths_return_JSON_instead_of_the_index_page(string path)
    {
        var server = await shared.GetAsync(StartAsync);
        var session = await server.SignInAsync();
        using var response = await server.SendAsync(
            HttpMethod.Get,
            path,
            session.Access,
            null,
            ("Accept", "text/html")
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.NotFound, "NOT_FOUND", response);
    }

    [Fact]
    public async Task Only_GET_and_HEAD_are_allowed()
    {
        var server = await shared.GetAsync(StartAsync);
        using var response = await server.SendAsync(HttpMethod.Post, "/nodes");
        await ProblemResponse.AssertAsync(HttpStatusCode.MethodNotAllowed, "METHOD_NOT_ALLOWED", response);
        using var head = await server.SendAsync(HttpMethod.Head, "/");
        Assert.Equal((HttpStatusCode.OK, 36L), (head.StatusCode, head.Content.Headers.ContentLength));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Without_a_built_web_app_the_API_still_works(bool rootIsEmpty)
    {
        await using var server = await TestServer.StartAsync(rootIsEmpty ? [("Web:Root", "")] : []);
        using var page = await server.SendAsync(HttpMethod.Get, "/");
        await ProblemResponse.AssertAsync(HttpStatusCode.NotFound, "NOT_FOUND", page);
        await server.SignInAsync();
    }

    private static Task<TestServer> StartAsync() =>
        TestServer.StartAsync(configure: builder => WriteWebApp(builder.Configuration["Web:Root"]!));

    private static void WriteWebApp(string root)
    {
        Directory.CreateDirectory(Path.Combine(root, "assets"));
        File.WriteAllText(Path.Combine(root, "index.html"), "<!doctype html><title>Jarvis</title>");
        File.WriteAllText(Path.Combine(root, "favicon.svg"), "<svg/>");
        File.WriteAllText(Path.Combine(root, ".secret"), "secret");
        WriteWithCompressedCopies(Path.Combine(root, "assets/index-a1B2_c3D.js"), Script);
    }

    private static void WriteWithCompressedCopies(string path, string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        File.WriteAllBytes(path, bytes);
        using (var br = new BrotliStream(File.Create(path + ".br"), CompressionLevel.SmallestSize))
        {
            br.Write(bytes);
        }

        using var gz = new GZipStream(File.Create(path + ".gz"), CompressionLevel.SmallestSize);
        gz.Write(bytes);
    }
}
