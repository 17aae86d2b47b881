using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Finds orphaned disks, and storages that will be full within months.</summary>
internal sealed class StorageScan(HealthDataReader healthData) : IHealthScanStep
{
    private const int MaxListed = 8;

    public async Task RunAsync(HealthScan scan, CancellationToken cancellationToken)
    {
        foreach (
            var storage in scan.Cluster.Current.View.Storages.Where(s =>
                s is { Status: StorageStatus.Available, Missing: false }
            )
        )
        {
            var target = storage.Ref;
            if (
                storage is { Total: > 0, Free: { } free }
                && await scan.ReadHistoryAsync(target, [Metric.Disk], cancellationToken) is { } series
            )
            {
                scan.Checked.Add(("fills", target));
                if (
                    Forecast.FromSamples(series.Times, series.Values[Metric.Disk]) is { } forecast
                    && ScanRules.FillsSoon(forecast, free)
                )
                {
                    scan.AddRecommendation(
                        "fills",
                        target,
                        $"Storage {storage.Id} will be full within three months at its current growth rate.",
                        [
                            new(
                                "full in",
                                string.Create(
                                    CultureInfo.InvariantCulture,
                                    $"{Plural.Format(forecast.DaysLeft(free), "day")}"
                                ),
                                "90 days"
                            ),
                            new("growth", $"{Sizes.FormatGib(forecast.PerDay)} per day"),
                        ]
                    );
                }
            }

            if (
                !storage.Content.Any(c => c is "images" or "rootdir")
                || await healthData.FindOrphanedDisksAsync(scan.Cluster, storage, cancellationToken) is not { } orphans
            )
            {
                continue;
            }

            scan.Checked.Add(("lone-disks", target));
            if (orphans.Count > 0)
            {
                var predicate = orphans.Count switch
                {
                    > MaxListed => $"and {orphans.Count - MaxListed} more belong",
                    1 => "belongs",
                    _ => "belong",
                };
                scan.AddRecommendation(
                    "lone-disks",
                    target,
                    $"{string.Join(", ", orphans.OrderByDescending(l => l.Bytes).Take(MaxListed).Select(l => l.Volume))} "
                        + $"{predicate} to no guest of this cluster.",
                    [
                        .. orphans
                            .OrderByDescending(l => l.Bytes)
                            .Take(MaxListed)
                            .Select(l => new Evidence(l.Volume, Sizes.FormatGib(l.Bytes)) { Item = new(l.Volume) }),
                        // Two clusters can share a storage, so a disk that looks orphaned here may belong to the other
                        // cluster.
                        new(
                            "to delete a disk",
                            $"make sure that no other cluster uses {storage.Name}, then run as root on "
                                + $"{storage.QueryNode}: pvesm free VOLUME"
                        ),
                    ]
                );
            }
        }
    }
}
