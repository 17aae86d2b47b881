using System.Data.Common;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

/// <summary>
/// Reports problems of Jarvis itself, which can stop the event log and the outbox. Each route gets one message for a
/// problem and one for its end. All state is in memory. Not thread-safe.
/// </summary>
internal sealed partial class DirectNotifier(
    ChannelStore store,
    ChannelSender sender,
    IEnumerable<IRecipientPolicy> recipientPolicies,
    TimeProvider time,
    ILogger<DirectNotifier> log
)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(1);

    /// <summary>How long the end of a problem is offered to a channel that does not accept it.</summary>
    private static readonly TimeSpan MaxRetryTime = TimeSpan.FromHours(1);

    private readonly Dictionary<string, Report> _reports = new(StringComparer.Ordinal);
    private NotificationSettings _settings = new();

    /// <summary>The channels as last read.</summary>
    public IReadOnlyList<StoredChannel> Channels { get; private set; } = [];

    /// <summary>Reads the channels and routes. The last ones stay in use while the database cannot be read.</summary>
    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        try
        {
            Channels = await store.ReadAsync(cancellationToken);
            _settings = await store.ReadSettingsAsync(cancellationToken);
        }
        catch (DbException)
        {
            // The database reports its own outage.
        }
    }

    /// <summary>Sends what is due. A problem that is no longer among <paramref name="problems"/> has ended.</summary>
    /// <param name="problems">The current problems, each with a thread that names its subject.</param>
    /// <param name="cancellationToken">Cancels the sending.</param>
    public async Task UpdateAsync(IReadOnlyList<Notification> problems, CancellationToken cancellationToken)
    {
        foreach (var problem in problems)
        {
            _reports.TryAdd(problem.Thread, new(problem with { Thread = $"{problem.Thread} {Guid.NewGuid():N}" }));
        }

        foreach (var (subject, report) in _reports.ToList())
        {
            var isOpen = problems.Any(problem => problem.Thread == subject);
            report.EndedAt = isOpen ? null : report.EndedAt ?? time.GetTimestamp();
            if (report.FailedAt is { } failedAt && time.GetElapsedTime(failedAt) < RetryInterval)
            {
                continue;
            }

            report.FailedAt = null;
            await (isOpen ? SendProblemAsync(report, cancellationToken) : SendEndAsync(report, cancellationToken));
            if (
                report.EndedAt is { } endedAt
                && (report.Sent.Count == 0 || time.GetElapsedTime(endedAt) > MaxRetryTime)
            )
            {
                _reports.Remove(subject);
            }
        }
    }

    private async Task SendProblemAsync(Report report, CancellationToken cancellationToken)
    {
        // A channel that is failing is worth a try only for a critical problem.
        var ids = Channels
            .Where(channel =>
                report.Problem.Severity is Severity.Critical || channel.LastAttempt?.Accepted is not false
            )
            .Select(channel => channel.Id)
            .ToList();
        foreach (var path in NotificationRouter.GetPaths(_settings, ids, report.Problem, [], time.GetUtcNow()))
        {
            if (path.QuietUntil is not null || path.Channels.Any(report.Sent.ContainsKey))
            {
                continue;
            }

            foreach (var id in path.Channels)
            {
                if (await TrySendAsync(report, id, report.Problem, cancellationToken) is { } receipt)
                {
                    report.Sent[id] = receipt.MessageId;
                    break;
                }
            }
        }
    }

    private async Task SendEndAsync(Report report, CancellationToken cancellationToken)
    {
        var end = report.Problem with { IsResolved = true, Text = "", At = time.GetUtcNow() };
        foreach (var id in report.Sent.Keys.ToList())
        {
            if (await TrySendAsync(report, id, end, cancellationToken) is not null)
            {
                report.Sent.Remove(id);
            }
        }
    }

    /// <summary>Returns null if the channel did not get the message.</summary>
    private async Task<DeliveryReceipt?> TrySendAsync(
        Report report,
        long channelId,
        Notification notification,
        CancellationToken cancellationToken
    )
    {
        if (Channels.FirstOrDefault(candidate => candidate.Id == channelId) is not { } channel)
        {
            return null;
        }

        try
        {
            if (await FilterAsync(channel, notification, cancellationToken) is { } visible)
            {
                var message = new OutboundMessage(
                    $"{notification.Thread.Split(' ')[^1]}.{channelId}.{(notification.IsResolved ? 2 : 1)}",
                    visible,
                    PreviousMessageId: report.Sent.GetValueOrDefault(channelId)
                );
                return await sender.SendUnrecordedAsync(channel, message.Localize(_settings), cancellationToken);
            }
        }
        catch (Exception e) when (e is ChannelException or DbException)
        {
            LogNotSent(notification.Title, channel.Name, e.Message);
        }

        report.FailedAt = time.GetTimestamp();
        return null;
    }

    private async Task<Notification?> FilterAsync(
        StoredChannel channel,
        Notification notification,
        CancellationToken cancellationToken
    )
    {
        Notification? visible = notification;
        foreach (var policy in recipientPolicies)
        {
            if (visible is not null && await policy.FindFilterAsync(channel, cancellationToken) is { } filter)
            {
                visible = filter(visible, hasEarlierMessage: notification.IsResolved);
            }
        }

        return visible;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot send '{Title}' via {Channel}: {Reason}")]
    private partial void LogNotSent(string title, string channel, string reason);

    private sealed class Report(Notification problem)
    {
        public Notification Problem => problem;

        /// <summary>The channels that have the problem but not its end, with their IDs for the message.</summary>
        public Dictionary<long, string?> Sent { get; } = [];

        public long? FailedAt { get; set; }

        public long? EndedAt { get; set; }
    }
}
