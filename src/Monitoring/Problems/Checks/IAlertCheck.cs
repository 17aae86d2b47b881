using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// A check that needs its own API calls. The monitor finds every implementation and creates one instance per cluster,
/// with its constructor's arguments from dependency injection. Declare its alerts with <see cref="AlertKindAttribute"/>.
/// </summary>
internal interface IAlertCheck
{
    /// <summary>The time between runs. It is rounded to 15 seconds below one minute, to 5 minutes below 30, and otherwise to 30.</summary>
    TimeSpan Interval { get; }

    /// <summary>Whether the check uses what other checks have read, and therefore also runs after them each time.</summary>
    bool FollowsOtherChecks => false;

    /// <summary>
    /// Returns all current problems of the check's kinds; its other alerts are cleared. Returns null if the cluster could
    /// not be read, which keeps the previous result.
    /// </summary>
    Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(AlertCheckContext context, CancellationToken cancellationToken);
}

/// <summary>The inputs of one run of an <see cref="IAlertCheck"/>.</summary>
/// <param name="Cluster">The cluster to check.</param>
/// <param name="Settings">The thresholds.</param>
/// <param name="Previous">The check's last result. After a start of the server, these are its active alerts.</param>
/// <param name="ReportError">Reports an exception that affects only a part of the result.</param>
internal sealed record AlertCheckContext(
    LiveCluster Cluster,
    MonitorSettings Settings,
    IReadOnlyList<AlertCondition> Previous,
    Action<Exception> ReportError
);
