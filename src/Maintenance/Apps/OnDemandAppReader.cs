using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Apps;

/// <summary>Reads the apps of one guest again for a question about it, because the last report can be minutes old.</summary>
internal sealed class OnDemandAppReader(
    AppReader reader,
    AppRefresher refresher,
    TargetResolver resolver,
    TimeProvider time
)
{
    [Limit("Time to read a guest's apps on request")]
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    // Separate from the limit of the Refresh button, which viewers and models must not be able to use up.
    private readonly RefreshLimiter _limiter = new(time);

    /// <summary>If the result still has an earlier report, its <c>UnreadReason</c> says why, and how old the report is.</summary>
    public async Task<CurrentGuestApps> RefreshAsync(CurrentGuestApps known, CancellationToken cancellationToken)
    {
        // The apps of such a guest have the guest's state, which the poller keeps current.
        if (known.Guest.Status is not GuestStatus.Running)
        {
            return known;
        }

        var obstacle = AppRefresher.FindObstacle(known.Cluster, known.Guest)
            ?? await TryRefreshAsync(known, cancellationToken);
        var latest = reader.GetLatest(known);
        if (obstacle is null)
        {
            return latest;
        }

        var age = latest.Record?.CheckedAt is { } checkedAt
            ? $"Its apps were last read {Timestamps.FormatAgo(checkedAt, time.GetUtcNow())}."
            : "Its apps have not been read yet.";
        return latest with
        {
            UnreadReason = $"Cannot read the guest now: {obstacle}. {age} {latest.UnreadReason}".TrimEnd(),
        };
    }

    /// <summary>Returns a clause that says why there is no new report, or null. The record keeps the error of a read.</summary>
    private async Task<string?> TryRefreshAsync(CurrentGuestApps known, CancellationToken cancellationToken)
    {
        if (!_limiter.TryAcquire(known.Cluster.Key, known.Guest.Vmid))
        {
            var isRecent = (time.GetUtcNow() - known.Record?.AttemptedAt)?.Duration() <= RefreshLimiter.Window;
            return isRecent ? null : "too many reads were requested in the last 10 seconds";
        }

        using var timeout = new CancellationTokenSource(Timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            await refresher.RefreshAsync(resolver.CreateHandle(known.Cluster, known.Guest), linked.Token);
            return null;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return "it did not respond in time";
        }
    }
}
