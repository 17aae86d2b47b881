using System.Collections.Concurrent;
using System.Threading.Channels;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Events;

/// <summary>
/// Subscribes to the event log and writes each event to every connection's own queue. A slow client loses the oldest
/// events. Ids are consecutive, so the client detects the gap and calls <see cref="IEventsHub.Since"/>.
/// </summary>
internal sealed partial class EventBroadcaster(
    EventLog events,
    IHubContext<EventsHub, IEventsHubClient> hub,
    IOptions<HubsOptions> options,
    HubMetrics meters,
    ILogger<EventBroadcaster> logger,
    WorkerSupervisor supervisor
) : EventConsumer(events, supervisor, "event broadcast")
{
    private const int QueueLength = 256;

    private readonly ConnectionLimiter _limiter = new(options.Value);
    private readonly ConcurrentDictionary<string, Channel<EventRow>> _queues = new(StringComparer.Ordinal);

    public bool TryAdd(HubCallerContext context)
    {
        if (!_limiter.TryAcquire(context))
        {
            return false;
        }

        var isScoped = Safety.AmbientScope.Current is not null;
        var queue = Channel.CreateBounded<EventRow>(
            new BoundedChannelOptions(QueueLength)
            {
                FullMode = BoundedChannelFullMode.DropOldest,
                SingleReader = true,
            },
            _ =>
            {
                meters.RecordDroppedEvent();
                // A scoped client cannot tell a dropped event from a hidden one. It catches up when it reconnects.
                if (isScoped)
                {
                    context.Abort();
                }
            }
        );
        _queues[context.ConnectionId] = queue;
        meters.EventClientConnected();
        _ = PumpAsync(queue, context);
        return true;
    }

    public void Remove(string connectionId)
    {
        _limiter.Release(connectionId);
        if (_queues.TryRemove(connectionId, out _))
        {
            meters.EventClientDisconnected();
        }
    }

    protected override Task HandleAsync(EventRow row, CancellationToken cancellationToken)
    {
        foreach (var (_, queue) in _queues)
        {
            queue.Writer.TryWrite(row);
        }

        return Task.CompletedTask;
    }

    private async Task PumpAsync(Channel<EventRow> queue, HubCallerContext context)
    {
        var client = hub.Clients.Client(context.ConnectionId);
        var audience = EventAudience.From(context.User);
        try
        {
            await foreach (var row in queue.Reader.ReadAllAsync(context.ConnectionAborted))
            {
                // This loop runs in the scope of the connection's user.
                if (Events.Visibility.Filter(row) is { } inScope && audience.Filter(inScope) is { } visible)
                {
                    await client.Happened(EventView.From(visible));
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The connection ended.
        }
        catch (Exception failure)
        {
            LogConnectionFailed(failure, context.ConnectionId);
            context.Abort();
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Cannot send events to connection {ConnectionId}. It was closed.")]
    private partial void LogConnectionFailed(Exception failure, string connectionId);
}
