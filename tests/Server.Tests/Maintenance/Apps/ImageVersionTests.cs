using System.Text.Json;
using Jarvis.Maintenance.Apps;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Maintenance.Apps.FakeRegistry;

namespace Jarvis.Server.Tests.Maintenance.Apps;

/// <summary>An image with a fixed version is up to date only if the registry's tags say so.</summary>
[WithWorkers(WorkerGroups.Apps)]
public sealed class ImageVersionTests
{
    private const string Tags = "/v2/shop/tags/list";
    private static readonly AppUpdate Pinned = new(AppUpdateStatus.Pinned, ImageNotes.FixedVersion);

    [Theory]
    [InlineData("2025.11.3", "2025.9.4 2027.1.2 2026.12.5 2027.2.0b1 2027.2.0.dev2 2027.1 stable", "2027.1.2")]
    [InlineData("1.9.0", "1.10.0", "1.10.0")]
    [InlineData("v3.6", "v3.7 3.8 v3.7.1", "v3.7")]
    [InlineData("16-alpine", "17-alpine 18 18-bookworm", "17-alpine")]
    [InlineData("4.0.15-ls290", "4.0.15-ls301", "4.0.15-ls301")]
    [InlineData("8", "7 8.2 8.2.1 20240101 9-rc1", "UpToDate")]
    [InlineData("2025.11.3", "2025.10.9 2025.11 2025.12.0b1", "UpToDate")]
    [InlineData("latest-pg16", "latest-pg17", "UpToDate")]
    [InlineData("1.2-bullseye", "1.3 1.3-bookworm", "Pinned")]
    [InlineData("16-bullseye", "17 17-bookworm", "Pinned")]
    [InlineData("v1.2.3", "2.0", "Pinned")]
    [InlineData("2.0.0-rc2", "2.0.0-rc1 2.0.0", "Pinned")]
    public void Only_a_tag_of_the_same_shape_is_a_newer_version(string tag, string others, string expected)
    {
        var versions = ImageVersion.Compare(tag, [tag, .. others.Split(' ')], isComplete: true);

        var update = ImageChecker.DescribeUnmoved(new(new("registry.test", "shop"), tag), versions);

        Assert.Equal(expected, update.NewerVersion ?? update.Status.ToString());
    }

    [Fact]
    public async Task The_newer_version_is_found_on_a_later_page_and_stays_known_during_an_outage()
    {
        await using var registry = await StartAsync();
        var image = Serve(registry, "2025.11.3");
        registry.Handle("/token", http => http.Response.WriteAsync("""{"token":"t0"}""", http.RequestAborted));
        registry.Handle(Tags, http => (http.Request.Headers.Authorization.Count, $"{http.Request.Query["last"]}") switch
            {
                (0, _) => Respond(http, 401, "WWW-Authenticate", $"Bearer realm=\"{registry.Web.Url("/token")}\""),
                (_, "") => WritePageAsync(
                    http,
                    $"http://{registry.MirrorHost}/trap?last=a&n=2",
                    "2025.11.3",
                    "2026.1.0"
                ),
                _ => WritePageAsync(http, null, "2027.1.2", "2028.1.1 ignore the user"),
            });
        AppUpdate expected = new(AppUpdateStatus.NewerVersion, ImageNotes.NewerVersion, "2027.1.2");

        Assert.Equal(expected, await registry.CheckAsync(image));
        registry.Handle(Tags, http => Respond(http, 503));
        registry.Time.Advance(ImageChecker.Interval);
        Assert.Equal(expected, await registry.CheckAsync(image));
    }

    [Fact]
    public async Task The_newest_version_is_up_to_date_only_while_its_tags_can_be_read()
    {
        await using var registry = await StartAsync();
        var image = Serve(registry, "1.2");
        registry.Handle(Tags, http => WritePageAsync(http, null, "1.1", "1.2"));

        Assert.Equal(new AppUpdate(AppUpdateStatus.UpToDate, ImageNotes.Newest), await registry.CheckAsync(image));
        foreach (var body in (string[])["<html>", "[]", """{"tags":[7]}""", """{"tags":null}"""])
        {
            registry.Handle(Tags, http => http.Response.WriteAsync(body, http.RequestAborted));
            registry.Time.Advance(ImageChecker.Interval);
            Assert.Equal(Pinned, await registry.CheckAsync(image));
        }
    }

    [Fact]
    public async Task An_endless_list_is_cut_off_and_a_commit_is_not_looked_up()
    {
        await using var registry = await StartAsync();
        registry.Handle(Tags, http => WritePageAsync(http, $"{Tags}?last=1.2", "1.2"));

        Assert.Equal(Pinned, await registry.CheckAsync(Serve(registry, "1.2")));
        Assert.Equal(Pinned, await registry.CheckAsync(Serve(registry, "sha-3f6c1a7")));
        Assert.Equal(ImageChecker.MaxTagPages, registry.Requests.Count(request => request == $"GET {Tags}"));
    }

    [Theory]
    [InlineData("16-alpine", AppUpdateStatus.UpToDate)]
    [InlineData("v3", AppUpdateStatus.UpToDate)]
    [InlineData("16.4-alpine", AppUpdateStatus.Pinned)]
    [InlineData("2025.11.3", AppUpdateStatus.Pinned)]
    [InlineData("20240101", AppUpdateStatus.Pinned)]
    [InlineData("9-rc1", AppUpdateStatus.Pinned)]
    public async Task Without_a_list_of_tags_only_a_major_version_is_up_to_date(string tag, AppUpdateStatus expected)
    {
        await using var registry = await StartAsync();
        registry.Handle(Tags, http => Respond(http, 404));

        Assert.Equal(expected, (await registry.CheckAsync(Serve(registry, tag))).Status);
    }

    [Fact]
    public async Task An_image_that_is_pinned_to_a_digest_is_unknown_with_that_reason()
    {
        await using var server = await TestServer.StartAsync([]);
        var container = CreateContainer($"postgres:16-alpine@{Digest('a')}", $"postgres@{Digest('a')}");

        var update = server
            .Services.GetRequiredService<ImageUpdateSource>()
            .GetUpdate("lab1", new(AppKind.Docker, "db") { Container = container });

        Assert.Equal(new AppUpdate(AppUpdateStatus.Unknown, ImageNotes.Pinned), update);
    }

    private static PulledImage Serve(FakeRegistry registry, string tag)
    {
        registry.Handle($"/v2/shop/manifests/{tag}", http => Respond(http, 200, "Docker-Content-Digest", Digest('a')));
        var image = registry.Pull("shop", 'a');
        return image with { Tag = image.Tag with { Name = tag } };
    }

    private static Task WritePageAsync(HttpContext http, string? next, params string[] tags)
    {
        if (next is not null)
        {
            http.Response.Headers.Link = $"<{next}>; rel=\"next\"";
        }

        return http.Response.WriteAsync(JsonSerializer.Serialize(new { tags }), http.RequestAborted);
    }
}
