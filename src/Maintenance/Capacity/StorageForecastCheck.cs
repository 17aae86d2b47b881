using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Reports storages that are forecast to be full within days.</summary>
[AlertKind(AlertKinds.StorageForecast, "is forecast to run out of space")]
internal sealed class StorageForecastCheck(MetricHistory history, TimeProvider time) : IAlertCheck
{
    private const double Gib = 1L << 30;

    public TimeSpan Interval => PeriodicChecks.BackgroundInterval;

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        var cluster = context.Cluster;
        var conditions = context.Previous.ToList();
        foreach (var storage in cluster.Current.View.Storages.Where(s => s is { Used: not null, Total: > 0 }))
        {
            HistorySeries series;
            try
            {
                series = await ForecastHistory.ReadAsync(
                    history,
                    cluster,
                    storage.Ref,
                    time.GetUtcNow(),
                    cancellationToken
                );
            }
            catch (HistoryUnavailableException)
            {
                return null;
            }

            var before = conditions.Find(condition => condition.Resource == storage.Ref)?.Severity;
            conditions.RemoveAll(condition => condition.Resource == storage.Ref);
            if (Forecast.FromSamples(series.Times, series.Values[Metric.Disk]) is { } forecast)
            {
                var threshold = context.Settings.GetThreshold(Measure.StorageDaysLeft, cluster.Key, storage.Ref);
                conditions.AddRange(CheckForecast(storage, forecast, threshold, before));
            }
        }

        return conditions;
    }

    private static List<AlertCondition> CheckForecast(
        StorageView storage,
        Forecast forecast,
        AlertThreshold threshold,
        AlertSeverity? before
    )
    {
        var days = forecast.DaysLeft(storage.Free!.Value);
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
                storage.Ref,
                storage.Node,
                storage.Id,
                severity,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Storage {storage.Id} will be full in {Plural.Format(days, "day")} at its current growth rate."
                ),
                [
                    new("growth", $"{Sizes.FormatGib(forecast.PerDay)} per day"),
                    new("free", string.Create(CultureInfo.InvariantCulture, $"{storage.Free / Gib:0} GiB")),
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
