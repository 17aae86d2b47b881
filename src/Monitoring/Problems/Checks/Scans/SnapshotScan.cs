using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Finds old snapshots.</summary>
internal sealed class SnapshotScan(HealthDataReader healthData) : IHealthScanStep
{
    private const int MaxListed = 8;

    public async Task RunAsync(HealthScan scan, CancellationToken cancellationToken)
    {
        foreach (var guest in scan.GetGuests().ToList())
        {
            if (await healthData.GetSnapshotsAsync(scan.Cluster, guest, cancellationToken) is { } snapshots)
            {
                scan.Checked.Add(("old-snapshot", guest.Ref));
                if (ScanRules.FindOldSnapshots(snapshots, scan.StartedAt) is [var oldest, ..] old)
                {
                    scan.AddRecommendation(
                        "old-snapshot",
                        guest.Ref,
                        $"{guest.DisplayName} has an old snapshot, {oldest.Name}, from {Timestamps.Format(oldest.At)}.",
                        [
                            .. old.Take(MaxListed)
                                .Select(s => new Evidence(
                                    s.Name,
                                    $"{Durations.FormatAge(scan.StartedAt - s.At)} old",
                                    "30 days",
                                    s.At
                                )),
                        ],
                        HealthScan.CreateSnapshotDeletion(guest, oldest.Name)
                    );
                }
            }
        }
    }
}
