using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Integrations.Notifications;

/// <summary>The state of a delivery. Only <c>Sent</c> is confirmed by the receiving service.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<DeliveryState>))]
public enum DeliveryState
{
    Waiting,
    Sending,
    Sent,
    Failed,
    Dropped,
}

/// <summary>A queued notification with its current channel and its fallback channels.</summary>
internal sealed record Delivery(
    long Id,
    string Key,
    string Thread,
    long Channel,
    IReadOnlyList<long> FallbackChannels,
    Notification Notification,
    bool ShouldAlert,
    int Attempts,
    bool IsPossibleDuplicate,
    DateTimeOffset CreatedAt,
    DateTimeOffset DueAt,
    string? PreviousMessageId
);

/// <summary>A delivery as shown to users. <c>response</c> is the service's last response.</summary>
public sealed record DeliveryView(
    long Id,
    string Title,
    string? Path,
    string? Channel,
    DeliveryState State,
    int Attempts,
    DateTimeOffset At,
    DateTimeOffset? DueAt,
    string? Response
)
{
    internal Notification? Notification { get; init; }

    /// <summary>Hides a message that the reader may not see.</summary>
    internal DeliveryView LimitTo(EventAudience reader) =>
        Notification?.IsVisibleTo(reader.User, reader.IsAdmin ? Role.Admin : Role.Operator) is true
            ? this
            : this with
            {
                Title = "Private message",
                Path = null,
                Response = null,
            };
}

/// <summary>
/// The durable queue and history of deliveries. A message is retried until the service accepts it, for up to a day.
/// </summary>
internal sealed class NotificationOutbox(AppDb db, ChannelStore channelStore, TimeProvider time) : IDisposable
{
    private const int MaxPendingPerChannel = 1_000;
    private const int MaxHistory = 5_000;

    [Limit("Time for which a failed delivery is retried")]
    private static readonly TimeSpan MaxRetryDuration = TimeSpan.FromDays(1);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromHours(1);
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan[] RetryDelays =
    [
        .. new[] { 10, 30, 60, 120, 300 }.Select(s => TimeSpan.FromSeconds(s)),
    ];
    private readonly SemaphoreSlim _changed = new(0, 1);

    /// <summary>The current time at the precision of the stored times.</summary>
    private DateTimeOffset Now => DateTimeOffset.FromUnixTimeMilliseconds(time.GetUtcNow().ToUnixTimeMilliseconds());

    /// <summary>Returns the ID of the last processed event, or null before the first start.</summary>
    public Task<long?> GetCursorAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(DeliveryTable.FindCursor, cancellationToken);

    /// <summary>Queues notifications and saves the event log cursor in one transaction.</summary>
    public async Task WriteAsync(Action<SqliteConnection>? enqueue, long? cursor, CancellationToken cancellationToken)
    {
        await db.WriteAsync(
            connection =>
            {
                if (enqueue is not null)
                {
                    enqueue(connection);
                    DeliveryTable.DropOverflow(
                        connection,
                        MaxPendingPerChannel,
                        "Too many messages were pending, so the oldest and least severe were dropped.",
                        Now
                    );
                }

                if (cursor is { } eventId)
                {
                    DeliveryTable.SaveCursor(connection, eventId);
                }
            },
            cancellationToken
        );
        if (enqueue is not null)
        {
            Wake();
        }
    }

