using Jarvis.Platform.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class HttpClientSetupTests
{
    [Fact]
    public void No_logging_handler_sees_the_requests_of_a_named_client()
    {
        using var primary = new SocketsHttpHandler();
        var services = new ServiceCollection();
        services.AddNamedHttpClient("test", _ => primary);
        using var provider = services.BuildServiceProvider();

        var handler = provider.GetRequiredService<IHttpMessageHandlerFactory>().CreateHandler("test");

        // The outermost handler only tracks the lifetime.
        Assert.Same(primary, Assert.IsType<DelegatingHandler>(handler, exactMatch: false).InnerHandler);
    }

    [Fact]
    public void A_client_with_an_unregistered_name_does_not_follow_redirects()
    {
        var handler = TestHttpClients.Handlers.CreateHandler("unregistered");

        var primary = Assert.IsType<DelegatingHandler>(handler, exactMatch: false).InnerHandler;
        Assert.False(Assert.IsType<SocketsHttpHandler>(primary).AllowAutoRedirect);
    }

    [Fact]
    public async Task The_server_registers_every_named_client()
    {
        // Each client is named after the class whose AddHttpClient method registers it.
        var names = ServerAssemblies
            .All.SelectMany(assembly => assembly.GetTypes())
            .Where(type => type.GetMethod("AddHttpClient") is not null)
            .Select(type => type.Name)
            .ToList();
        await using var server = await TestServer.StartAsync();
        var options = server.Services.GetRequiredService<IOptionsMonitor<HttpClientFactoryOptions>>();

        Assert.NotEmpty(names);
        // Only AddNamedHttpClient sets this lifetime.
        Assert.All(names, name => Assert.Equal(Timeout.InfiniteTimeSpan, options.Get(name).HandlerLifetime));
        Assert.NotEqual(Timeout.InfiniteTimeSpan, options.Get("unregistered").HandlerLifetime);
    }
}
