using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Platform.Core;

/// <summary>Registers the server's outgoing HTTP clients with <see cref="IHttpClientFactory"/>.</summary>
internal static class HttpClientSetup
{
    /// <summary>
    /// Registers a named client that logs no requests. Singletons may keep the client: its handler is never rotated, so
    /// set <see cref="SocketsHttpHandler.PooledConnectionLifetime"/> to pick up DNS changes. Without
    /// <see cref="LimitResponses"/>, each request needs its own timeout.
    /// </summary>
    public static IHttpClientBuilder AddNamedHttpClient(
        this IServiceCollection services,
        string name,
        Func<IServiceProvider, SocketsHttpHandler> createHandler
    )
    {
        services.TryAddSingleton(OutboundTransport.Default);
        // URLs and headers can contain secrets. As a default, this also covers the clients that libraries request.
        services.ConfigureHttpClientDefaults(client => client.RemoveAllLoggers());
        // The factory also creates clients for unregistered names. A redirect could send their secrets to another host.
        services.ConfigureHttpClientDefaults(client =>
            client.UseSocketsHttpHandler((handler, provider) => Configure(handler, provider).AllowAutoRedirect = false)
        );
        return services
            .AddHttpClient(name, client => client.WithoutTimeout())
            .ConfigurePrimaryHttpMessageHandler(provider => Configure(createHandler(provider), provider))
            .SetHandlerLifetime(Timeout.InfiniteTimeSpan);
    }

    /// <summary>Makes the client read each response whole, within a timeout and a size limit.</summary>
    public static void LimitResponses(this IHttpClientBuilder client, TimeSpan timeout, int maxBytes) =>
        client.AddHttpMessageHandler(provider => new ResponseLimitHandler(
            provider.GetRequiredService<OutboundTransport>(),
            timeout,
            maxBytes
        ));

    private static SocketsHttpHandler Configure(SocketsHttpHandler handler, IServiceProvider provider) =>
        provider.GetRequiredService<OutboundTransport>().Configure(handler);
}
