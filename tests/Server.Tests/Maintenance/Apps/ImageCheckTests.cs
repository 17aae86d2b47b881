using System.Globalization;
using Jarvis.Maintenance.Apps;
using Microsoft.AspNetCore.Http;
using static Jarvis.Server.Tests.Maintenance.Apps.FakeRegistry;

namespace Jarvis.Server.Tests.Maintenance.Apps;

public sealed class ImageCheckTests
{
    private const string Manifest = "/v2/shop/manifests/latest";
    private static readonly AppUpdate UpToDate = new(AppUpdateStatus.UpToDate, ImageNotes.UpToDate);
    private static readonly AppUpdate Available = new(AppUpdateStatus.Available, ImageNotes.Available);

    [Theory]
    [InlineData("redis", "docker.io/library/redis", "registry-1.docker.io library/redis latest")]
    [InlineData("index.docker.io/a/b:8", "a/b", "registry-1.docker.io a/b 8")]
    [InlineData("NAS.lan:5000/a/b__c-d:v1.2", "nas.lan:5000/a/b__c-d", "nas.lan:5000 a/b__c-d v1.2")]
    [InlineData("redis:8", "ghcr.io/other/redis", ImageNotes.NoDigest)]
    [InlineData("redis:8@sha256:1", "redis", ImageNotes.Pinned)]
    [InlineData("sha256:1", "redis", ImageNotes.Pinned)]
    [InlineData("localhost/tiny:1", "localhost/tiny", ImageNotes.Local)]
    [InlineData("a.test/../admin:1", "a.test/../admin", ImageNotes.InvalidName)]
    [InlineData("a.test/b:1?x=y", "a.test/b", ImageNotes.InvalidName)]
    [InlineData("a.test#.b.test/c:1", "a.test#.b.test/c", ImageNotes.InvalidName)]
    [InlineData("", "", ImageNotes.InvalidName)]
    public void Only_digests_of_the_same_repository_count(string name, string pulledFrom, string expected)
    {
        var (image, reason) = PulledImage.FromContainer(CreateContainer(name, $"{pulledFrom}@{Digest('a')}"));

        Assert.Equal(
            expected,
            reason ?? $"{image!.Tag.Repository.Registry} {image.Tag.Repository.Path} {image.Tag.Name}"
        );
    }

    [Fact]
    public async Task A_tag_is_requested_once_per_interval_and_again_after_a_pull()
    {
        await using var registry = await StartAsync();
        registry.Push("shop", 'a');
        var (docker, podman) = (registry.Pull("shop", 'a'), registry.Pull("shop", '0', 'a'));

        Assert.Equal(UpToDate, await registry.CheckAsync(podman, docker));
        registry.Push("shop", 'b');
        registry.Time.Advance(ImageChecker.Interval / 2);
        Assert.Equal(UpToDate, await registry.CheckAsync(docker, podman));
        registry.Time.Advance(ImageChecker.Interval / 2);
        Assert.Equal(Available, await registry.CheckAsync(docker, podman));
        Assert.Equal(UpToDate, registry.Checker.GetUpdate(registry.Pull("shop", 'b')));
        Assert.Equal([$"HEAD {Manifest}", $"HEAD {Manifest}"], registry.Requests);

        // The guest pulls an image that is newer than the remembered digest.
        registry.Push("shop", 'c');
        registry.Time.Advance(TimeSpan.FromMinutes(1));
        var newest = registry.Pull("shop", 'c');
        Assert.Equal(Unknown(ImageNotes.NotChecked), registry.Checker.GetUpdate(newest));
        Assert.Equal(UpToDate, await registry.CheckAsync(newest, docker));
        Assert.Equal(Available, registry.Checker.GetUpdate(docker));

        registry.Time.Advance(ImageChecker.MaxAge + TimeSpan.FromMinutes(1));
        Assert.All([newest, docker], i => Assert.Equal(Unknown(ImageNotes.Expired), registry.Checker.GetUpdate(i)));
    }

