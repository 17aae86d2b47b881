using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Integrations.Hosts;

/// <summary><c>/hubs/terminal</c>: terminals on nodes and in guests.</summary>
[Authorize(Policies.Operator), AllowScoped]
internal sealed class TerminalHub(TerminalService sessions, TerminalOutputForwarder forwarder)
    : Hub<ITerminalHubClient>,
        ITerminalHub
{
    private const string ItemKey = "terminal";

    public override async Task OnConnectedAsync()
    {
        HubRateLimit.Attach(Context);
        if (forwarder.TryAdd(Context))
        {
            return;
        }

        await FailAsync("TOO_MANY_CONNECTIONS", "Too many live connections. Close some tabs and try again.");
        Context.Abort();
    }

    public override Task OnDisconnectedAsync(Exception? exception)
    {
        forwarder.Remove(Context.ConnectionId);
        HubRateLimit.Detach(Context);
        return Task.CompletedTask;
    }

    [AllowScoped]
    public async Task Start(string cluster, string target, int columns, int rows)
    {
        if (!await CheckCanOpenAsync())
        {
            return;
        }

        var (session, error) = await sessions.StartAsync(
            User,
            Context.GetHttpContext()?.Connection.RemoteIpAddress?.ToString() ?? "unknown",
            cluster,
            target,
            columns,
            rows
        );
        if (session is null)
        {
            await FailAsync(error!.Code, error.Message);
        }
        else
        {
            await StartStreamingAsync(session, 0, 0);
        }
    }

    [AllowScoped]
    public async Task Attach(string sessionId, long cursor)
    {
        if (!await CheckCanOpenAsync())
        {
            return;
        }

        var (session, error) = await sessions.ReattachAsync(User, sessionId);
        if (session is null)
        {
            await FailAsync(error!.Code, error.Message);
        }
        else
        {
            await StartStreamingAsync(session, Math.Max(0, cursor), session.ByteCounts.Output);
        }
    }

    [AllowScoped]
    public async Task Input(byte[] bytes)
    {
        if (AttachedTerminal?.SendInput(bytes) is not false)
        {
            return;
        }

        await FailAsync("TYPED_TOO_FAST", "Some input was dropped, because the host is not accepting it fast enough.");
    }

    [AllowScoped]
    public async Task Resize(int columns, int rows)
    {
        if (TerminalService.IsValidSize(columns, rows))
        {
            AttachedTerminal?.Resize(columns, rows);
        }
        else
        {
            await FailAsync(
                "BAD_SIZE",
                $"The terminal size must be 1 to {TerminalService.MaxColumns} columns and rows."
            );
        }
    }

    [AllowScoped]
    public Task Drawn(long cursor)
    {
        AttachedTerminal?.AcknowledgeOutput(cursor);
        return Task.CompletedTask;
    }

    [AllowScoped]
    public Task Stop()
    {
        AttachedTerminal?.Close("Closed by the user.");
        return Task.CompletedTask;
    }

    private TerminalSession? Terminal =>
        Context.Items.TryGetValue(ItemKey, out var terminal) ? terminal as TerminalSession : null;

    /// <summary>Null also after another connection has taken over the terminal.</summary>
    private TerminalSession? AttachedTerminal =>
        Terminal is { } terminal && terminal.IsAttachedTo(Context.ConnectionId) ? terminal : null;

    private CurrentUser User => CurrentUser.From(Context.User) ?? throw new HubException("Sign in first.");

    private async Task StartStreamingAsync(TerminalSession session, long cursor, long replayEnd)
    {
        Context.Items[ItemKey] = session;
        if (session.Target.IsConsole)
        {
            await Clients.Caller.UsesConsole();
        }

        await Clients.Caller.Ready(session.Id, session.Target.Title, replayEnd);
        _ = forwarder.ForwardAsync(Context, session, cursor);
    }

    private async Task<bool> CheckCanOpenAsync()
    {
        if (Terminal is not null)
        {
            await FailAsync("ONE_TERMINAL", "This connection already has a terminal. Open another connection.");
            return false;
        }

        if (!HubRateLimit.TryAcquire(Context))
        {
            await FailAsync("RATE_LIMITED", HubRateLimit.DefaultMessage);
            return false;
        }

        return true;
    }

    private Task FailAsync(string code, string message) =>
        Clients.Caller.Failed(code, message, System.Diagnostics.Activity.Current?.Id ?? Context.ConnectionId);
}
