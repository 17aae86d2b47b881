using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

/// <summary>Consumes the event log from the last saved position and queues notifications in the outbox.</summary>
internal sealed partial class NotificationEventConsumer(
    EventLog events,
    NotificationOutbox outbox,
    ChannelStore store,
    ChannelSender sender,
    LiveClusters clusters,
    SimulatedSources demo,
    IEnumerable<IRecipientPolicy> recipientPolicies,
    TimeProvider time,
    ILogger<NotificationEventConsumer> log,
    WorkerSupervisor supervisor,
    IRecordNotifier? recordNotifier = null
) : EventConsumer(events, supervisor, "notifications")
{
    private const int CursorSaveInterval = 1_000;
    private static readonly TimeSpan MaxEventAge = TimeSpan.FromDays(1);
    private static readonly TimeSpan MaxSpokenAge = TimeSpan.FromMinutes(2);
    private readonly DateTimeOffset _startedAt = time.GetUtcNow();
    private long _lastReadId;
    private long _savedCursor;

    /// <summary>Raised for a new notification that voice clients should speak. Handlers must not block.</summary>
    public event Action<Notification>? SpeechRequested;

    /// <summary>The ID of the last event that was processed. Its notification, if any, is in the outbox.</summary>
    public long LastProcessedId => Interlocked.Read(ref _lastReadId);

    /// <summary>Queues notifications and saves the cursor in one transaction.</summary>
    public Task EnqueueAsync(
        Action<NotificationAggregator> addNotifications,
        long? cursor,
        CancellationToken cancellationToken
    ) => EnqueueAsync(addNotifications, cursor, static _ => true, cancellationToken);

    /// <summary>The same, with routes that reach only the channels whose ID is included.</summary>
    public async Task EnqueueAsync(
        Action<NotificationAggregator> addNotifications,
        long? cursor,
        Func<long, bool> includesChannel,
        CancellationToken cancellationToken
    )
    {
        var channels = (await store.ReadAsync(cancellationToken))
            .Where(c => includesChannel(c.Id))
            .Select(c => KeyValuePair.Create(c.Id, sender.GetImplementation(c).UpdateMode))
            .ToList();
        var settings = await store.ReadSettingsAsync(cancellationToken);
        IReadOnlyList<Notification> toSpeak = [];
        await outbox.WriteAsync(
            connection =>
            {
                var aggregator = new NotificationAggregator(
                    connection,
                    settings,
                    channels,
                    GetGuestTags,
                    key => clusters.Find(key) is not null,
                    time.GetUtcNow()
                );
                addNotifications(aggregator);
                toSpeak = aggregator.ToSpeak;
            },
            cursor,
            cancellationToken
        );
        foreach (var notification in toSpeak.Where(n => time.GetUtcNow() - n.At < MaxSpokenAge))
        {
            SpeechRequested?.Invoke(notification);
        }
    }

    protected override Task HandleAsync(EventRow row, CancellationToken cancellationToken) =>
        row.Id > _lastReadId ? ProcessAsync([row], cancellationToken) : Task.CompletedTask;

    /// <summary>
    /// Processes the events since the saved cursor. On the first start, or if the log was replaced, past events are
    /// skipped.
    /// </summary>
    protected override async Task CatchUpAsync(CancellationToken cancellationToken)
    {
        var newest = (await Events.ReadAsync(new() { Limit = 1 }, cancellationToken)).Newest;
        var savedCursor = await outbox.GetCursorAsync(cancellationToken);
        if (savedCursor is { } cursor)
        {
            _lastReadId = Math.Min(cursor, newest);
        }
        else
        {
            var earlier = await Events.ReadAsync(
                new() { To = _startedAt.AddMilliseconds(-1), Limit = 1 },
                cancellationToken
            );
            _lastReadId = earlier.Items is [var last] ? last.Id : 0;
        }

        _savedCursor = _lastReadId;
        if (savedCursor != _lastReadId)
        {
            await outbox.WriteAsync(null, _lastReadId, cancellationToken);
        }

        while (await Events.ReadAfterAsync(_lastReadId, EventQuery.MaxLimit, cancellationToken) is { Count: > 0 } rows)
        {
            await ProcessAsync(rows, cancellationToken);
        }
    }

    private async Task ProcessAsync(IReadOnlyList<EventRow> rows, CancellationToken cancellationToken)
    {
        List<Notification> notifications = [];
        foreach (var row in rows.Where(r => time.GetUtcNow() - r.At < MaxEventAge))
        {
            foreach (var notification in await CreateNotificationsAsync(row, cancellationToken))
            {
                notifications.Add(AddOrigin(notification, row.Event));
            }
        }

        var last = rows[^1].Id;
        if (notifications.Count > 0)
        {
            var scoped = notifications.Exists(n => n.IsGroupMember) ? await ListScopedAsync(cancellationToken) : [];
            await EnqueueAsync(
                aggregator =>
                {
                    aggregator.ScopedChannels = scoped;
                    notifications.ForEach(aggregator.Add);
                },
                last,
                cancellationToken
            );
        }
        else if (last - _savedCursor >= CursorSaveInterval)
        {
            await outbox.WriteAsync(null, last, cancellationToken);
        }

        if (notifications.Count > 0 || last - _savedCursor >= CursorSaveInterval)
        {
            _savedCursor = last;
        }

        _lastReadId = last;
    }

    /// <summary>
    /// An event can concern two threads, such as that of an incident and that of its regrouped alert. Within one thread,
    /// <see cref="ThreadParts"/> keeps the incident's notification, so that comes first. Of two threads, only the
    /// incident's alerts.
    /// </summary>
    private async Task<IEnumerable<Notification>> CreateNotificationsAsync(
        EventRow row,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var fromRecords = recordNotifier is null ? null : await recordNotifier.CreateAsync(row, cancellationToken);
            var fromEvent = NotificationFactory.FromEvent(row);
            if (fromRecords is not null && fromEvent is not null && fromRecords.Thread != fromEvent.Thread)
            {
                fromEvent = fromEvent with { IsReportedElsewhere = true };
            }

            Notification?[] notifications = [fromRecords, fromEvent];
            return notifications.OfType<Notification>();
        }
        catch (JsonException e)
        {
            LogInvalidEvent(row.Id, row.Event.Type, e.Message);
            return [];
        }
    }

    private async Task<List<long>> ListScopedAsync(CancellationToken cancellationToken)
    {
        List<long> scoped = [];
        foreach (var channel in await store.ReadAsync(cancellationToken))
        {
            foreach (var policy in recipientPolicies)
            {
                if (await policy.HasPartialScopeAsync(channel, cancellationToken))
                {
                    scoped.Add(channel.Id);
                }
            }
        }

        return scoped;
    }

    private Notification AddOrigin(Notification notification, NewEvent source) =>
        notification with
        {
            ClusterName = notification.Cluster is { } key ? clusters.Find(key)?.Entry.Name : null,
            // An approval request has its cluster and target only in the event's data.
            Simulated =
                notification.Simulated
                || demo.IsSimulated(source with { Cluster = notification.Cluster, Target = notification.Target }),
        };

    private IReadOnlyList<string> GetGuestTags(Notification notification) =>
        notification.Cluster is { } key && ResourceRef.Parse(notification.Target).Vmid is { } vmid
            ? clusters.Find(key)?.Current.Guest(vmid)?.Tags ?? []
            : [];

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Skipped the notification for event {Id} ({Type}), which cannot be parsed: {Reason}"
    )]
    private partial void LogInvalidEvent(long id, string type, string reason);
}
