using System.ComponentModel.DataAnnotations;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Alert thresholds (<c>Monitoring:Limits:0:…</c>). They apply until a user saves thresholds in the dashboard.
/// </summary>
public sealed class LimitOptions : IValidatableObject
{
    internal const string Section = "Monitoring:Limits:*";

    /// <summary>
    /// The measure, such as <c>node-memory</c> or <c>storage</c>. <c>GET /api/monitor/settings</c> lists all measures.
    /// </summary>
    [Required]
    public string Measure { get; set; } = "";

    /// <summary>The cluster of the target. Empty for a global threshold.</summary>
    public string Cluster { get; set; } = "";

    /// <summary>
    /// A single target: <c>node/NAME</c>, <c>guest/VMID</c> or <c>storage/ID</c>. Empty for a global threshold.
    /// </summary>
    public string Target { get; set; } = "";

    /// <summary>The warning threshold.</summary>
    public double? Warning { get; set; }

    /// <summary>The critical threshold.</summary>
    public double? Critical { get; set; }

    /// <summary>
    /// Minutes for which the threshold must be exceeded before an alert is raised. The default is two consecutive
    /// checks.
    /// </summary>
    [Range(0, 1440)]
    public double? ForMinutes { get; set; }

    internal AlertThreshold Limit =>
        new()
        {
            Warning = Warning,
            Critical = Critical,
            ForMinutes = ForMinutes,
        };

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (Cluster.Length > 0 != Target.Length > 0)
        {
            yield return new("Cluster and Target must be set together.", [nameof(Target)]);
        }
        else if (ToSettings([this]).Validate() is { } error)
        {
            yield return new(error, [nameof(Measure)]);
        }
    }

    internal static MonitorSettings ToSettings(IReadOnlyList<LimitOptions> options) =>
        new()
        {
            Limits = options
                .Where(o => o.Target.Length == 0)
                .GroupBy(o => o.Measure)
                .ToDictionary(g => g.Key, g => g.Last().Limit),
            Targets = options
                .Where(o => o.Target.Length > 0)
                .GroupBy(o => $"{o.Cluster} {o.Target}")
                .ToDictionary(
                    t => t.Key,
                    t =>
                        (IReadOnlyDictionary<string, AlertThreshold>)
                            t.GroupBy(o => o.Measure).ToDictionary(g => g.Key, g => g.Last().Limit)
                ),
        };
}
