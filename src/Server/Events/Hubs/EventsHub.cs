using Jarvis.Server.Platform.Callers;
using Jarvis.Server.Platform.Realtime;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Server.Events.Hubs;

/// <summary><c>/hubs/events</c>: streams events as they are stored.</summary>
[Authorize, AllowScoped]
internal sealed class EventsHub(EventBroadcaster broadcaster, EventLog events) : Hub<IEventsClient>, IEventsHub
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
            var rows = await events.ReadAfterAsync(Math.Max(0, eventId), MaxRows, Context.ConnectionAborted);
            var visible = rows.Select(events.Visibility.Filter).OfType<EventRow>().ToList();
            // The client continues after the last event that it received, so it must receive one to make progress.
            while (visible.Count == 0 && rows.Count == MaxRows)
            {
                rows = await events.ReadAfterAsync(rows[^1].Id, MaxRows, Context.ConnectionAborted);
                visible.AddRange(rows.Select(events.Visibility.Filter).OfType<EventRow>());
            }

            return new([.. visible.Select(EventView.From)], rows.Count == MaxRows);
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
