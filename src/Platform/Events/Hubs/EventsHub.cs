using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Platform.Events;

/// <summary><c>/hubs/events</c>: streams events as they are stored.</summary>
[Authorize, AllowScoped]
internal sealed class EventsHub(EventBroadcaster broadcaster, EventLog events) : Hub<IEventsHubClient>, IEventsHub
{
    private const int MaxRows = 1_000;

    public override async Task OnConnectedAsync()
    {
        HubRateLimit.Attach(Context);
        if (broadcaster.TryAdd(Context))
        {
            return;
        }

        await FailAsync("TOO_MANY_CONNECTIONS", "Too many live connections. Close some tabs and try again.");
        Context.Abort();
    }

    public override Task OnDisconnectedAsync(Exception? exception)
    {
        broadcaster.Remove(Context.ConnectionId);
        HubRateLimit.Detach(Context);
        return Task.CompletedTask;
    }

    [AllowScoped]
    public async Task<MissedEvents> Since(long eventId)
    {
        if (!HubRateLimit.TryAcquire(Context))
        {
            await FailAsync("RATE_LIMITED", HubRateLimit.DefaultMessage);
            return new([], true);
        }

        try
        {
            var audience = EventAudience.From(Context.User);
            var after = Math.Max(0, eventId);
            while (true)
            {
                var rows = await events.ReadAfterAsync(after, MaxRows, Context.ConnectionAborted);
                var visible = rows.Select(events.Visibility.Filter)
                    .OfType<EventRow>()
                    .Select(audience.Filter)
                    .OfType<EventRow>()
                    .Select(EventView.From)
                    .ToList();
                // The client resumes from the last event it received, so it cannot pass a page of hidden events.
                if (visible.Count > 0 || rows.Count < MaxRows)
                {
                    return new(visible, rows.Count == MaxRows);
                }

                after = rows[^1].Id;
            }
        }
        catch (EventLogUnavailableException unavailable)
        {
            await FailAsync("EVENTS_UNAVAILABLE", unavailable.Message);
            return new([], false);
        }
    }

    private Task FailAsync(string code, string message) =>
        Clients.Caller.Failed(code, message, System.Diagnostics.Activity.Current?.Id ?? Context.ConnectionId);
}
