using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Reads the backup tasks and lists the backups of one cluster in the background, so that neither delays an alert.
/// Stateful: each <see cref="BackupAlertCheck"/> has its own instance.
/// </summary>
internal sealed class BackupSourceRefresher(
    BackupTaskHistory history,
    BackupStatusReader statusReader,
    CheckPacing pacing,
    TimeProvider time
)
{
    /// <summary>A listing is expensive, and a script can end one backup task after another.</summary>
    [Limit("Minimum time between two listings of the backup storages")]
    private static readonly TimeSpan MinListingInterval = TimeSpan.FromMinutes(2);

    /// <summary>Long enough for a read that does not have to wait for the call budget.</summary>
    private static readonly TimeSpan MaxHistoryWait = TimeSpan.FromSeconds(5);

    private Task? _historyRead;
    private Task? _listing;
    private long? _listedAt;

    /// <summary>
    /// Whether the last refresh left task logs unread. Such a log can show that a failure has been made up for, or that
    /// it affects more guests.
    /// </summary>
    public bool IsWaitingForLogs { get; private set; }

    /// <summary>Starts the reads that are due, and reports the errors of those that have ended.</summary>
    public async Task RefreshAsync(AlertCheckContext context, CancellationToken cancellationToken)
    {
        await RefreshHistoryAsync(context, cancellationToken);
        await RefreshListingAsync(context, cancellationToken);
        IsWaitingForLogs = _historyRead is { IsCompleted: false } && history.HasUnreadLogs(context.Cluster);
    }

    /// <summary>
    /// Only the first read is awaited to its end. A later one can wait minutes for the call budget, which must delay
    /// neither the other checks of this tier nor the alert for a failure that a user's request has already read.
    /// </summary>
    private async Task RefreshHistoryAsync(AlertCheckContext context, CancellationToken cancellationToken)
    {
        // A postponed evaluation comes before the next read. Otherwise a series of backups could postpone it forever.
        if (!TryFinishRead(ref _historyRead, context) || IsWaitingForLogs)
        {
            return;
        }

        if (pacing.IsBursting(context.Cluster))
        {
            await history.RefreshAsync(context.Cluster, cancellationToken);
            return;
        }

        _historyRead = history.RefreshAsync(context.Cluster, cancellationToken);
        await _historyRead
            .WaitAsync(MaxHistoryWait, time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>
    /// Only the first listing is awaited. A later one waits for the call budget and for slow storages, which must not
    /// delay the alert for a failed task.
    /// </summary>
    private async Task RefreshListingAsync(AlertCheckContext context, CancellationToken cancellationToken)
    {
        if (!TryFinishRead(ref _listing, context))
        {
            return;
        }

        var age = _listedAt is { } listedAt ? time.GetElapsedTime(listedAt) : TimeSpan.MaxValue;
        if (pacing.IsBursting(context.Cluster))
        {
            _listedAt = time.GetTimestamp();
            await statusReader.RefreshAsync(context.Cluster, cancellationToken);
        }
        else if (
            age >= PeriodicChecks.BackgroundInterval
            || age >= MinListingInterval && statusReader.IsOutdated(context.Cluster)
        )
        {
            _listedAt = time.GetTimestamp();
            _listing = statusReader.RefreshAsync(context.Cluster, cancellationToken);
        }
    }

    /// <summary>Returns false while the read is running. Otherwise reports its error, if any, and clears it.</summary>
    private static bool TryFinishRead(ref Task? read, AlertCheckContext context)
    {
        if (read is { IsCompleted: false })
        {
            return false;
        }

        if (read?.Exception is { } error)
        {
            context.ReportError(error.GetBaseException());
        }

        read = null;
        return true;
    }
}
