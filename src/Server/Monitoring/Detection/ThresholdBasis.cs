using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>The thresholds under which a condition was found. They tell a recovery from a change of the settings.</summary>
internal sealed record ThresholdBasis(MonitorSettings Settings, IReadOnlyList<Measure> Measures)
{
    private static readonly ILookup<string, Measure> MeasuresByKind = Measure.All.Values.ToLookup(m => m.Kind);

    /// <summary>Adds the basis to the newly measured conditions that have a threshold.</summary>
    public static List<AlertCondition> AddTo(IEnumerable<AlertCondition> conditions, MonitorSettings settings) =>
        [
            .. conditions.Select(condition =>
                condition is { Basis: null, Measurement: Measurement.Current }
                && MeasuresByKind.Contains(condition.Kind)
                    ? condition with
                    {
                        Basis = new(settings, [.. MeasuresByKind[condition.Kind]]),
                    }
                    : condition
            ),
        ];

    /// <summary>Returns one of the <see cref="CloseReasons"/>, or null if the alert's thresholds are unchanged.</summary>
    public string? FindCloseReason(Alert alert, MonitorSettings current)
    {
        var (cluster, target) = (alert.Cluster, alert.Target);
        var hasFileSystems =
            alert.Kind is AlertKinds.Disk or AlertKinds.DiskForecast && alert.Resource.Vmid is not null;
        var mounts = hasFileSystems ? alert.GetFacts<ItemFacts>()?.Items?.Select(item => item.Name).ToList() : null;
        if (mounts?.Exists(mount => current.GetFileSystemThreshold(cluster, target, mount) is null) is true)
        {
            return CloseReasons.Ignored;
        }

        var isChanged =
            alert.Kind is AlertKinds.Disk && mounts is not null
                ? mounts.Exists(mount => Differs(settings => settings.GetFileSystemThreshold(cluster, target, mount)))
                : Measures.Any(measure =>
                    Differs(settings => settings.GetThreshold(measure, cluster, target))
                    || Differs(settings => settings.HasOverride(measure, cluster, target))
                );
        return isChanged ? CloseReasons.ThresholdChanged : null;

        bool Differs<T>(Func<MonitorSettings, T> read) => !Equals(read(Settings), read(current));
    }
}
