using System.Collections.Concurrent;
using System.Threading.Channels;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.Options;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Sends answers and conversation changes to their owner's connections. A slow client receives larger text chunks and
/// does not delay the others.
/// </summary>
internal sealed class ChatBroadcaster : IDisposable
{
    private const int QueueLength = 256;
    private const int MaxSubscriptions = 16;
    private readonly IHubContext<ChatHub, IChatHubClient> _hub;
    private readonly ChatRunRegistry _runs;
    private readonly ConnectionLimiter _limiter;
    private readonly ConcurrentDictionary<string, ChatConnection> _connections = new(StringComparer.Ordinal);

    public ChatBroadcaster(IHubContext<ChatHub, IChatHubClient> hub, ChatRunRegistry runs, IOptions<HubsOptions> limits)
    {
        _hub = hub;
        _runs = runs;
        _limiter = new(limits.Value);
        _runs.Changed += OnChanged;
    }

    public bool TryAdd(HubCallerContext context, string userName)
    {
        if (!_limiter.TryAcquire(context))
        {
            return false;
        }

        var changes = Channel.CreateBounded<ChatChange>(
            new BoundedChannelOptions(QueueLength) { FullMode = BoundedChannelFullMode.DropOldest, SingleReader = true }
        );
        _connections[context.ConnectionId] = new(userName, changes);
        _ = PumpAsync(context, changes.Reader.ReadAllAsync(context.ConnectionAborted), (client, change) =>
            client.Changed(change)
        );
        return true;
    }

    public void Remove(string connectionId)
    {
        _limiter.Release(connectionId);
        _connections.TryRemove(connectionId, out _);
    }

    /// <summary>Streams a run to the connection. Returns false if the connection has too many subscriptions.</summary>
    public bool TrySubscribe(HubCallerContext context, ChatRun run, long cursor)
    {
        if (!_connections.TryGetValue(context.ConnectionId, out var connection))
        {
            return false;
        }

        if (Interlocked.Increment(ref connection.SubscriptionCount) > MaxSubscriptions)
        {
            Interlocked.Decrement(ref connection.SubscriptionCount);
            return false;
        }

        _ = StreamAsync();
        return true;

        async Task StreamAsync()
        {
            await PumpAsync(context, run.ReadAsync(cursor, context.ConnectionAborted), (client, runEvent) =>
                client.RunEventReceived(runEvent)
            );
            Interlocked.Decrement(ref connection.SubscriptionCount);
        }
    }

    public void Dispose() => _runs.Changed -= OnChanged;

    private async Task PumpAsync<T>(
        HubCallerContext context,
        IAsyncEnumerable<T> source,
        Func<IChatHubClient, T, Task> send
    )
    {
        var client = _hub.Clients.Client(context.ConnectionId);
        try
        {
            await foreach (var item in source)
            {
                await send(client, item);
            }
        }
        catch (OperationCanceledException)
        {
            // The connection closed. The client can resume from its cursor.
        }
    }

    private void OnChanged(string userName, ChatChange change)
    {
        foreach (var connection in _connections.Values.Where(s => s.UserName == userName))
        {
            connection.Changes.Writer.TryWrite(change);
        }
    }

    private sealed class ChatConnection(string userName, Channel<ChatChange> changes)
    {
        public int SubscriptionCount;

        public string UserName => userName;

        public Channel<ChatChange> Changes => changes;
    }
}
