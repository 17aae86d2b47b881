using Jarvis.Server.Platform.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Http;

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
}
