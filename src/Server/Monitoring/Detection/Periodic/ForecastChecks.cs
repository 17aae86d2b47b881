using System.Globalization;
using Jarvis.Server.Clusters.History;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Monitoring.Detection.Periodic;

/// <summary>Forecasts when the storages and guest file systems of one cluster will be full.</summary>
internal sealed class ForecastChecks(
    LiveCluster cluster,
    CheckResults results,
    MetricHistory history,
    GuestFileSystems fileSystems,
    TimeProvider time
)
{
    private const double Gib = 1L << 30;
    private static readonly TimeSpan ForecastWindow = TimeSpan.FromDays(14);

    public async Task RunAsync(MonitorSettings settings, CancellationToken cancellationToken)
    {
        await ForecastStoragesAsync(settings, cancellationToken);
        await ForecastDisksAsync(settings, cancellationToken);
    }

    private async Task ForecastStoragesAsync(MonitorSettings settings, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        foreach (var storage in cluster.Current.View.Storages.Where(s => s is { Used: not null, Total: > 0 }))
        {
            var target = $"storage/{storage.Id}";
            var threshold = settings.GetThreshold(Measure.StorageDaysLeft, cluster.Key, target);
            try
            {
                var series = await history.ReadAsync(
                    cluster.Key,
                    target,
                    [Metric.Disk],
                    now - ForecastWindow,
                    now,
                    400,
                    cancellationToken
                );
                results.Set(
                    AlertKinds.StorageForecast,
                    target,
                    Forecast.FromSamples(series.Times, series.Values[Metric.Disk]) is { } forecast
                        ? CheckForecast(storage, target, forecast, threshold)
                        : []
                );
            }
            catch (HistoryUnavailableException)
            {
                return;
            }
        }
    }

    private async Task ForecastDisksAsync(MonitorSettings settings, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var forecasts = new DiskForecastCheck(
            vmid => fileSystems.GetUsage(cluster, vmid),
            (series, token) =>
                history.ReadAsync(cluster.Key, series, [Metric.Disk], now - ForecastWindow, now, 400, token)
        );
        try
        {
            var before = results.Get(AlertKinds.DiskForecast, "");
            results.Set(
                AlertKinds.DiskForecast,
                "",
                await forecasts.CheckAsync(cluster.Current.View, settings, before, cancellationToken)
            );
        }
        catch (HistoryUnavailableException)
        {
            // The history reports its own failure, and the last forecasts stay.
        }
    }

    private IEnumerable<AlertCondition> CheckForecast(
        StorageView storage,
        string target,
        Forecast forecast,
        AlertThreshold threshold
    )
    {
        var days = forecast.DaysLeft(storage.Total!.Value - storage.Used!.Value);
        var before = results.Get(AlertKinds.StorageForecast, target) is [var previous, ..]
            ? previous.Severity
            : (AlertSeverity?)null;
        if (
            ThresholdState
                .FromSeverity(before)
                .Next(Measure.StorageDaysLeft, threshold with { ForMinutes = 0 }, days, TimeSpan.Zero, false)
                .Severity
            is not { } severity
        )
        {
            return [];
        }

        return
        [
            new(
                AlertKinds.StorageForecast,
                target,
                storage.Node,
                storage.Id,
                severity,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Storage {storage.Id} will be full in {Plural.Format(days, "day")} at its current growth rate."
                ),
                [
                    new("growth", $"{Sizes.FormatGib(forecast.PerDay)} per day"),
                    new(
                        "free",
                        string.Create(CultureInfo.InvariantCulture, $"{(storage.Total - storage.Used) / Gib:0} GiB")
                    ),
                    new(
                        "observed for",
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{Plural.Format(forecast.Days, "day")}; linear fit {forecast.RSquared * 100:0}%"
                        )
                    ),
                ]
            )
            {
                HasVolatileSummary = true,
            },
        ];
    }
}
