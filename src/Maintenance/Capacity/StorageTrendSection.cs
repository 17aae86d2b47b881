using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Reports;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Adds each storage's growth and forecast to the weekly report.</summary>
internal sealed class StorageTrendSection(StorageOutlookService outlook) : IWeeklyReportSection
{
    private static readonly TimeSpan MinHistory = TimeSpan.FromDays(1);

    public async Task<WeeklyClusterReport> AddToAsync(
        WeeklyClusterReport report,
        LiveCluster cluster,
        ReportPeriod period,
        CancellationToken cancellationToken
    )
    {
        List<WeeklyStorageUsage> rows = [];
        foreach (var row in report.Storages)
        {
            var series = await outlook.ReadAsync(cluster, row.Storage, cancellationToken);
            var storage = cluster.Current.Storage(row.Storage);
            rows.Add(
                series is null || storage is null
                    ? row
                    : AddTrend(row, storage, series.Times, series.Values[Metric.Disk], period.From, period.To)
            );
        }

        return report with
        {
            Storages = rows,
        };
    }

    internal static WeeklyStorageUsage AddTrend(
        WeeklyStorageUsage row,
        StorageView storage,
        IReadOnlyList<DateTimeOffset> times,
        IReadOnlyList<double?> usedBytes,
        DateTimeOffset from,
        DateTimeOffset now
    )
    {
        var (since, before) = times
            .Zip(usedBytes)
            .FirstOrDefault(sample => sample.First >= from && sample.Second is not null);
        var change = now - since >= MinHistory ? storage.Used - (long?)before : null;
        return row with
        {
            ChangeBytes = change,
            ChangeSince = change is null ? null : since,
            DaysUntilFull = StorageOutlookService.Create(storage, times, usedBytes).DaysUntilFull,
        };
    }
}