    /// <summary>Returns the deliveries that are due now or within <paramref name="ahead"/>.</summary>
    public Task<IReadOnlyList<Delivery>> GetDueAsync(TimeSpan ahead, CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<Delivery>>(
            connection => DeliveryTable.ListDue(connection, Now + ahead).ConvertAll(ToDelivery),
            cancellationToken
        );

    /// <summary>Returns the time until the next delivery is due, or null if none is pending.</summary>
    public Task<TimeSpan?> GetTimeUntilNextAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(connection => DeliveryTable.FindNextDueTime(connection) - Now, cancellationToken);

    /// <summary>Makes the deliveries due that were queued or postponed before the clock was set back.</summary>
    public async Task ReleaseStrandedAsync(CancellationToken cancellationToken)
    {
        var released = await db.WriteAsync(
            connection =>
            {
                var now = Now;
                return DeliveryTable.ReleaseStranded(connection, now + ClockTolerance, now + MaxRetryDelay, now);
            },
            cancellationToken
        );
        if (released > 0)
        {
            Wake();
        }
    }

    /// <summary>Waits until the outbox changes or <paramref name="timeout"/> has elapsed.</summary>
    public async Task WaitForChangeAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var timeoutSource = new CancellationTokenSource(timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeoutSource.Token);
        await _changed.WaitAsync(linked.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Wake()
    {
        try
        {
            _changed.Release();
        }
        catch (SemaphoreFullException)
        {
            // A wake-up is already pending and covers this change too.
        }
    }

    /// <summary>
    /// Requeues deliveries that were being sent when the server stopped, and marks them as possible duplicates.
    /// </summary>
    /// <param name="busyChannels">The channels that are sending right now, which are skipped.</param>
    /// <param name="cancellationToken">Cancels waiting for the database.</param>
    public Task RecoverAsync(IReadOnlyList<long> busyChannels, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => DeliveryTable.RequeueInterrupted(connection, busyChannels), cancellationToken);

    /// <summary>
    /// Must be called before sending. Returns the current versions of the deliveries that are still pending, because
    /// some may have been updated or dropped.
    /// </summary>
    public Task<IReadOnlyList<Delivery>> MarkSendingAsync(
        IReadOnlyList<Delivery> deliveries,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync<IReadOnlyList<Delivery>>(
            connection =>
            {
                List<Delivery> pending = [];
                foreach (var id in deliveries.Select(delivery => delivery.Id))
                {
                    if (DeliveryTable.Find(connection, id) is { State: DeliveryState.Waiting } row)
                    {
                        pending.Add(ToDelivery(row));
                        DeliveryTable.MarkSending(connection, id);
                    }
                }

                return pending;
            },
            cancellationToken
        );

    public Task MarkSentAsync(
        IReadOnlyList<Delivery> deliveries,
        string response,
        string? messageId,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection => DeliveryTable.MarkSent(connection, deliveries.Select(d => d.Id), response, messageId, Now),
            cancellationToken
        );

    /// <summary>
    /// Fails over to the next channel immediately. Once all channels have failed, retries with backoff for up to a day.
    /// </summary>
    public async Task RecordFailureAsync(
        IReadOnlyList<Delivery> deliveries,
        string reason,
        TimeSpan? retryAfter,
        CancellationToken cancellationToken
    )
    {
        await db.WriteAsync(
            connection =>
            {
                foreach (var delivery in deliveries)
                {
                    RecordFailure(connection, delivery, reason, retryAfter);
                }
            },
            cancellationToken
        );
        Wake();
    }

    /// <summary>
    /// Retries the channel's failed deliveries now, after a successful test or a change of its settings.
    /// </summary>
    public async Task RetryNowAsync(long channel, CancellationToken cancellationToken)
    {
        await db.WriteAsync(connection => DeliveryTable.RetryNow(connection, channel, Now), cancellationToken);
        Wake();
    }

    /// <summary>
    /// Moves a removed channel's pending deliveries to their fallback channels, or drops them if there are none.
    /// </summary>
    public Task RemoveChannelAsync(long channel, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                foreach (var row in DeliveryTable.ListWaiting(connection, channel))
                {
                    DeliveryTable.Update(connection, row.SkipChannel(Now, "Its channel was removed."));
                }
            },
            cancellationToken
        );

    /// <summary>Moves a delivery that its channel's user may not see to the next fallback channel, or drops it.</summary>
    public Task WithholdAsync(Delivery delivery, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                if (DeliveryTable.Find(connection, delivery.Id) is { } row)
                {
                    var skipped = row.SkipChannel(Now, "It is outside the role or scope of the chat's user.");
                    DeliveryTable.Update(connection, skipped);
                }
            },
            cancellationToken
        );

    /// <summary>Deletes old finished deliveries and closed threads.</summary>
    public Task ApplyRetentionAsync(TimeSpan retention, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                var cutoff = Now - retention;
                DeliveryTable.DeleteFinished(connection, cutoff, MaxHistory);
                ThreadTable.DeleteClosed(connection, cutoff);
            },
            cancellationToken
        );

