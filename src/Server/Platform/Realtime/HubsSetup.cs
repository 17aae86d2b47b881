using System.Text.Json;
using Jarvis.Server.Assistant.Hubs;
using Jarvis.Server.Auth;
using Jarvis.Server.Clusters.Hubs;
using Jarvis.Server.Events.Hubs;
using Jarvis.Server.Hosts.Hubs;
using Jarvis.Server.Voice.Hubs;
using MessagePack;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Server.Platform.Realtime;

internal static class HubsSetup
{
    private const int MaxClientMessageBytes = 32 * 1024;

    public static WebApplicationBuilder AddHubs(this WebApplicationBuilder builder)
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
                o.AddFilter<SessionLifetimeHubFilter>();
            })
            .AddJsonProtocol(o => HubJson.Configure(o.PayloadSerializerOptions))
            .AddMessagePackProtocol(o =>
                o.SerializerOptions = MessagePackSerializerOptions
                    .Standard.WithResolver(
                        new JsonContractFormatterResolver(HubJson.Configure(new JsonSerializerOptions()))
                    )
                    .WithSecurity(MessagePackSecurity.UntrustedData)
            );
        builder.Services.AddSingleton<HubMetrics>();
        builder
            .Services.AddSingleton<ClusterBroadcaster>()
            .AddHostedService(s => s.GetRequiredService<ClusterBroadcaster>());
        builder
            .Services.AddSingleton<EventBroadcaster>()
            .AddHostedService(s => s.GetRequiredService<EventBroadcaster>());
        builder
            .Services.AddSingleton<SessionLifetimeHubFilter>()
            .AddSingleton<ChatBroadcaster>()
            .AddSingleton<TerminalOutputForwarder>()
            .AddSingleton<VoiceEventForwarder>();
        return builder;
    }

    public static void MapHubs(this WebApplication app)
    {
        app.MapHub<ClusterHub>("/hubs/cluster", UseWebSocketsOnly).Add(RejectDuringShutdown);
        app.MapHub<EventsHub>("/hubs/events", UseWebSocketsOnly).Add(RejectDuringShutdown);
        app.MapHub<ChatHub>("/hubs/chat", UseWebSocketsOnly).Add(RejectDuringShutdown);
        app.MapHub<TerminalHub>("/hubs/terminal", UseWebSocketsOnly).Add(RejectDuringShutdown);
        app.MapHub<VoiceHub>("/hubs/voice", UseWebSocketsOnly).Add(RejectDuringShutdown);

        // A disconnected client reconnects immediately. Nothing would close that new connection, so shutdown would wait
        // until its timeout.
        void RejectDuringShutdown(EndpointBuilder endpoint)
        {
            var inner = endpoint.RequestDelegate!;
            endpoint.RequestDelegate = context =>
                app.Lifetime.ApplicationStopping.IsCancellationRequested
                    ? AuthApi
                        .Problem(503, "STOPPING", "The server is stopping", "Reconnect when it is back.")
                        .ExecuteAsync(context)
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
