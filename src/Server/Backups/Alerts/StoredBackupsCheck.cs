using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Checks;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Backups.Alerts;

/// <summary>Lists the backups on all storages, and reports those that are overdue or damaged.</summary>
[AlertKind(AlertKinds.BackupOverdue, "has no recent backup")]
[AlertKind(VerificationKind, "has a backup that failed verification")]
internal sealed class StoredBackupsCheck(MonitoredBackups monitored, TimeProvider time) : IAlertCheck
{
    public const string VerificationKind = "backup-verification";

    public TimeSpan Interval => PeriodicChecks.BackgroundInterval;

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        var cluster = context.Cluster;
        if (await monitored.RefreshAsync(cluster, cancellationToken) is not { } backups)
        {
            return null;
        }

        var view = cluster.Current.View;
        var earlier = context.Previous.ToLookup(condition => condition.Resource);
        var storages = view.Storages.Where(s => !s.Missing).Select(s => s.Name).ToHashSet();
        var visibleJobs = (monitored.GetJobs(cluster) ?? [])
            .Where(job => job.Storage is null || storages.Contains(job.Storage))
            .ToList();
        List<AlertCondition> conditions = [];
        foreach (var guest in view.Guests.Where(g => !g.Template && !g.Missing))
        {
            var unread = backups.GetUnreadableStorages(guest);
            var threshold = context.Settings.GetThreshold(Measure.BackupAge, cluster.Key, guest.Ref);
            var jobs = visibleJobs.FindAll(job => job.Covers(guest) && backups.CanSee(guest, job.Storage));
            var overdue = BackupAgeCheck.Check(
                guest,
                backups.GetRestorableTimes(guest),
                jobs,
                time.GetUtcNow(),
                threshold
            );
            if (overdue is not null)
            {
                conditions.Add(
                    unread.Count == 0
                        ? overdue
                        : overdue with
                        {
                            Evidence = [.. overdue.Evidence, new("could not be checked", string.Join(", ", unread))],
                        }
                );
            }

            if (BackupConditions.CheckVerification(guest, backups) is { } damaged)
            {
                conditions.Add(damaged);
            }

            // The backups that caused an alert may be on a storage that has not been read since the server started.
            if (unread.Count > 0 && !backups.GetBackups(guest).Any())
            {
                conditions.AddRange(earlier[guest.Ref]);
            }
        }

        return conditions;
    }
}
