using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using Jarvis.Server.Tools;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.Tools;

/// <summary>A web server on the loopback, which an administrator has listed under the name <c>files.test</c>; and the names that there are
/// in the tests, in the place of those of the internet.</summary>
internal sealed class WebSource : IAsyncDisposable
{
    /// <summary>Public, and of the machine's own network.</summary>
    public static IPAddress Near { get; } = IPAddress.Parse("2a01:4f8::7");

    private readonly WebApplication _app;
    private readonly ConcurrentDictionary<string, Queue<string[]>> _names = new(StringComparer.Ordinal);

    private WebSource(WebApplication app) => _app = app;

    public string Host => string.Create(CultureInfo.InvariantCulture, $"files.test:{new Uri(_app.Urls.Single()).Port}");

    public (string Key, string Value)[] Settings => [("Egress:Internal:0", Host), ("Egress:MostMib", "2")];

    /// <summary>Every lookup, in order.</summary>
    public ConcurrentQueue<string> Asked { get; } = new();

    /// <summary>What it answers to a path.</summary>
    public ConcurrentDictionary<string, RequestDelegate> Files { get; } = new(StringComparer.Ordinal);

    public static async Task<WebSource> StartAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(o => o.Listen(IPAddress.Loopback, 0));
        var app = builder.Build();
        var source = new WebSource(app);
        source.Named("files.test", ["127.0.0.1"]);
        app.Run(http =>
            source.Files.TryGetValue(http.Request.Path, out var file)
                ? file(http)
                : Task.FromResult(http.Response.StatusCode = 404)
        );
        await app.StartAsync(TestContext.Current.CancellationToken);
        return source;
    }

    /// <summary>A name and its addresses, one set after another; the last stays.</summary>
    public void Named(string name, params string[][] addresses) => _names[name] = new(addresses);

    public string Url(string path) => $"http://{Host}{path}";

    public void Adjust(WebApplicationBuilder builder) =>
        builder.Services.Replace(
            ServiceDescriptor.Singleton(
                new HostNames(
                    (name, _) =>
                    {
                        Asked.Enqueue(name);
                        var found =
                            _names.GetValueOrDefault(name) is not { } sets ? []
                            : sets.Count > 1 ? sets.Dequeue()
                            : sets.Peek();
                        return Task.FromResult<IPAddress[]>([.. found.Select(IPAddress.Parse)]);
                    },
                    address => address.Equals(Near)
                )
            )
        );

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync(CancellationToken.None);
        await _app.DisposeAsync();
    }
}
