using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Server.Messaging;

/// <summary>Receives updates with outgoing requests only, and passes them to the <see cref="UpdateDispatcher"/> in order.</summary>
internal sealed partial class MessengerPoller(
    MessengerConnection connection,
    UpdateDispatcher dispatcher,
    LiveClusters clusters,
    ProblemService problems,
    EventLog events,
    TimeProvider time,
    ILogger<MessengerPoller> log,
    WorkerSupervisor supervisor
) : Worker(supervisor, "chat service messages")
{
    private const int FailuresBeforeReport = 3;
    private static readonly TimeSpan MinDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ReportInterval = TimeSpan.FromHours(1);
    private static readonly TimeSpan StartupTimeout = TimeSpan.FromSeconds(20);

    private readonly DateTimeOffset _startedAt = time.GetUtcNow();
    private string? _cursor;
    private int _failures;
    private DateTimeOffset? _reportedAt;

    protected override bool ActsForUsers => true;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            using var settings = CancellationTokenSource.CreateLinkedTokenSource(
                stoppingToken,
                connection.SettingsChanged
            );
            _cursor = null;
            try
            {
                while (true)
                {
                    await Task.Delay(await PollAsync(settings.Token, stoppingToken), time, settings.Token);
                }
            }
            catch (OperationCanceledException)
                when (settings.IsCancellationRequested && !stoppingToken.IsCancellationRequested)
            {
                _failures = 0;
            }
        }
    }

    /// <summary>Returns the time until the next poll. A change of the settings does not interrupt an update's handling.</summary>
    private async Task<TimeSpan> PollAsync(CancellationToken settingsToken, CancellationToken stoppingToken)
    {
        var lookup = await connection.FindBotAsync(stoppingToken);
        if (lookup.Value is not { } bot)
        {
            return lookup.Error is null ? Timeout.InfiniteTimeSpan : RecordFailure(lookup.Error);
        }

        // A press that was queued during a restart would void its approval, because the gate cannot read its targets yet.
        // A press on a problem would be refused as outdated until the problems are loaded.
        var isStarting = time.GetUtcNow() - _startedAt < StartupTimeout;
        if (isStarting && (problems.Error is not null || clusters.All.Any(AwaitsFirstPoll)))
        {
            return MinDelay;
        }

        UpdateBatch batch;
        try
        {
            batch = await bot.ReceiveAsync(_cursor, settingsToken);
        }
        catch (MessengerException e)
        {
            var backoff = RecordFailure(e.Message);
            return e.RetryAfter ?? backoff;
        }

        _failures = 0;
        connection.PollError = null;
        foreach (var update in batch.Updates)
        {
            settingsToken.ThrowIfCancellationRequested();
            try
            {
                await dispatcher.DispatchAsync(update, stoppingToken);
            }
            catch (MessengerException e)
            {
                LogReplyFailed(e.Message);
            }
        }

        _cursor = batch.Cursor;
        return batch.Cursor is null ? MinDelay : TimeSpan.Zero;
    }

    private static bool AwaitsFirstPoll(LiveCluster cluster) =>
        !cluster.Entry.Paused && cluster.Current.View.Header is not { ObservedAt: not null, UnreachableSince: null };

    private TimeSpan RecordFailure(string reason)
    {
        connection.PollError = reason;
        _failures = Math.Min(_failures + 1, 10);
        var now = time.GetUtcNow();
        if (_failures >= FailuresBeforeReport && (_reportedAt is null || now - _reportedAt >= ReportInterval))
        {
            _reportedAt = now;
            LogPollFailed(reason);
            events.TryPost(
                new()
                {
                    Type = "messenger.failed",
                    Severity = Severity.Warning,
                    Source = Source.System,
                    Summary = $"Jarvis receives no messages from its bot. {reason}",
                }
            );
        }

        var backoff = MinDelay * (1 << _failures);
        return backoff < MaxDelay ? backoff : MaxDelay;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot receive messages from the chat service: {Reason}")]
    private partial void LogPollFailed(string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot reply in the chat service: {Reason}")]
    private partial void LogReplyFailed(string reason);
}
