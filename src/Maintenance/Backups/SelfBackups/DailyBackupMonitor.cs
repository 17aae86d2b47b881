using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Raises an alert if the daily backup of Jarvis fails or does not finish. It reads no files, because the backup folder
/// can be on a network share that hangs.
/// </summary>
[AlertKind(Kind, "has no recent backup of Jarvis", Cleared = "The daily backup of Jarvis is no longer overdue.")]
internal sealed class DailyBackupMonitor(
    DailyBackupWorker backups,
    LiveClusters clusters,
    TimeProvider time,
    AlertWorkerServices services
) : SelfAlertWorker(clusters, services, "check of the daily backup of Jarvis")
{
    public const string Kind = "jarvis-backup-overdue";

    [Limit("Duration of a daily backup of Jarvis that raises an alert")]
    private static readonly TimeSpan MaxDuration = TimeSpan.FromHours(1);

    protected override TimeSpan Period => TimeSpan.FromMinutes(5);

    protected override bool IsConfigured => backups.IsEnabled;

    protected override IReadOnlyList<AlertCondition>? Evaluate(LiveCluster primary)
    {
        if (!backups.IsEnabled)
        {
            return [];
        }

        var status = backups.Status;
        var isStuck = status.RunningSince is { } startedAt && time.GetElapsedTime(startedAt) >= MaxDuration;
        if (!isStuck && status.Failure is null)
        {
            // After a restart, an alert stays until the backups have been checked.
            return status.IsChecked ? [] : null;
        }

        return
        [
            CreateWarning(
                Kind,
                primary,
                isStuck
                    ? $"The daily backup of Jarvis has not finished within {Durations.Format(MaxDuration)}."
                    : $"The daily backup of Jarvis failed: {status.Failure}",
                [new Evidence("last backup", status.LastBackupAt is { } at ? Timestamps.FormatExact(at) : "none found")]
            ),
        ];
    }
}
