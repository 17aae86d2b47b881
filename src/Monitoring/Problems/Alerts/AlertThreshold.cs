using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// The values at which an alert is raised and cleared. A null value is inherited from the defaults, or is not monitored
/// if there is no default.
/// </summary>
public sealed record AlertThreshold
{
    public double? Warning { get; init; }
    public double? Critical { get; init; }

    /// <summary>The value past which a warning clears.</summary>
    public double? WarningEnds { get; init; }

    /// <summary>The value past which a critical alert drops to a warning.</summary>
    public double? CriticalEnds { get; init; }

    /// <summary>
    /// How long the threshold must be exceeded before an alert is raised. Null means two consecutive evaluations.
    /// </summary>
    [Range(0, 1440)]
    public double? ForMinutes { get; init; }

    /// <summary>True if a guest's file system raises no alerts at all. Not valid for other thresholds.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Ignored { get; init; }

    /// <summary>Returns these thresholds with unset values taken from the defaults.</summary>
    public AlertThreshold WithDefaults(AlertThreshold defaults) =>
        new()
        {
            Warning = Warning ?? defaults.Warning,
            Critical = Critical ?? defaults.Critical,
            ForMinutes = ForMinutes ?? defaults.ForMinutes,
            // A recovery value is inherited only with its threshold. Otherwise it could lie beyond the new threshold.
            WarningEnds = WarningEnds ?? (Warning is null ? defaults.WarningEnds : Warning),
            CriticalEnds = CriticalEnds ?? (Critical is null ? defaults.CriticalEnds : Critical),
        };

    /// <summary>Returns a validation error, or null if the thresholds are valid.</summary>
    public string? Validate(Measure measure)
    {
        var sign = measure.LowIsBad ? -1 : 1;
        foreach (var value in (double?[])[Warning, Critical, WarningEnds, CriticalEnds])
        {
            if (value is { } number && !(number >= 0 && number <= measure.MaxThreshold))
            {
                return $"{measure.Name}: a threshold must be between 0 and {measure.MaxThreshold:0} ({measure.Unit}).";
            }
        }

        if (ForMinutes is { } minutes && !(minutes is >= 0 and <= 1440))
        {
            return $"{measure.Name}: forMinutes must be between 0 and 1440.";
        }

        if (sign * Critical < sign * Warning)
        {
            return $"{measure.Name}: the critical threshold must be at least as severe as the warning threshold.";
        }

        if (sign * WarningEnds > sign * Warning || sign * CriticalEnds > sign * Critical)
        {
            return $"{measure.Name}: a recovery value must be on the healthy side of its threshold.";
        }

        return null;
    }
}
