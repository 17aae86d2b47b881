using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using Jarvis.Platform.WebAccess;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.Platform.WebAccess;

/// <summary>
/// A web server on the loopback interface, allowed in the egress settings as <c>files.test</c>, with a fake DNS
/// resolver that replaces the real one.
/// </summary>
internal sealed class FakeWebServer : IAsyncDisposable
{
    /// <summary>A public address that counts as part of this machine's network.</summary>
    public static IPAddress LocalPublicAddress { get; } = IPAddress.Parse("2a01:4f8::7");

    private readonly WebApplication _app;
    private readonly ConcurrentDictionary<string, Queue<string[]>> _names = new(StringComparer.Ordinal);

    private FakeWebServer(WebApplication app) => _app = app;

    public string Host => string.Create(CultureInfo.InvariantCulture, $"files.test:{new Uri(_app.Urls.Single()).Port}");

    public (string Key, string Value)[] Settings => [("Egress:Internal:0", Host), ("Egress:MostMib", "2")];

    /// <summary>Every DNS lookup, in order.</summary>
    public ConcurrentQueue<string> Lookups { get; } = new();

    /// <summary>The request handlers by path.</summary>
    public ConcurrentDictionary<string, RequestDelegate> Handlers { get; } = new(StringComparer.Ordinal);

    public static async Task<FakeWebServer> StartAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(o => o.Listen(IPAddress.Loopback, 0));
        var app = builder.Build();
        var server = new FakeWebServer(app);
        server.SetDnsRecords("files.test", ["127.0.0.1"]);
        app.Run(http =>
            server.Handlers.TryGetValue(http.Request.Path, out var handler)
                ? handler(http)
                : Task.FromResult(http.Response.StatusCode = 404)
        );
        await app.StartAsync(TestContext.Current.CancellationToken);
        return server;
    }

    /// <summary>Sets the addresses for successive lookups of a name. The last set is repeated.</summary>
    public void SetDnsRecords(string name, params string[][] addresses) => _names[name] = new(addresses);

    public string Url(string path) => $"http://{Host}{path}";

    public void ConfigureServices(WebApplicationBuilder builder) =>
        builder.Services.Replace(
            ServiceDescriptor.Singleton(
                new HostResolver(
                    (name, _) =>
                    {
                        Lookups.Enqueue(name);
                        var addresses =
                            _names.GetValueOrDefault(name) is not { } sets ? []
                            : sets.Count > 1 ? sets.Dequeue()
                            : sets.Peek();
                        return Task.FromResult<IPAddress[]>([.. addresses.Select(IPAddress.Parse)]);
                    },
                    address => address.Equals(LocalPublicAddress)
                )
            )
        );

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync(CancellationToken.None);
        await _app.DisposeAsync();
    }
}
