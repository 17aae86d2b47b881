using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Backups.SelfBackups;

/// <summary>Raises an alert if the daily backup of Jarvis is on, but has not succeeded for two days.</summary>
[AlertKind(Kind, "has no recent backup of Jarvis", Cleared = "The daily backup of Jarvis is no longer overdue.")]
internal sealed class BackupTimerMonitor(
    BackupTimer timer,
    LiveClusters clusters,
    TimeProvider time,
    AlertWorkerServices services
) : AlertWorker(services, "daily backup of Jarvis")
{
    public const string Kind = "jarvis-backup-overdue";

    [Limit("Time without a successful daily backup of Jarvis that raises an alert")]
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(2);

    /// <summary>After a boot, systemd makes up for a missed backup with a delay of up to 15 minutes.</summary>
    [Limit("Time after a start of Jarvis in which that alert is not raised")]
    private static readonly TimeSpan StartupDelay = TimeSpan.FromMinutes(30);

    private readonly long _startedAt = time.GetTimestamp();

    protected override TimeSpan Period => TimeSpan.FromMinutes(5);

    protected override IReadOnlySet<string> Kinds { get; } = AlertCatalog.GetDeclaredKinds(typeof(BackupTimerMonitor));

    protected override IEnumerable<string> Clusters => clusters.All.Select(cluster => cluster.Key);

    // Nothing wakes this worker when the timer is enabled.
    protected override bool IsConfigured => timer.Link is not null;

    protected override Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        string cluster,
        IReadOnlyList<Alert> active,
        CancellationToken cancellationToken
    ) => Task.FromResult(Evaluate(cluster));

    private IReadOnlyList<AlertCondition>? Evaluate(string cluster)
    {
        var primary = clusters.Primary;
        var succeededAt = timer.SucceededAt;
        var dueSince = time.GetUtcNow() - MaxAge;
        var isOverdue = timer.EnabledAt <= dueSince && (succeededAt is null || succeededAt <= dueSince);
        if (primary?.Key != cluster || !isOverdue)
        {
            return [];
        }

        if (time.GetElapsedTime(_startedAt) < StartupDelay)
        {
            return null;
        }

        return
        [
            new(
                Kind,
                ResourceRef.Cluster,
                null,
                primary.Entry.Name,
                AlertSeverity.Warning,
                "The daily backup of Jarvis has not succeeded for at least two days.",
                [new Evidence("last backup", succeededAt is { } at ? Timestamps.FormatExact(at) : "none recorded")]
            ),
        ];
    }
}
