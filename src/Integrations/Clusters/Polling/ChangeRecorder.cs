using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Records poll results: state changes as events, metrics as history, and read failures as grouped events.
/// </summary>
internal sealed class ChangeRecorder(
    EventLog events,
    MetricHistory history,
    ClusterStateHistory stateHistory,
    GuestFileSystems fileSystems,
    TimeProvider clock
) : IClusterData
{
    private static readonly TimeSpan FailureReportInterval = TimeSpan.FromMinutes(5);

    private readonly Dictionary<(string Cluster, string Subject), FailureStreak> _failures = [];
    private readonly HistorySampleBuilder _samples = new();
    private readonly Lock _lock = new();

    string IClusterData.Description => "Metric history";

    bool IClusterData.IsDeletedOnAdd => true;

    public void Record(ClusterChange change, bool hasNewMetrics)
    {
        var shutdown = change.Cluster.PlannedDowntime.OpenShutdown;
        foreach (var newEvent in ChangeEventFactory.Create(change))
        {
            events.TryPost(
                shutdown is null ? newEvent : ShutdownEvents.Explain(newEvent, shutdown, change.After.View.Header.Name)
            );
        }

        stateHistory.Record(change.After.View);
        if (!hasNewMetrics)
        {
            return;
        }

        lock (_lock)
        {
            var view = change.After.View;
            var sensors = change.Cluster.Temperatures.GetHistoryPoints(view, clock.GetUtcNow());
            history.Record(_samples.Build(view, fileSystems.GetHistoryPoints(change.Cluster).Concat(sensors)));
        }
    }

    public Task<IReadOnlyDictionary<int, string>> GetGuestNamesAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    ) => stateHistory.GetGuestNamesAsync(cluster, cancellationToken);

    /// <summary>
    /// Reports the first failure of a read immediately. Further failures within five minutes are reported as a count.
    /// </summary>
    public void RecordReadFailure(string cluster, string subject, string message)
    {
        int count;
        lock (_lock)
        {
            var key = (cluster, subject);
            var streak = _failures.GetValueOrDefault(key) ?? new(null, 0);
            count = streak.Count + 1;
            if (streak.ReportedAt is { } reportedAt && clock.GetElapsedTime(reportedAt) < FailureReportInterval)
            {
                _failures[key] = streak with { Count = count };
                return;
            }

            _failures[key] = new(clock.GetTimestamp(), 0);
        }

        events.TryPost(
            CreateFailureEvent(
                cluster,
                $"The {subject} could not be read{(count > 1 ? $" {count} times" : "")}: {message}"
            )
        );
    }

    public void RecordReadSuccess(string cluster, string subject)
    {
        lock (_lock)
        {
            // The entry stays for the rest of the interval, so that an intermittent failure is not reported each time.
            if (
                _failures.TryGetValue((cluster, subject), out var streak)
                && streak.ReportedAt is { } reportedAt
                && clock.GetElapsedTime(reportedAt) >= FailureReportInterval
            )
            {
                _failures.Remove((cluster, subject));
            }
        }
    }

    public Task OnDeletedAsync(string key)
    {
        lock (_lock)
        {
            foreach (var failure in _failures.Keys.Where(k => k.Cluster == key).ToList())
            {
                _failures.Remove(failure);
            }
        }

        history.DeleteCluster(key);
        return Task.CompletedTask;
    }

    private static NewEvent CreateFailureEvent(string cluster, string summary) =>
        new()
        {
            Type = "poll.failed",
            Severity = Severity.Warning,
            Source = Source.System,
            Cluster = cluster,
            Summary = summary,
        };

    private sealed record FailureStreak(long? ReportedAt, int Count);
}
