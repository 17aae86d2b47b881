using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Ties each connection to the session that opened it. The connection outlives access tokens and closes when the
/// session ends.
/// </summary>
internal sealed class SessionLifetimeHubFilter(SessionService sessionService) : IHubFilter
{
    private const string ItemKey = "session-end";

    public async Task OnConnectedAsync(HubLifetimeContext context, Func<HubLifetimeContext, Task> next)
    {
        var user = CurrentUser.From(context.Context.User);
        var session = user is null
            ? null
            : await sessionService.FindAsync(user.Session, context.Context.ConnectionAborted);
        if (session is null)
        {
            context.Context.Abort();
            return;
        }

        context.Context.Items[ItemKey] = session.Ended.Register(context.Context.Abort);
        await next(context);
    }

    public async Task OnDisconnectedAsync(
        HubLifetimeContext context,
        Exception? exception,
        Func<HubLifetimeContext, Exception?, Task> next
    )
    {
        if (
            context.Context.Items.TryGetValue(ItemKey, out var registered)
            && registered is CancellationTokenRegistration registration
        )
        {
            await registration.DisposeAsync();
        }

        await next(context, exception);
    }
}
