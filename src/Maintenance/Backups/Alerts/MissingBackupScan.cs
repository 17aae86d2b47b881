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
        // Without any job or any backup, one entry covers all guests.
        var isReportedOnce =
            (sources.Status.AreJobsKnown && !sources.Status.Jobs.Any(job => job.Enabled))
            || NoBackupsCondition.Evaluate(cluster.Current.View, sources.Status, verdicts, null) is not null;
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
            if (verdict.Missing is { } summary && !isReportedOnce)
            {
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
