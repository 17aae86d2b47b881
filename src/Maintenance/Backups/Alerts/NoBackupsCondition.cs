using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>Reports a cluster in which no guest has a backup, as one problem.</summary>
internal static class NoBackupsCondition
{
    public const string Kind = "no-backups";

    /// <summary>An unreadable storage or job list neither raises nor clears the alert.</summary>
    public static AlertCondition? Evaluate(
        ClusterView view,
        BackupStatus status,
        List<BackupVerdict> verdicts,
        AlertCondition? previous
    )
    {
        // A failed backup has its own problem, with the cause.
        if (
            verdicts.Count == 0
            || verdicts.Exists(verdict => verdict.Coverage.Copies > 0 || verdict.Failure is not null)
        )
        {
            return null;
        }

        var jobs = status.Jobs.Where(job => job.Enabled).ToList();
        var areBackupsKnown = status.Error is null && status.UnreadableStorages.Count == 0;
        if (!status.AreJobsKnown || !areBackupsKnown)
        {
            return previous is null ? null : previous with { Measurement = MeasuredItem.Missing };
        }

        var hasStorage = view.Storages.Any(storage => !storage.Missing && storage.Content.Contains("backup"));
        var (cause, advice) = (jobs.Count > 0, hasStorage) switch
        {
            (true, _) => ("No backup job has run yet", "Run the backup job now, or wait for its first run."),
            (_, true) => ("No backup job is enabled", null),
            _ => (
                "No storage can hold backups",
                "Add a storage with the content type Backup in Proxmox under Datacenter → Storage."
            ),
        };
        return new(
            Kind,
            ResourceRef.Cluster,
            null,
            view.Header.Name,
            AlertSeverity.Warning,
            $"{cause}, and {(verdicts.Count == 1 ? "the guest has no" : $"none of the {Plural.Format(verdicts.Count, "guest")} has a")} backup.",
            advice is null ? [] : [Evidence.ForAdvice(advice)]
        )
        {
            Facts = AlertFacts.Write(new ItemFacts([.. jobs.Take(1).Select(job => new AlertItem(job.Id))])),
        };
    }
}
