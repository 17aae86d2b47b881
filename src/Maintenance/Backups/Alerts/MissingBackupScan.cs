using System.Globalization;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Backups;

/// <summary>Reports the guests that the evaluator finds without a backup, with only one old one, or with none on a job's storage.</summary>
internal sealed class MissingBackupScan(
    BackupStatusReader statusReader,
    CoverageSourceReader sourceReader,
    BackupEvaluatorFactory evaluators,
    StrayBackupRecommendation strayBackups
) : IHealthScanStep
{
    private const string Kind = BackupEvaluator.MissingRecommendationKind;

    public async Task RunAsync(HealthScan scan, CancellationToken cancellationToken)
    {
        var cluster = scan.Cluster;
        await statusReader.RefreshAsync(cluster, cancellationToken);
        if (await sourceReader.GetLatestAsync(cluster, cancellationToken) is not { } sources)
        {
            return;
        }

        EarlierGuestBackupRecommendation.AddTo(scan, sources.Status.Inventory);
        await strayBackups.AddToAsync(scan, sources.Status, cancellationToken);
        var evaluator = await evaluators.CreateAsync(cluster, sources, cancellationToken);
        var verdicts = evaluator.EvaluateAll(cluster.Current.View).ToList();
        foreach (var verdict in verdicts)
        {
            if (verdict.Coverage.Protection is BackupProtection.Unknown)
            {
                continue;
            }

            var guest = verdict.Guest;
            if (verdict.AreTargetsKnown)
            {
                scan.Checked.Add((BackupEvaluator.MissingCopyRecommendationKind, guest.Ref));
                if (verdict.MissingCopy is { } missingCopy)
                {
                    scan.AddRecommendation(BackupEvaluator.MissingCopyRecommendationKind, guest.Ref, missingCopy, []);
                }
            }

            scan.Checked.Add((Kind, guest.Ref));
        }

        AddMissing(scan, sources.Status, verdicts);
    }

    /// <summary>Adds a recommendation for each guest that the Backups page lists without a backup.</summary>
    public static void AddMissing(HealthScan scan, BackupStatus status, List<BackupVerdict> verdicts)
    {
        // Without any job or any backup, one entry covers all guests.
        var isReportedOnce =
            (status.AreJobsKnown && !status.Jobs.Any(job => job.Enabled))
            || NoBackupsCondition.Evaluate(scan.Cluster.Current.View, status, verdicts, null) is not null;
        if (isReportedOnce)
        {
            return;
        }

        foreach (var verdict in verdicts)
        {
            if (verdict.Missing is { } summary)
            {
                var guest = verdict.Guest;
                scan.AddRecommendation(
                    Kind,
                    guest.Ref,
                    summary,
                    verdict.Coverage.Copies == 0
                        ? []
                        : [new("backups", verdict.Coverage.Copies.ToString(CultureInfo.InvariantCulture))],
                    new("backup_guest", HealthScan.CreateGuestArguments(guest), $"Back up {guest.DisplayName}")
                );
            }
        }
    }
}