    [Fact]
    public async Task The_digest_of_one_platform_is_not_compared_with_that_of_a_list()
    {
        await using var registry = await StartAsync();
        Serve("latest", 'a', "application/vnd.oci.image.index.v1+json");
        Serve(Digest('b'), 'b', "application/vnd.oci.image.manifest.v1+json");
        Serve(Digest('c'), 'c', "application/vnd.oci.image.index.v1+json");
        var withOldList = registry.Pull("shop", 'b', 'c');

        Assert.Equal(
            Unknown(ImageNotes.OnePlatform),
            await registry.CheckAsync(registry.Pull("shop", 'b'), withOldList)
        );
        Assert.Equal(Available, registry.Checker.GetUpdate(withOldList));

        void Serve(string reference, char digest, string type) =>
            registry.Handle($"/v2/shop/manifests/{reference}", http =>
            {
                http.Response.ContentType = type;
                return Respond(http, 200, "Docker-Content-Digest", Digest(digest));
            });
    }

    [Fact]
    public async Task A_different_digest_is_an_update_only_if_the_registry_has_it()
    {
        await using var registry = await StartAsync();
        registry.Push("shop", 'a');
        registry.Push("shop", 'b');
        var built = registry.Pull("shop", 'f');

        Assert.Equal(Available, await registry.CheckAsync(registry.Pull("shop", '0', 'a'), built));
        Assert.Equal(Unknown(ImageNotes.Foreign), registry.Checker.GetUpdate(built));
    }

    [Theory]
    [InlineData("""{"token":"t0"}""", true)]
    [InlineData("""{"token":"","access_token":"t0"}""", true)]
    [InlineData("""{"token":"t0\r\nHost: other"}""", false)]
    [InlineData("""{"token":7}""", false)]
    [InlineData("<html>", false)]
    [InlineData("""{"token":"t0","padding":"PADDING"}""", false)]
    public async Task An_anonymous_token_is_requested_from_the_realm(string body, bool isValid)
    {
        await using var registry = await StartAsync();
        var (accept, query) = ("", "");
        var challenge = $"Bearer realm=\"{registry.Web.Url("/token")}\",service=\"a, b\"";
        registry.Handle(Manifest, http =>
        {
            accept = http.Request.Headers.Accept.ToString();
            return http.Request.Headers.Authorization == "Bearer t0"
                ? Respond(http, 200, "Docker-Content-Digest", Digest('a'))
                : Respond(http, 401, "WWW-Authenticate", challenge);
        });
        registry.Handle("/token", http =>
        {
            query = $"{http.Request.Query["service"]} {http.Request.Query["scope"]}";
            var text = body.Replace("PADDING", new string('x', 100_000), StringComparison.Ordinal);
            return http.Response.WriteAsync(text, http.RequestAborted);
        });

        var update = await registry.CheckAsync(registry.Pull("shop", 'a'));

        Assert.Equal(isValid ? UpToDate : Unknown(RegistryStatus.Invalid), update);
        Assert.Equal("a, b repository:shop:pull", query);
        Assert.Equal(4, accept.Split(',').Distinct().Count());
        Assert.DoesNotContain($"GET {Manifest}", registry.Requests);
    }

    [Theory]
    [InlineData(401, "WWW-Authenticate", "Basic realm=\"private\"", nameof(RegistryStatus.Private))]
    [InlineData(
        401,
        "WWW-Authenticate",
        "Bearer realm=\"http://unlisted.test:PORT/trap\"",
        nameof(RegistryStatus.Blocked)
    )]
    [InlineData(401, "WWW-Authenticate", "Bearer realm=\"not a URL\"", nameof(RegistryStatus.Blocked))]
    [InlineData(307, "Location", "http://127.0.0.1:PORT/trap", nameof(RegistryStatus.Blocked))]
    [InlineData(307, "Location", Manifest, nameof(RegistryStatus.Unreachable))]
    [InlineData(404, "Server", "test", nameof(RegistryStatus.NotFound))]
    [InlineData(200, "Docker-Content-Digest", "<b>", nameof(RegistryStatus.Invalid))]
    public async Task A_failed_lookup_is_unknown(int status, string header, string value, string expected)
    {
        await using var registry = await StartAsync();
        var port = registry.Web.Host.Split(':')[1];
        registry.Handle(Manifest, http =>
            Respond(http, status, header, value.Replace("PORT", port, StringComparison.Ordinal))
        );
        registry.Handle("/trap", http => Respond(http, 200, "Docker-Content-Digest", Digest('a')));

        var update = await registry.CheckAsync(registry.Pull("shop", 'a'));

        Assert.Equal(Unknown(Enum.Parse<RegistryStatus>(expected)), update);
        Assert.All(registry.Requests, request => Assert.Equal($"HEAD {Manifest}", request));
    }

