using Jarvis.Server.Terminal;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Hubs;

/// <summary>Hands terminals to their screens. Each waits for its own screen, so that one that is slow or flooded holds up no other.</summary>
internal sealed partial class TerminalScreens(
    IHubContext<TerminalHub, ITerminalClient> hub,
    IOptions<HubsOptions> limits,
    ILogger<TerminalScreens> log
)
{
    private readonly Places _places = new(limits.Value);

    /// <summary>False when there are too many connections.</summary>
    public bool Join(HubCallerContext context) => _places.Take(context);

    public void Leave(string connectionId) => _places.Leave(connectionId);

    public async Task FollowAsync(HubCallerContext context, TerminalSession terminal, long cursor)
    {
        var screen = hub.Clients.Client(context.ConnectionId);
        try
        {
            await foreach (var news in terminal.FollowAsync(context.ConnectionId, cursor, context.ConnectionAborted))
            {
                await (
                    news switch
                    {
                        TerminalNews.Said(var bytes, var at) => screen.Output(bytes, at),
                        TerminalNews.Taken(var bytes) => screen.Taken(bytes),
                        TerminalNews.Exited(var code) => screen.Exited(code),
                        TerminalNews.Cut(var code, var why) => screen.Failed(code, why, context.ConnectionId),
                        _ => throw new InvalidOperationException("A new kind of news is not handled."),
                    }
                );
            }
        }
        catch (OperationCanceledException)
        {
            // The connection is gone; the terminal waits for another.
        }
        catch (Exception failure)
        {
            LogFailed(failure, terminal.Id);
            context.Abort();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The screen of terminal {Terminal} could not be fed and was disconnected."
    )]
    private partial void LogFailed(Exception failure, string terminal);
}
