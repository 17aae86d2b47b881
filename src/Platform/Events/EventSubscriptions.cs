using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace Jarvis.Platform.Events;

/// <summary>
/// Delivers stored events to live subscribers. A subscriber that falls behind reads the dropped events from the store.
/// </summary>
internal sealed class EventSubscriptions
{
    private const int BufferCapacity = 512;
    private const long MaxLag = 20_000;
    private readonly Lock _lock = new();
    private readonly List<Channel<EventRow>> _channels = [];
    private long? _lastPublishedId;

    /// <summary>
    /// Sets the store's last ID. A lower ID than before means that the file was replaced, which ends all subscriptions.
    /// </summary>
    public void OnStoreOpened(long lastId)
    {
        lock (_lock)
        {
            if (lastId < _lastPublishedId)
            {
                foreach (var channel in _channels)
                {
                    channel.Writer.TryComplete();
                }
            }

            _lastPublishedId = lastId;
        }
    }

    public void Publish(List<EventRow> rows)
    {
        lock (_lock)
        {
            foreach (var channel in _channels)
            {
                foreach (var row in rows)
                {
                    channel.Writer.TryWrite(row);
                }
            }

            _lastPublishedId = rows[^1].Id;
        }
    }

    public void CompleteAll()
    {
        lock (_lock)
        {
            foreach (var channel in _channels)
            {
                channel.Writer.TryComplete();
            }
        }
    }

    /// <exception cref="SubscriberLaggedException">The subscriber is too far behind to catch up.</exception>
    public async IAsyncEnumerable<EventRow> SubscribeAsync(
        Func<long, CancellationToken, Task<IReadOnlyList<EventRow>>> readAfter,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        // DropOldest keeps the newest event, whose ID reveals the gap.
        var channel = Channel.CreateBounded<EventRow>(
            new BoundedChannelOptions(BufferCapacity)
            {
                FullMode = BoundedChannelFullMode.DropOldest,
                SingleReader = true,
                SingleWriter = true,
            }
        );
        long? lastDeliveredId;
        lock (_lock)
        {
            _channels.Add(channel);
            lastDeliveredId = _lastPublishedId;
        }

        try
        {
            await foreach (var row in channel.Reader.ReadAllAsync(cancellationToken))
            {
                var last = lastDeliveredId ?? row.Id - 1;
                while (row.Id > last + 1)
                {
                    if (row.Id - last > MaxLag)
                    {
                        throw new SubscriberLaggedException(last);
                    }

                    var missed = await readAfter(last, cancellationToken);
                    foreach (var missedRow in missed.TakeWhile(m => m.Id < row.Id))
                    {
                        yield return missedRow;
                    }

                    last = missed.Count == 0 ? row.Id - 1 : Math.Min(row.Id - 1, missed[^1].Id);
                }

                lastDeliveredId = Math.Max(last, row.Id);
                if (row.Id > last)
                {
                    yield return row;
                }
            }
        }
        finally
        {
            lock (_lock)
            {
                _channels.Remove(channel);
            }
        }
    }
}
