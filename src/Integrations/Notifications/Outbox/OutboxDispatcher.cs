using System.Collections.Concurrent;
using System.Data.Common;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Notifications;

/// <summary>Sends due messages from the outbox: sequentially on each channel, and channels in parallel.</summary>
internal sealed partial class OutboxDispatcher(
    NotificationOutbox outbox,
    ChannelStore store,
    ChannelSender sender,
    IEnumerable<IRecipientPolicy> recipientPolicies,
    TimeProvider time,
    ILogger<OutboxDispatcher> log,
    WorkerSupervisor supervisor
) : Worker(supervisor, "notification delivery")
{
    [Limit("Simultaneous messages that are combined into one")]
    private const int BatchThreshold = 6;
    private const int MaxConsecutiveFailures = 2;
    private const int MaxBatchSize = 12;
    private static readonly TimeSpan MinPollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxPollInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(20);
    private readonly ConcurrentDictionary<long, Task> _activeSends = new();

    /// <summary>
    /// A delivery may be stuck in the Sending state, because the server stopped or its result could not be saved.
    /// </summary>
    private volatile bool _needsRecovery = true;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            var delay = MinPollInterval;
            await RunStepAsync(async token => delay = await DispatchAsync(token), stoppingToken);
            await outbox.WaitForChangeAsync(delay > MinPollInterval ? delay : MinPollInterval, stoppingToken);
        }

        // Let running sends finish, so that their results are recorded.
        await Task.WhenAll(_activeSends.Values)
            .WaitAsync(ShutdownTimeout, TimeProvider.System, CancellationToken.None)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Starts the due deliveries, and returns the time until the next one.</summary>
    private async Task<TimeSpan> DispatchAsync(CancellationToken cancellationToken)
    {
        if (_needsRecovery)
        {
            _needsRecovery = false;
            await RecoverAsync(cancellationToken);
        }

        await DispatchDueAsync(cancellationToken);
        var next = await outbox.GetTimeUntilNextAsync(cancellationToken);
        if (next > MaxPollInterval)
        {
            await outbox.ReleaseStrandedAsync(cancellationToken);
        }

        return next < MaxPollInterval ? next.Value : MaxPollInterval;
    }

    private async Task RecoverAsync(CancellationToken cancellationToken)
    {
        try
        {
            await outbox.RecoverAsync([.. _activeSends.Keys], cancellationToken);
        }
        catch
        {
            _needsRecovery = true;
            throw;
        }
    }

    private async Task DispatchDueAsync(CancellationToken cancellationToken)
    {
        if (await outbox.GetTimeUntilNextAsync(cancellationToken) is not { } next || next > TimeSpan.Zero)
        {
            return;
        }

        var settings = await store.ReadSettingsAsync(cancellationToken);
        var upcoming = await outbox.GetDueAsync(TimeSpan.FromSeconds(settings.GroupSeconds), cancellationToken);
        var now = time.GetUtcNow();
        var channels = await store.ReadAsync(cancellationToken);
        foreach (
            var group in upcoming
                .GroupBy(d => d.Channel)
                .Where(g => g.Any(d => d.DueAt <= now) && !_activeSends.ContainsKey(g.Key))
        )
        {
            var channel = channels.FirstOrDefault(c => c.Id == group.Key);
            // Combine a burst, including messages that are almost due, into one message. Edits and programs need each
            // message separately.
            var combine =
                channel is not null
                && sender.GetImplementation(channel).UpdateMode
                    is MessageUpdateMode.Immutable
                        or MessageUpdateMode.Replaced
                && group.Count() >= BatchThreshold;
            var work = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _activeSends[group.Key] = work.Task;
            _ = Task.Run(
                async () =>
                {
                    try
                    {
                        await SendAllAsync(
                            channel,
                            settings,
                            [.. group.Where(d => combine || d.DueAt <= now)],
                            combine,
                            cancellationToken
                        );
                    }
                    catch (DbException e)
                    {
                        _needsRecovery = true;
                        LogDatabaseUnavailable(e.Message);
                    }
                    finally
                    {
                        _activeSends.TryRemove(group.Key, out _);
                        work.SetResult();
                        outbox.Wake();
                    }
                },
                CancellationToken.None
            );
        }
    }

    private async Task SendAllAsync(
        StoredChannel? channel,
        NotificationSettings settings,
        IReadOnlyList<Delivery> due,
        bool combine,
        CancellationToken stopping
    )
    {
        if (channel is null)
        {
            await outbox.RecordFailureAsync(due, "This channel was removed.", null, CancellationToken.None);
            return;
        }

        var failures = 0;
        // Split into batches that fit in one message, most severe first.
        IReadOnlyList<IReadOnlyList<Delivery>> batches = combine
            ?
            [
                .. due.Where(d => d.Notification.Document is null)
                    .OrderByDescending(d => d.Notification.Severity)
                    .Chunk(MaxBatchSize),
                .. due.Where(d => d.Notification.Document is not null).Chunk(1),
            ]
            : [.. due.Select(d => new[] { d })];
        foreach (var (index, candidates) in batches.Index())
        {
            if (stopping.IsCancellationRequested)
            {
                return;
            }

            var batch = await FilterAsync(channel, await outbox.MarkSendingAsync(candidates, CancellationToken.None));
            if (batch.Count == 0)
            {
                continue;
            }

            try
            {
                var message =
                    batch.Count > 1
                        ? CreateCombinedMessage(batch, settings.Address)
                        : CreateMessage(batch[0], settings.Address);
                var receipt = await sender.SendAsync(channel, message.Localize(settings), CancellationToken.None);
                await outbox.MarkSentAsync(
                    batch,
                    receipt.Response,
                    batch.Count > 1 ? null : receipt.MessageId,
                    CancellationToken.None
                );
                failures = 0;
            }
            catch (ChannelException e)
            {
                await outbox.RecordFailureAsync(batch, e.Message, e.RetryAfter, CancellationToken.None);
                if (++failures < MaxConsecutiveFailures)
                {
                    continue;
                }

                // The channel itself is failing, so fail the remaining messages without trying each one.
                if (batches.Skip(index + 1).SelectMany(p => p).ToList() is { Count: > 0 } remaining)
                {
                    await outbox.RecordFailureAsync(remaining, e.Message, e.RetryAfter, CancellationToken.None);
                }

                return;
            }
        }
    }

    /// <summary>The recipient's access is read just before sending, because a message can wait for hours.</summary>
    private async Task<IReadOnlyList<Delivery>> FilterAsync(StoredChannel channel, IReadOnlyList<Delivery> deliveries)
    {
        foreach (var policy in recipientPolicies)
        {
            if (await policy.FindFilterAsync(channel, CancellationToken.None) is not { } filter)
            {
                continue;
            }

            List<Delivery> allowed = [];
            foreach (var delivery in deliveries)
            {
                if (filter(delivery.Notification, delivery.PreviousMessageId is not null) is { } visible)
                {
                    allowed.Add(delivery with { Notification = visible });
                }
                else
                {
                    await outbox.WithholdAsync(delivery, CancellationToken.None);
                }
            }

            deliveries = allowed;
        }

        return deliveries;
    }

    private static OutboundMessage CreateMessage(Delivery delivery, Uri? address) =>
        new(
            delivery.Key,
            delivery.Notification,
            CreateLink(address, delivery.Notification.Path),
            delivery.PreviousMessageId,
            IsEdit: !delivery.ShouldAlert && delivery.PreviousMessageId is not null,
            delivery.IsPossibleDuplicate
        )
        {
            IsQuiet = !delivery.ShouldAlert,
        };

    private OutboundMessage CreateCombinedMessage(IReadOnlyList<Delivery> deliveries, Uri? address)
    {
        // The list of incidents has a button for each proposed fix.
        var path = deliveries.Any(d => d.Notification.AwaitsApproval)
            ? DashboardLinks.Problems
            : DashboardLinks.Overview;
        return new(
            $"{deliveries[0].Key}.{deliveries.Count}",
            new()
            {
                Thread = deliveries[0].Key,
                Kind = NotificationKind.Message,
                Severity = deliveries.Max(d => d.Notification.Severity),
                Title = $"{deliveries.Count} notifications",
                Text = string.Join(
                    '\n',
                    deliveries.OrderByDescending(d => d.Notification.Severity).Select(d => d.Notification.ListItem)
                ),
                Path = path,
                Simulated = deliveries.All(d => d.Notification.Simulated),
                At = time.GetUtcNow(),
            },
            CreateLink(address, path),
            IsPossibleDuplicate: deliveries.Any(d => d.IsPossibleDuplicate)
        );
    }

    private static Uri? CreateLink(Uri? address, string? path) =>
        address is null || path is null ? null : new Uri(address, path);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Notifications are delayed because the database is unavailable: {Reason}"
    )]
    private partial void LogDatabaseUnavailable(string reason);
}
