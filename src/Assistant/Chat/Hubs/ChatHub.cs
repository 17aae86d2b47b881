using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// <c>/hubs/chat</c>: live conversations. Answers run on the server, so they survive a lost connection.
/// </summary>
[Authorize("viewer"), AllowScoped]
internal sealed class ChatHub(ChatRequestHandler handler, ChatBroadcaster broadcaster, CapabilityMatcher matcher)
    : Hub<IChatHubClient>,
        IChatHub
{
    private const string RateLimitMessage = "Too many requests. The limit is ten at once, then two per second.";

    public override async Task OnConnectedAsync()
    {
        HubRateLimit.Attach(Context, burst: 10, perSecond: 2);
        matcher.StartWarmUp();
        if (handler.GetUserName(Context.User) is not { } userName || !broadcaster.TryAdd(Context, userName))
        {
            await FailAsync(
                "TOO_MANY_CONNECTIONS",
                "Too many live connections, or this account cannot use the chat. Close some tabs and try again."
            );
            Context.Abort();
        }
    }

    public override Task OnDisconnectedAsync(Exception? exception)
    {
        broadcaster.Remove(Context.ConnectionId);
        HubRateLimit.Detach(Context);
        return Task.CompletedTask;
    }

    [AllowScoped]
    public async Task<ChatSendResult> Send(ChatRequest request)
    {
        if (!HubRateLimit.TryAcquire(Context))
        {
            return new(null, null, RateLimitMessage);
        }

        var (run, error) = await handler.SendAsync(Context.User, request, "chat", Context.ConnectionAborted);
        return new(run?.Session, run?.Id, error?.Detail);
    }

    [AllowScoped]
    public async Task<bool> Attach(string runId, long cursor)
    {
        if (!await CheckRateLimitAsync() || handler.FindRun(runId, Context.User) is not { } run)
        {
            return false;
        }

        if (broadcaster.TrySubscribe(Context, run, cursor))
        {
            return true;
        }

        await FailAsync("TOO_MANY_ANSWERS", "This connection is following too many answers at once.");
        return false;
    }

    [AllowScoped]
    public async Task<bool> Cancel(string runId) =>
        await CheckRateLimitAsync() && handler.FindRun(runId, Context.User)?.Cancel() is true;

    private async Task<bool> CheckRateLimitAsync()
    {
        if (HubRateLimit.TryAcquire(Context))
        {
            return true;
        }

        await FailAsync("RATE_LIMITED", RateLimitMessage);
        return false;
    }

    private Task FailAsync(string code, string message) =>
        Clients.Caller.Failed(code, message, System.Diagnostics.Activity.Current?.Id ?? Context.ConnectionId);
}