    /// <summary>Returns deliveries, newest first.</summary>
    public async Task<IReadOnlyList<DeliveryView>> ListAsync(
        long? before,
        int limit,
        string? thread,
        CancellationToken cancellationToken
    )
    {
        var channelNames = (await channelStore.ReadAsync(cancellationToken)).ToDictionary(c => c.Id, c => c.Name);
        var rows = await db.ReadAsync(
            connection => DeliveryTable.List(connection, before, thread, limit),
            cancellationToken
        );
        return rows.ConvertAll(row => ToView(row, channelNames.GetValueOrDefault(row.Channel)));
    }

    /// <summary>Returns the problems that are open and not acknowledged, least recently notified first.</summary>
    public Task<List<Notification>> ListOpenThreadsAsync(int limit, CancellationToken cancellationToken) =>
        db.ReadAsync(connection => ThreadTable.ListOpen(connection, limit), cancellationToken);

    /// <summary>
    /// Returns when the newest pending alert that has failed was queued, or null if none has failed. Reports, reminders
    /// that users set, and silent updates are not alerts.
    /// </summary>
    public Task<DateTimeOffset?> GetNewestFailureAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(DeliveryTable.FindNewestFailure, cancellationToken);

    /// <summary>
    /// Returns those of the threads that need no first message: a channel has accepted it, or no route matched it.
    /// </summary>
    public Task<HashSet<string>> FindAnnouncedAsync(List<string> threads, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                threads
                    .Where(thread => ThreadTable.Find(connection, thread) is not null)
                    .Where(thread => !DeliveryTable.HasUnsentAlert(connection, thread))
                    .ToHashSet(StringComparer.Ordinal),
            cancellationToken
        );

    /// <summary>Ends a thread without a message: drops its pending deliveries and stops its reminders.</summary>
    public Task DiscardThreadAsync(string thread, string reason, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                DeliveryTable.DropWaiting(connection, thread, reason, Now);
                ThreadTable.Delete(connection, thread);
            },
            cancellationToken
        );

    public void Dispose() => _changed.Dispose();

    private void RecordFailure(SqliteConnection connection, Delivery delivery, string reason, TimeSpan? retryAfter)
    {
        if (DeliveryTable.Find(connection, delivery.Id) is not { } row)
        {
            return;
        }

        var hasExpired = time.GetUtcNow() - delivery.CreatedAt >= MaxRetryDuration;
        List<long> channels = hasExpired
            ? [delivery.Channel, .. delivery.FallbackChannels]
            : [.. delivery.FallbackChannels, delivery.Channel];
        var failed = row with
        {
            State = hasExpired ? DeliveryState.Failed : DeliveryState.Waiting,
            Response = reason,
            DueAt = Now + GetRetryDelay(delivery.Attempts + 1, channels.Count, retryAfter),
            Channel = channels[0],
            FallbackChannels = string.Join(',', channels.Skip(1)),
            EndedAt = hasExpired ? Now : null,
        };

        // Drop a superseded message: an alert that arrives after its resolution would be misleading.
        var isSuperseded = !hasExpired && DeliveryTable.IsSuperseded(connection, row);
        DeliveryTable.Update(connection, isSuperseded ? failed.Drop(Now, "Replaced by a newer message.") : failed);
    }

    private static TimeSpan GetRetryDelay(int attempts, int channelCount, TimeSpan? retryAfter)
    {
        if (attempts % channelCount != 0)
        {
            return TimeSpan.Zero;
        }

        var backoff = RetryDelays[Math.Min(attempts / channelCount - 1, RetryDelays.Length - 1)];
        if (retryAfter is not { } requested || requested <= backoff)
        {
            return backoff;
        }

        return requested > MaxRetryDelay ? MaxRetryDelay : requested;
    }

    private static Delivery ToDelivery(DeliveryRow row) =>
        new(
            row.Id,
            row.Key,
            row.Thread,
            row.Channel,
            row.GetFallbackChannels(),
            Notification.FromJson(row.NotificationJson),
            row.ShouldAlert,
            row.Attempts,
            row.IsPossibleDuplicate,
            row.CreatedAt,
            row.DueAt,
            row.PreviousMessageId
        );

    private static DeliveryView ToView(DeliveryRow row, string? channelName)
    {
        var notification = Notification.FromJson(row.NotificationJson);
        return new(
            row.Id,
            notification.Headline,
            notification.Path,
            channelName,
            row.State,
            row.Attempts,
            row.EndedAt ?? row.CreatedAt,
            row.State is DeliveryState.Waiting ? row.DueAt : null,
            row.Response
        )
        {
            Notification = notification,
        };
    }
}
