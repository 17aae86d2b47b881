using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Monitoring.Problems;

/// <summary>The thresholds under which a condition was found. They tell a recovery from a change of the settings.</summary>
internal sealed record ThresholdBasis(MonitorSettings Settings, IReadOnlyList<Measure> Measures)
{
    private const int HashBytes = 8;

    private static readonly ILookup<string, Measure> MeasuresByKind = Measure.All.Values.ToLookup(m => m.Kind);

    /// <summary>Adds the basis to the newly measured conditions that have a threshold.</summary>
    public static List<AlertCondition> AddTo(IEnumerable<AlertCondition> conditions, MonitorSettings settings) =>
        [
            .. conditions.Select(condition =>
                condition is { Basis: null, Measurement: MeasuredItem.Current }
                && MeasuresByKind.Contains(condition.Kind)
                    ? condition with
                    {
                        Basis = new(settings, [.. MeasuresByKind[condition.Kind]]),
                    }
                    : condition
            ),
        ];

    /// <summary>Returns one of the <see cref="CloseReasons"/>, or null if the alert's thresholds are unchanged.</summary>
    public static string? FindCloseReason(Alert alert, MonitorSettings current)
    {
        if (alert.ThresholdDigest is not { } digest)
        {
            return null;
        }

        var mounts = GetMounts(AlertCondition.From(alert));
        if (mounts?.Exists(mount => current.GetFileSystemThreshold(alert.Cluster, alert.Target, mount) is null) is true)
        {
            return CloseReasons.Ignored;
        }

        var measures = digest
            .Split(':')[0]
            .Split(',')
            .Select(name => Measure.All.GetValueOrDefault(name))
            .OfType<Measure>();
        var basis = new ThresholdBasis(current, [.. measures]);
        return basis.ComputeDigest(alert.Cluster, AlertCondition.From(alert)) == digest
            ? null
            : CloseReasons.ThresholdChanged;
    }

    /// <summary>Returns the names of the measures and a hash of their thresholds. It is stored, so keep its format.</summary>
    public string ComputeDigest(string cluster, AlertCondition condition)
    {
        var target = condition.Target;
        var measures = Measures.OrderBy(measure => measure.Name, StringComparer.Ordinal).ToList();
        var thresholds =
            condition.Kind is AlertKinds.Disk && GetMounts(condition) is { } mounts
                ? mounts.Select(mount => Format(Settings.GetFileSystemThreshold(cluster, target, mount)))
                : measures.Select(measure =>
                    $"{Format(Settings.GetThreshold(measure, cluster, target))} {Settings.HasOverride(measure, cluster, target)}"
                );
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', thresholds)));
        return $"{string.Join(',', measures.Select(measure => measure.Name))}:{Convert.ToHexStringLower(hash, 0, HashBytes)}";
    }

    private static List<string>? GetMounts(AlertCondition condition) =>
        condition.Kind is AlertKinds.Disk or AlertKinds.DiskForecast && condition.Resource.Vmid is not null
            ? condition.GetFacts<ItemFacts>()?.Items?.Select(item => item.Name).Order(StringComparer.Ordinal).ToList()
            : null;

    private static string Format(AlertThreshold? threshold) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{threshold?.Warning}/{threshold?.Critical}/{threshold?.WarningEnds}/{threshold?.CriticalEnds}/{threshold?.ForMinutes}"
        );
}
