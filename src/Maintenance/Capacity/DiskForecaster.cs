using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Forecasts when a file system of a guest will be full.</summary>
/// <param name="getUsage">Returns the last reading from inside a guest, or null if there is none.</param>
/// <param name="readHistory">Returns the used bytes of a series over the last two weeks.</param>
internal sealed class DiskForecaster(
    Func<int, FileSystemUsage?> getUsage,
    Func<string, CancellationToken, Task<HistorySeries>> readHistory
)
{
    /// <summary>Bounds the history reads of one run. Guests with an alert come first, then the fullest.</summary>
    [Limit("Guests per cluster whose disks get a forecast, the fullest first")]
    private const int MaxGuests = 200;
    private const double Gib = 1L << 30;

    /// <exception cref="HistoryUnavailableException">The history cannot be read.</exception>
    public async Task<IReadOnlyList<AlertCondition>> CheckAsync(
        ClusterView view,
        MonitorSettings settings,
        IEnumerable<AlertCondition> active,
        CancellationToken cancellationToken
    )
    {
        var earlier = active.ToDictionary(condition => condition.Target);
        var guests = view
            .Guests.Where(g =>
                g is { Template: false, Missing: false }
                && (g.Status is not GuestStatus.Stopped || earlier.ContainsKey(g.Ref))
            )
            .Select(g => (Guest: g, Earlier: earlier.GetValueOrDefault(g.Ref), Mounts: GetMounts(g)))
            .OrderByDescending(g => g.Earlier is not null)
            .ThenByDescending(g => g.Mounts?.Max(m => (double?)m.Usage.UsedBytes / m.Usage.TotalBytes))
            .Take(MaxGuests)
            .ToList();
        List<AlertCondition> found = [];
        foreach (var (guest, before, mounts) in guests)
        {
            // A guest that cannot be read keeps its alert.
            var condition = mounts is null
                ? before is null
                    ? null
                    : before with
                    {
                        Measurement = guest.Status is GuestStatus.Running ? MeasuredItem.Pending : MeasuredItem.Missing,
                    }
                : await CheckGuestAsync(
                    guest,
                    [
                        .. mounts.Where(m =>
                            settings.GetFileSystemThreshold(view.Key, guest.Ref, m.Usage.MountPoint) is not null
                        ),
                    ],
                    settings.GetThreshold(Measure.GuestDiskDaysLeft, view.Key, guest.Ref),
                    before?.Severity,
                    cancellationToken
                );
            if (condition is not null)
            {
                found.Add(condition);
            }
        }

        return found;
    }

    private static string Format(double bytes) => Sizes.FormatExact(bytes);

    private IReadOnlyList<RecordedMount>? GetMounts(GuestView guest) =>
        guest switch
        {
            { Status: GuestStatus.Stopped } => null,
            { Type: GuestType.Vm } => GetRecorded(guest),
            { Disk: > 0 and var used, MaxDisk: > 0 and var total } =>
            [
                new(guest.Ref, new("/", used, total)),
                .. GetRecorded(guest) ?? [],
            ],
            _ => null,
        };

    private IReadOnlyList<RecordedMount>? GetRecorded(GuestView guest) =>
        getUsage(guest.Vmid) is { IsStale: false } usage ? usage.Recorded : null;

    private async Task<AlertCondition?> CheckGuestAsync(
        GuestView guest,
        IReadOnlyList<RecordedMount> mounts,
        AlertThreshold threshold,
        AlertSeverity? before,
        CancellationToken cancellationToken
    )
    {
        List<(MountUsage Usage, Forecast Trend, double DaysLeft)> growing = [];
        foreach (var (series, mount) in mounts)
        {
            // Earlier releases recorded 0 for a stopped container.
            var history = await readHistory(series, cancellationToken);
            if (
                Forecast.FromSamples(history.Times, [.. history.Values[Metric.Disk].Select(v => v > 0 ? v : null)]) is
                { } forecast
            )
            {
                growing.Add((mount, forecast, forecast.DaysLeft(mount.TotalBytes - mount.UsedBytes)));
            }
        }

        if (growing.Count == 0)
        {
            return null;
        }

        var (usage, trend, days) = growing.MinBy(g => g.DaysLeft);
        var state = ThresholdState
            .FromSeverity(before)
            .Next(Measure.GuestDiskDaysLeft, threshold with { ForMinutes = 0 }, days, TimeSpan.Zero, false);
        if (state.Severity is not { } severity)
        {
            return null;
        }

        var name = guest.DisplayName;
        var when = days < 1.5 ? "about a day" : string.Create(CultureInfo.InvariantCulture, $"{days:0} days");
        return new(
            AlertKinds.DiskForecast,
            guest.Ref,
            guest.Node,
            name,
            severity,
            $"The file system {MountUsage.Show(usage.MountPoint)} of {guest.LiveName} will be full within "
                + $"{when} at its current growth rate.",
            [
                new("growth per day", Format(trend.PerDay)),
                new("free", Format(Math.Max(0, usage.TotalBytes - usage.UsedBytes))),
                new("observed for", string.Create(CultureInfo.InvariantCulture, $"{Plural.Format(trend.Days, "day")}")),
            ]
        )
        {
            HasVolatileSummary = true,
            Facts = AlertFacts.Write(new ItemFacts([new(usage.MountPoint, usage.GrowableBytes) { Disk = usage.Disk }])),
        };
    }
}
