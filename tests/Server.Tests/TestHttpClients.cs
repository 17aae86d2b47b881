using Jarvis.Integrations.LanguageModels;
using Jarvis.Integrations.Notifications;
using Jarvis.Server.Voice;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests;

/// <summary>The server's named HTTP clients, for tests that do not start a server.</summary>
internal static class TestHttpClients
{
    private static readonly ServiceProvider Services = CreateServices();

    public static IHttpClientFactory Factory => Services.GetRequiredService<IHttpClientFactory>();

    public static IHttpMessageHandlerFactory Handlers => Services.GetRequiredService<IHttpMessageHandlerFactory>();

    private static ServiceProvider CreateServices()
    {
        var services = new ServiceCollection();
        ChannelHttpClient.AddHttpClient(services);
        SpeechServerClient.AddHttpClient(services);
        ProviderHttpHandler.AddHttpClient(services);
        return services.BuildServiceProvider();
    }
}
