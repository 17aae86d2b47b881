using System.Globalization;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// <c>/hubs/console/{cluster}/{vmid}</c>: the WebSocket of a graphical console. It is under <c>/hubs</c> because
/// browsers send the session cookie only there, which keeps credentials out of the URL.
/// </summary>
internal static class GraphicalConsoleEndpoint
{
    private static readonly TimeSpan KeepAliveInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan KeepAliveTimeout = TimeSpan.FromSeconds(30);

    public static void MapGraphicalConsole(this IEndpointRouteBuilder app)
    {
        var pipeline = app.CreateApplicationBuilder();
        pipeline.UseWebSockets();
        pipeline.Run(ServeAsync);

        // A WebSocket starts with GET over HTTP/1.1 and with CONNECT over HTTP/2.
        app.Map("/hubs/console/{cluster}/{vmid:int}", pipeline.Build())
            .AllowScoped()
            .RequireAuthorization(Policies.Operator);
    }

    private static async Task ServeAsync(HttpContext context)
    {
        if (!context.WebSockets.IsWebSocketRequest)
        {
            await ApiError
                .BadRequest("WEBSOCKET_REQUIRED", "Open a graphical console with a WebSocket.")
                .ToProblem()
                .ExecuteAsync(context);
            return;
        }

        var services = context.RequestServices;
        var request = new GraphicalConsoleRequest(
            services.GetRequiredService<CurrentUser>(),
            context.Connection.RemoteIpAddress?.ToString() ?? "unknown",
            (string)context.GetRouteValue("cluster")!,
            int.Parse((string)context.GetRouteValue("vmid")!, CultureInfo.InvariantCulture)
        );
        using var socket = await context.WebSockets.AcceptWebSocketAsync(
            new WebSocketAcceptContext { KeepAliveInterval = KeepAliveInterval, KeepAliveTimeout = KeepAliveTimeout }
        );
        using var relay = new VncRelay(
            socket,
            services.GetRequiredService<TimeProvider>(),
            services.GetRequiredService<OutboundTransport>()
        );
        var end = await services.GetRequiredService<GraphicalConsoleService>().RunAsync(request, relay);
        await relay.CloseAsync(end);
    }
}
