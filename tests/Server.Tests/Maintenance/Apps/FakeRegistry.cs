using System.Collections.Concurrent;
using Jarvis.Maintenance.Apps;
using Jarvis.Platform.WebAccess;
using Jarvis.Server.Tests.Platform.WebAccess;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Maintenance.Apps;

/// <summary>An <see cref="ImageChecker"/> behind the real egress rules, and a scripted registry on loopback.</summary>
internal sealed class FakeRegistry : IAsyncDisposable
{
    private readonly ServiceProvider _services;

    private FakeRegistry(FakeWebServer web)
    {
        Web = web;
        web.SetDnsRecords("mirror.test", ["127.0.0.1"]);
        web.SetDnsRecords("unlisted.test", ["127.0.0.1"]);
        var builder = WebApplication.CreateEmptyBuilder(new());
        web.ConfigureServices(builder);
        PublicWebClient.AddHttpClient(builder.Services);
        _services = builder
            .Services.Configure<EgressOptions>(options => options.Internal = [web.Host, MirrorHost])
            .AddSingleton<TimeProvider>(Time)
            .AddSingleton<PublicWebClient>()
            .AddSingleton<RegistryClient>()
            .AddSingleton<ImageChecker>()
            .BuildServiceProvider();
    }

    public FakeWebServer Web { get; }

    /// <summary>Another allowed name of the same server.</summary>
    public string MirrorHost => Web.Host.Replace("files", "mirror", StringComparison.Ordinal);
    public FakeTimeProvider Time { get; } = new();
    public ImageChecker Checker => _services.GetRequiredService<ImageChecker>();

    /// <summary>The method and path of each request that a handler received.</summary>
    public ConcurrentQueue<string> Requests { get; } = new();

    public static async Task<FakeRegistry> StartAsync() => new(await FakeWebServer.StartAsync());

    public static string Digest(char digit) => "sha256:" + new string(digit, 64);

    public static GuestContainer CreateContainer(string image, params string[] repoDigests) =>
        new(AppKind.Docker, "id", "app", image, "image", "running") { RepoDigests = repoDigests };

    /// <summary>The image <c>NAME:latest</c> of this registry, as a guest reports it.</summary>
    public PulledImage Pull(string name, params char[] digests) =>
        PulledImage
            .FromContainer(
                CreateContainer($"{Web.Host}/{name}:latest", [.. digests.Select(d => $"{Web.Host}/{name}@{Digest(d)}")])
            )
            .Value!;

    /// <summary>Points <c>NAME:latest</c> at the digest. Earlier digests stay available.</summary>
    public void Push(string name, char digest)
    {
        foreach (var reference in (string[])["latest", Digest(digest)])
        {
            Handle($"/v2/{name}/manifests/{reference}", http =>
                Respond(http, 200, "Docker-Content-Digest", Digest(digest))
            );
        }
    }

    public void Handle(string path, RequestDelegate handler) =>
        Web.Handlers[path] = http =>
        {
            Requests.Enqueue($"{http.Request.Method} {path}");
            return handler(http);
        };

    public static Task Respond(HttpContext http, int status, string header = "Server", string value = "test")
    {
        http.Response.StatusCode = status;
        http.Response.Headers[header] = value;
        return Task.CompletedTask;
    }

    /// <summary>Runs one pass, and returns the status of the first image.</summary>
    public async Task<AppUpdate> CheckAsync(params PulledImage[] images)
    {
        await Checker.CheckDueAsync(images, TestContext.Current.CancellationToken);
        return Checker.GetUpdate(images[0]);
    }

    public async ValueTask DisposeAsync()
    {
        await _services.DisposeAsync();
        await Web.DisposeAsync();
    }
}
