using Jarvis.Server.Auth;
using Jarvis.Server.Terminal;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Server.Hubs;

/// <summary><c>/hubs/terminal</c>: terminals on nodes and in guests.</summary>
[Authorize(Policies.Operator)]
internal sealed class TerminalHub(TerminalSessions sessions, TerminalScreens screens)
    : Hub<ITerminalClient>,
        ITerminalHub
{
    private const string Item = "terminal";

    public override async Task OnConnectedAsync()
    {
        CallLimit.Begin(Context);
        if (screens.Join(Context))
        {
            return;
        }

        await FailAsync("TOO_MANY_CONNECTIONS", "Too many live connections; close some screens first.");
        Context.Abort();
    }

    public override Task OnDisconnectedAsync(Exception? exception)
    {
        screens.Leave(Context.ConnectionId);
        CallLimit.End(Context);
        return Task.CompletedTask;
    }

    public async Task Start(string cluster, string target, int columns, int rows)
    {
        if (!await MayOpenAsync())
        {
            return;
        }

        var (session, refusal) = await sessions.StartAsync(
            User,
            Context.GetHttpContext()?.Connection.RemoteIpAddress?.ToString() ?? "unknown",
            cluster,
            target,
            columns,
            rows
        );
        if (session is null)
        {
            await FailAsync(refusal!.Code, refusal.Message);
        }
        else
        {
            await ShowAsync(session, 0, 0);
        }
    }

    public async Task Attach(string sessionId, long cursor)
    {
        if (!await MayOpenAsync())
        {
            return;
        }

        var (session, refusal) = await sessions.TakeUpAsync(User, sessionId);
        if (session is null)
        {
            await FailAsync(refusal!.Code, refusal.Message);
        }
        else
        {
            await ShowAsync(session, Math.Max(0, cursor), session.Bytes.Said);
        }
    }

    public async Task Input(byte[] bytes)
    {
        if (Shown?.Type(bytes) is not false)
        {
            return;
        }

        await FailAsync(
            "TYPED_TOO_FAST",
            "So much was typed that the host has not taken yet that the rest was left out."
        );
    }

    public async Task Resize(int columns, int rows)
    {
        if (TerminalSessions.IsSize(columns, rows))
        {
            Shown?.Resize(columns, rows);
        }
        else
        {
            await FailAsync("BAD_SIZE", $"A terminal has 1 to {TerminalSessions.MostColumns} columns and rows.");
        }
    }

    public Task Drawn(long cursor)
    {
        Shown?.Drawn(cursor);
        return Task.CompletedTask;
    }

    public Task Stop()
    {
        Shown?.Close("It was closed on the screen.");
        return Task.CompletedTask;
    }

    private TerminalSession? Terminal =>
        Context.Items.TryGetValue(Item, out var terminal) ? terminal as TerminalSession : null;

    /// <summary>Null, too, once another connection has taken it over.</summary>
    private TerminalSession? Shown => Terminal is { } terminal && terminal.IsOn(Context.ConnectionId) ? terminal : null;

    private CurrentUser User => CurrentUser.From(Context.User) ?? throw new HubException("Nobody is signed in here.");

    private async Task ShowAsync(TerminalSession session, long cursor, long past)
    {
        Context.Items[Item] = session;
        await Clients.Caller.Ready(session.Id, session.Place.Title, past);
        _ = screens.FollowAsync(Context, session, cursor);
    }

    private async Task<bool> MayOpenAsync()
    {
        var legal = Terminal is null
            ? CallLimit.Allows(Context)
                ? null
                : CallLimit.Legal
            : "This connection has its terminal already; open another one.";
        if (legal is null)
        {
            return true;
        }

        await FailAsync(Terminal is null ? "RATE_LIMITED" : "ONE_TERMINAL", legal);
        return false;
    }

    private Task FailAsync(string code, string message) =>
        Clients.Caller.Failed(code, message, System.Diagnostics.Activity.Current?.Id ?? Context.ConnectionId);
}
