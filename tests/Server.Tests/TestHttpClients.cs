using Jarvis.Server.Notifications.Channels;
using Jarvis.Server.Voice;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests;

/// <summary>The server's named HTTP clients, for tests that do not start a server.</summary>
internal static class TestHttpClients
{
    public static IHttpClientFactory Factory { get; } = CreateFactory();

    private static IHttpClientFactory CreateFactory()
    {
        var services = new ServiceCollection();
        ChannelHttpClient.AddHttpClient(services);
        SpeechServerClient.AddHttpClient(services);
        return services.BuildServiceProvider().GetRequiredService<IHttpClientFactory>();
    }
}
