using Jarvis.Platform.Core;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Forwards terminal output to clients. Each terminal waits only for its own client, so a slow or flooded one does not
/// delay the others.
/// </summary>
internal sealed partial class TerminalOutputForwarder(
    IHubContext<TerminalHub, ITerminalHubClient> hub,
    IOptions<HubsOptions> limits,
    ILogger<TerminalOutputForwarder> log
)
{
    private readonly ConnectionLimiter _limiter = new(limits.Value);

    /// <summary>Returns false if the connection limit is reached.</summary>
    public bool TryAdd(HubCallerContext context) => _limiter.TryAcquire(context);

    public void Remove(string connectionId) => _limiter.Release(connectionId);

    public async Task ForwardAsync(HubCallerContext context, TerminalSession terminal, long cursor)
    {
        var client = hub.Clients.Client(context.ConnectionId);
        try
        {
            await foreach (
                var terminalEvent in terminal.AttachAsync(context.ConnectionId, cursor, context.ConnectionAborted)
            )
            {
                await (
                    terminalEvent switch
                    {
                        TerminalEvent.Output(var bytes, var nextCursor) => client.Output(bytes, nextCursor),
                        TerminalEvent.InputAccepted(var bytes) => client.Taken(bytes),
                        TerminalEvent.Exited(var code) => client.Exited(code),
                        TerminalEvent.Disconnected(var code, var reason) => client.Failed(
                            code,
                            reason,
                            context.ConnectionId
                        ),
                        _ => throw new InvalidOperationException("Unhandled terminal event type."),
                    }
                );
            }
        }
        catch (OperationCanceledException)
        {
            // The connection closed. The terminal stays open for reattaching.
        }
        catch (Exception failure)
        {
            LogFailed(failure, terminal.Id);
            context.Abort();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Cannot send the output of terminal {Terminal}. Its connection was closed."
    )]
    private partial void LogFailed(Exception failure, string terminal);
}
