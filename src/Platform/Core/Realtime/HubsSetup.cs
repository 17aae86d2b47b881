using System.Text.Json;
using MessagePack;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Platform.Core;

/// <summary>The SignalR settings that all hubs share. Each feature registers and maps its own hub.</summary>
internal static class HubsSetup
{
    private const int MaxClientMessageBytes = 32 * 1024;
    private static readonly ApiError Stopping = ApiError.Unavailable("STOPPING", "Reconnect when it is back.") with
    {
        Title = "The server is stopping",
    };

    /// <param name="builder">The application builder.</param>
    /// <param name="configureJson">Adds the contracts of all hub messages. They also apply to MessagePack.</param>
    public static WebApplicationBuilder AddHubs(
        this WebApplicationBuilder builder,
        Func<JsonSerializerOptions, JsonSerializerOptions> configureJson
    )
    {
        builder
            .Services.AddOptions<HubsOptions>()
            .BindConfiguration("Hubs")
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder
            .Services.AddSignalR(o =>
            {
                o.MaximumReceiveMessageSize = MaxClientMessageBytes;
                o.MaximumParallelInvocationsPerClient = 1;
                o.KeepAliveInterval = TimeSpan.FromSeconds(10);
                o.ClientTimeoutInterval = TimeSpan.FromSeconds(30);
            })
            .AddJsonProtocol(o => configureJson(o.PayloadSerializerOptions))
            .AddMessagePackProtocol(o =>
                o.SerializerOptions = MessagePackSerializerOptions
                    .Standard.WithResolver(
                        new JsonContractFormatterResolver(configureJson(new JsonSerializerOptions()))
                    )
                    .WithSecurity(MessagePackSecurity.UntrustedData)
            );
        builder.Services.AddSingleton<HubMetrics>();
        return builder;
    }

    /// <summary>Maps a hub that accepts only WebSockets and rejects new connections during shutdown.</summary>
    public static void MapWebSocketHub<THub>(this WebApplication app, string path)
        where THub : Hub
    {
        app.MapHub<THub>(path, UseWebSocketsOnly).Add(RejectDuringShutdown);

        // A disconnected client reconnects immediately. Nothing would close that new connection, so shutdown would wait
        // until its timeout.
        void RejectDuringShutdown(EndpointBuilder endpoint)
        {
            var inner = endpoint.RequestDelegate!;
            endpoint.RequestDelegate = context =>
                app.Lifetime.ApplicationStopping.IsCancellationRequested
                    ? Stopping.ToProblem().ExecuteAsync(context)
                    : inner(context);
        }
    }

    /// <summary>WebSockets only: a fallback to polling would cost more than it saves on a local network.</summary>
    private static void UseWebSocketsOnly(HttpConnectionDispatcherOptions options)
    {
        options.Transports = HttpTransportType.WebSockets;
        options.ApplicationMaxBufferSize = 64 * 1024;
        options.TransportMaxBufferSize = 64 * 1024;
    }
}
