using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.EntityFrameworkCore;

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
internal sealed class NotificationOutbox(AppDb db, TimeProvider time) : IDisposable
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
        db.ReadAsync(context => context.Set<NotificationCursorEntity>().SingleOrDefault()?.EventId, cancellationToken);

    /// <summary>Queues notifications and saves the event log cursor in one transaction.</summary>
    public async Task WriteAsync(Action<AppDbContext>? enqueue, long? cursor, CancellationToken cancellationToken)
    {
        await db.WriteAsync(
            context =>
            {
                if (enqueue is not null)
                {
                    enqueue(context);
                    DropOverflow(context);
                }

                if (cursor is { } eventId)
                {
                    context.Upsert(new NotificationCursorEntity { EventId = eventId });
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
            context =>
            {
                var limit = Now + ahead;
                return Load(
                    context,
                    Waiting(context).Where(e => e.DueAt <= limit).OrderBy(e => e.Attempts).ThenBy(e => e.Id)
                );
            },
            cancellationToken
        );

    /// <summary>Returns the time until the next delivery is due, or null if none is pending.</summary>
    public Task<TimeSpan?> GetTimeUntilNextAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(context => Waiting(context).Min(e => (DateTimeOffset?)e.DueAt) - Now, cancellationToken);

    /// <summary>Makes the deliveries due that were queued or postponed before the clock was set back.</summary>
    public async Task ReleaseStrandedAsync(CancellationToken cancellationToken)
    {
        var released = await db.WriteAsync(
            context =>
            {
                var now = Now;
                var (latestCreation, latestRetry) = (now + ClockTolerance, now + MaxRetryDelay);
                return Waiting(context)
                    .Where(e => e.CreatedAt > latestCreation || (e.Attempts > 0 && e.DueAt > latestRetry))
                    .ExecuteUpdate(s => s.SetProperty(e => e.DueAt, now).SetProperty(e => e.CreatedAt, now));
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
        db.WriteAsync(
            context =>
                context
                    .Set<DeliveryEntity>()
                    .Where(e => e.State == DeliveryState.Sending && !busyChannels.Contains(e.Channel))
                    .ExecuteUpdate(s =>
                        s.SetProperty(e => e.State, DeliveryState.Waiting).SetProperty(e => e.IsPossibleDuplicate, true)
                    ),
            cancellationToken
        );

    /// <summary>
    /// Must be called before sending. Returns the current versions of the deliveries that are still pending, because
    /// some may have been updated or dropped.
    /// </summary>
    public Task<IReadOnlyList<Delivery>> MarkSendingAsync(
        IReadOnlyList<Delivery> deliveries,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync<IReadOnlyList<Delivery>>(
            context =>
            {
                List<Delivery> pending = [];
                foreach (var id in deliveries.Select(delivery => delivery.Id))
                {
                    var row = Waiting(context).Where(e => e.Id == id);
                    pending.AddRange(Load(context, row));
                    row.ExecuteUpdate(s =>
                        s.SetProperty(e => e.State, DeliveryState.Sending)
                            .SetProperty(e => e.Attempts, e => e.Attempts + 1)
                    );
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
            context =>
            {
                foreach (var id in deliveries.Select(delivery => delivery.Id))
                {
                    context
                        .Set<DeliveryEntity>()
                        .Where(e => e.Id == id)
                        .ExecuteUpdate(s =>
                            s.SetProperty(e => e.State, DeliveryState.Sent)
                                .SetProperty(e => e.EndedAt, Now)
                                .SetProperty(e => e.Response, response)
                                .SetProperty(e => e.MessageId, messageId)
                        );
                }
            },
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
            context =>
            {
                foreach (var delivery in deliveries)
                {
                    RecordFailure(context, delivery, reason, retryAfter);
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
        await db.WriteAsync(
            context =>
                Waiting(context)
                    .Where(e => e.Channel == channel && e.Attempts > 0)
                    .ExecuteUpdate(s => s.SetProperty(e => e.DueAt, Now)),
            cancellationToken
        );
        Wake();
    }

    /// <summary>
    /// Moves a removed channel's pending deliveries to their fallback channels, or drops them if there are none.
    /// </summary>
    public Task RemoveChannelAsync(long channel, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                foreach (var row in Waiting(context).Where(e => e.Channel == channel).ToList())
                {
                    row.SkipChannel(Now, "Its channel was removed.");
                    context.Save(row);
                }
            },
            cancellationToken
        );

    /// <summary>Moves a delivery that its channel's user may not see to the next fallback channel, or drops it.</summary>
    public Task WithholdAsync(Delivery delivery, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                if (context.Find<DeliveryEntity>(delivery.Id) is { } row)
                {
                    row.SkipChannel(Now, "It is outside the role or scope of the chat's user.");
                    context.Save(row);
                }
            },
            cancellationToken
        );

    /// <summary>Deletes old finished deliveries and closed threads.</summary>
    public Task ApplyRetentionAsync(TimeSpan retention, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var cutoff = Now - retention;
                var deliveries = context.Set<DeliveryEntity>();
                var lastExcessId = (deliveries.Max(e => (long?)e.Id) ?? 0) - MaxHistory;
                deliveries
                    .Where(e => e.EndedAt < cutoff || (e.EndedAt != null && e.Id <= lastExcessId))
                    .ExecuteDelete();
                context.Set<NotificationThreadEntity>().Where(e => e.NotifiedAt < cutoff && !e.IsOpen).ExecuteDelete();
            },
            cancellationToken
        );

    /// <summary>Returns deliveries, newest first.</summary>
    public Task<IReadOnlyList<DeliveryView>> ListAsync(
        long? before,
        int limit,
        string? thread,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<DeliveryView>>(
            context =>
            {
                var channelNames = context.Set<ChannelEntity>().ToDictionary(e => e.Id, e => e.Name);
                return context
                    .Set<DeliveryEntity>()
                    .Where(e => (before == null || e.Id < before) && (thread == null || e.Thread == thread))
                    .OrderByDescending(e => e.Id)
                    .Take(limit)
                    .ToList()
                    .ConvertAll(row => ToView(row, channelNames.GetValueOrDefault(row.Channel)));
            },
            cancellationToken
        );

    /// <summary>Returns the problems that are open and not acknowledged, least recently notified first.</summary>
    public Task<List<Notification>> ListOpenThreadsAsync(int limit, CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                context
                    .Set<NotificationThreadEntity>()
                    .Where(e => e.IsOpen)
                    .OrderBy(e => e.NotifiedAt)
                    .Take(limit)
                    .Select(e => e.NotificationJson)
                    .ToList()
                    .ConvertAll(Deserialize),
            cancellationToken
        );

    /// <summary>
    /// Returns when the newest pending alert that has failed was queued, or null if none has failed. Reports, reminders
    /// that users set, and silent updates are not alerts.
    /// </summary>
    public Task<DateTimeOffset?> GetNewestFailureAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                context
                    .Set<DeliveryEntity>()
                    .Where(e =>
                        (e.State == DeliveryState.Waiting || e.State == DeliveryState.Sending) && e.Response != null
                    )
                    .Where(e => e.ShouldAlert && e.Severity > (int)Severity.Info)
                    .Max(e => (DateTimeOffset?)e.CreatedAt),
            cancellationToken
        );

    /// <summary>
    /// Returns those of the threads that need no first message: a channel has accepted it, or no route matched it.
    /// </summary>
    public Task<HashSet<string>> FindAnnouncedAsync(List<string> threads, CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
            {
                var deliveries = context
                    .Set<DeliveryEntity>()
                    .Where(e => threads.Contains(e.Thread) && e.ShouldAlert)
                    .Select(e => new
                    {
                        e.Thread,
                        e.State,
                        e.CreatedAt,
                    })
                    .ToLookup(e => e.Thread);
                return context
                    .Set<NotificationThreadEntity>()
                    .Where(e => threads.Contains(e.Thread))
                    .Select(e => e.Thread)
                    .AsEnumerable()
                    .Where(IsAnnounced)
                    .ToHashSet(StringComparer.Ordinal);

                bool IsAnnounced(string thread)
                {
                    var pendingSince = deliveries[thread]
                        .Where(e => e.State is DeliveryState.Waiting or DeliveryState.Sending)
                        .Min(e => (DateTimeOffset?)e.CreatedAt);
                    return pendingSince is null
                        || deliveries[thread].Any(e => e.State is DeliveryState.Sent && e.CreatedAt >= pendingSince);
                }
            },
            cancellationToken
        );

    /// <summary>Ends a thread without a message: drops its pending deliveries and stops its reminders.</summary>
    public Task DiscardThreadAsync(string thread, string reason, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                foreach (var row in Waiting(context).Where(e => e.Thread == thread).ToList())
                {
                    row.Drop(Now, reason);
                    context.Save(row);
                }

                context.Set<NotificationThreadEntity>().Where(e => e.Thread == thread).ExecuteDelete();
            },
            cancellationToken
        );

    public void Dispose() => _changed.Dispose();

    private void DropOverflow(AppDbContext context)
    {
        var fullChannels = Waiting(context)
            .GroupBy(e => e.Channel)
            .Where(rows => rows.Count() > MaxPendingPerChannel)
            .Select(rows => rows.Key)
            .ToList();
        foreach (var channel in fullChannels)
        {
            Waiting(context)
                .Where(e => e.Channel == channel)
                .OrderByDescending(e => e.Severity)
                .ThenByDescending(e => e.Id)
                .Skip(MaxPendingPerChannel)
                .ExecuteUpdate(s =>
                    s.SetProperty(e => e.State, DeliveryState.Dropped)
                        .SetProperty(e => e.EndedAt, Now)
                        .SetProperty(
                            e => e.Response,
                            "Too many messages were pending, so the oldest and least severe were dropped."
                        )
                );
        }
    }

    private void RecordFailure(AppDbContext context, Delivery delivery, string reason, TimeSpan? retryAfter)
    {
        if (context.Find<DeliveryEntity>(delivery.Id) is not { } row)
        {
            return;
        }

        var hasExpired = time.GetUtcNow() - delivery.CreatedAt >= MaxRetryDuration;
        List<long> channels = hasExpired
            ? [delivery.Channel, .. delivery.FallbackChannels]
            : [.. delivery.FallbackChannels, delivery.Channel];
        row.State = hasExpired ? DeliveryState.Failed : DeliveryState.Waiting;
        row.Response = reason;
        row.DueAt = Now + GetRetryDelay(delivery.Attempts + 1, channels.Count, retryAfter);
        row.Channel = channels[0];
        row.FallbackChannels = string.Join(',', channels.Skip(1));
        row.EndedAt = hasExpired ? Now : null;
        // Drop a superseded message: an alert that arrives after its resolution would be misleading.
        if (!hasExpired && IsSuperseded(context, row))
        {
            row.Drop(Now, "Replaced by a newer message.");
        }

        context.Save(row);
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

    private static bool IsSuperseded(AppDbContext context, DeliveryEntity row) =>
        context
            .Set<DeliveryEntity>()
            .Any(e =>
                e.Thread == row.Thread
                && e.PathKey == row.PathKey
                && e.Id > row.Id
                && (
                    e.State == DeliveryState.Waiting
                    || e.State == DeliveryState.Sending
                    || e.State == DeliveryState.Sent
                )
            );

    private static IQueryable<DeliveryEntity> Waiting(AppDbContext context) =>
        context.Set<DeliveryEntity>().Where(e => e.State == DeliveryState.Waiting);

    private static List<Delivery> Load(AppDbContext context, IQueryable<DeliveryEntity> rows) =>
        rows.Select(row => new
            {
                Row = row,
                PreviousMessageId = context
                    .Set<DeliveryEntity>()
                    .Where(e =>
                        e.Thread == row.Thread
                        && e.Channel == row.Channel
                        && e.State == DeliveryState.Sent
                        && e.MessageId != null
                    )
                    .OrderByDescending(e => e.Id)
                    .Select(e => e.MessageId)
                    .FirstOrDefault(),
            })
            .ToList()
            .ConvertAll(result => ToDelivery(result.Row, result.PreviousMessageId));

    private static Delivery ToDelivery(DeliveryEntity row, string? previousMessageId) =>
        new(
            row.Id,
            row.Key,
            row.Thread,
            row.Channel,
            row.GetFallbackChannels(),
            Deserialize(row.NotificationJson),
            row.ShouldAlert,
            row.Attempts,
            row.IsPossibleDuplicate,
            row.CreatedAt,
            row.DueAt,
            previousMessageId
        );

    private static DeliveryView ToView(DeliveryEntity row, string? channelName)
    {
        var notification = Deserialize(row.NotificationJson);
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

    private static Notification Deserialize(string json) =>
        JsonSerializer.Deserialize(json, NotificationsJson.Default.Notification)!;
}