    [Fact]
    public async Task An_unlisted_registry_and_a_simulated_image_cause_no_request()
    {
        await using var registry = await StartAsync();
        registry.Push("shop", 'a');
        var name = registry.Web.Host.Replace("files", "unlisted", StringComparison.Ordinal) + "/shop";
        var unlisted = PulledImage.FromContainer(CreateContainer($"{name}:1", $"{name}@{Digest('a')}")).Value!;
        var simulated = registry.Pull("shop", 'a') with
        {
            Digests = [Simulator.SimulatorHost.GetImageDigest("shop:1")],
        };

        Assert.Equal(Unknown(RegistryStatus.Blocked), await registry.CheckAsync(unlisted, simulated));
        Assert.Empty(registry.Web.Lookups);
    }

    [Fact]
    public async Task A_token_does_not_follow_a_redirect_to_another_host()
    {
        await using var registry = await StartAsync();
        registry.Handle(Manifest, http =>
            http.Request.Headers.Authorization.Count == 0
                ? Respond(http, 401, "WWW-Authenticate", $"Bearer realm=\"{registry.Web.Url("/token")}\"")
                : Respond(http, 303, "Location", $"http://{registry.MirrorHost}/mirror")
        );
        registry.Handle("/token", http => http.Response.WriteAsync("""{"token":"t0"}""", http.RequestAborted));
        registry.Handle("/mirror", http =>
            Respond(
                http,
                http.Request.Headers.Authorization.Count == 0 ? 200 : 400,
                "Docker-Content-Digest",
                Digest('a')
            )
        );

        Assert.Equal(UpToDate, await registry.CheckAsync(registry.Pull("shop", 'a')));
        Assert.Equal("HEAD /mirror", registry.Requests.Last());
    }

    [Theory]
    [InlineData("7200", 120)]
    [InlineData("Sat, 01 Jan 2000 03:00:00 GMT", 180)]
    [InlineData("soon", 60)]
    [InlineData("999999999", 1440)]
    public async Task A_rate_limit_pauses_the_whole_registry(string retryAfter, int minutes)
    {
        await using var registry = await StartAsync();
        registry.Handle(Manifest, http => Respond(http, 429, "Retry-After", retryAfter));
        registry.Push("wiki", 'a');
        var (shop, wiki) = (registry.Pull("shop", 'a'), registry.Pull("wiki", 'a'));

        Assert.Equal(Unknown(RegistryStatus.RateLimited), await registry.CheckAsync(shop, wiki));
        registry.Time.Advance(TimeSpan.FromMinutes(minutes - 1));
        Assert.Equal(Unknown(RegistryStatus.RateLimited), await registry.CheckAsync(wiki, shop));
        Assert.Single(registry.Requests);
        registry.Time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(UpToDate, await registry.CheckAsync(wiki));
    }

    [Fact]
    public async Task A_registry_that_hangs_is_unreachable_and_no_longer_up_to_date()
    {
        await using var registry = await StartAsync();
        registry.Push("shop", 'a');
        var image = registry.Pull("shop", 'a');
        Assert.Equal(UpToDate, await registry.CheckAsync(image));
        registry.Handle(Manifest, http =>
        {
            registry.Time.Advance(RegistryClient.Timeout);
            return Task.Delay(Timeout.InfiniteTimeSpan, registry.Time, http.RequestAborted);
        });
        registry.Time.Advance(ImageChecker.Interval);

        Assert.Equal(Unknown(RegistryStatus.Unreachable), await registry.CheckAsync(image));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Lookups_are_limited_per_hour()
    {
        await using var registry = await StartAsync();
        var names = Enumerable
            .Range(0, ImageChecker.MaxLookupsPerHour + 1)
            .Select(i => i.ToString(CultureInfo.InvariantCulture))
            .ToList();
        names.ForEach(name => registry.Push(name, 'a'));
        var images = names.Select(name => registry.Pull(name, 'a')).ToArray();

        for (var pass = 0; pass < 40; pass++)
        {
            await registry.CheckAsync(images);
        }

        Assert.Equal(ImageChecker.MaxLookupsPerHour, registry.Requests.Count);
        Assert.Equal(Unknown(ImageNotes.NotChecked), registry.Checker.GetUpdate(images[^1]));
        registry.Time.Advance(TimeSpan.FromHours(1));
        Assert.Equal(UpToDate, await registry.CheckAsync(images[^1]));
    }

    private static AppUpdate Unknown(string note) => new(AppUpdateStatus.Unknown, note);

    private static AppUpdate Unknown(RegistryStatus status) => Unknown(ImageNotes.Describe(status));
}
