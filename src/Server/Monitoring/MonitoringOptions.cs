using System.ComponentModel.DataAnnotations;

namespace Jarvis.Server.Monitoring;

/// <summary>What is watched for beside what Proxmox tells by itself.</summary>
public sealed class MonitoringOptions
{
    internal const string Section = "Monitoring";

    /// <summary>Whether hard disks, too, are asked for their health (SMART), every six hours: one that sleeps is woken by it. Flash is always asked.</summary>
    public bool SmartOfHardDisks { get; set; }

    /// <summary>Whether a model, where one is set up, is asked for the likely cause of an incident. Nothing waits for it or rests on it.</summary>
    public bool GuessByModel { get; set; } = true;

    /// <summary>Hours between two rounds, on which is looked for what is not broken, but should not stay so.</summary>
    [Range(1, 168)]
    public int RoundHours { get; set; } = 6;

    /// <summary>Whether a model, where one is set up, sums each round up. What it costs counts as any other answer.</summary>
    public bool SummariseByModel { get; set; } = true;

    /// <summary>Days that hourly snapshots of the state are kept, from which any moment in between can be shown.</summary>
    [Range(1, 3650)]
    public int SnapshotDays { get; set; } = 90;
}

/// <summary>Limits for alerts (<c>Monitoring:Limits:0:…</c>), until somebody sets others on screen.</summary>
public sealed class LimitOptions : IValidatableObject
{
    internal const string Section = "Monitoring:Limits:*";

    /// <summary>What is measured, as <c>node-memory</c> or <c>storage</c>; <c>GET /api/monitor/settings</c> lists them.</summary>
    [Required]
    public string Measure { get; set; } = "";

    /// <summary>The cluster of the target; empty for all targets.</summary>
    public string Cluster { get; set; } = "";

    /// <summary>One target alone: <c>node/NAME</c>, <c>guest/VMID</c> or <c>storage/ID</c>; empty for all.</summary>
    public string Target { get; set; } = "";

    /// <summary>From here on it is a warning.</summary>
    public double? Warning { get; set; }

    /// <summary>From here on it is critical.</summary>
    public double? Critical { get; set; }

    /// <summary>Minutes that it must last first; two looks when not given.</summary>
    [Range(0, 1440)]
    public double? ForMinutes { get; set; }

    internal Limit Limit =>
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
            yield return new("a target needs its cluster, and a cluster a target.", [nameof(Target)]);
        }
        else if (Settings([this]).Mistake() is { } mistake)
        {
            yield return new(mistake, [nameof(Measure)]);
        }
    }

    internal static MonitorSettings Settings(IReadOnlyList<LimitOptions> all) =>
        new()
        {
            Limits = all.Where(o => o.Target.Length == 0)
                .GroupBy(o => o.Measure)
                .ToDictionary(g => g.Key, g => g.Last().Limit),
            Targets = all.Where(o => o.Target.Length > 0)
                .GroupBy(o => $"{o.Cluster} {o.Target}")
                .ToDictionary(
                    t => t.Key,
                    t =>
                        (IReadOnlyDictionary<string, Limit>)
                            t.GroupBy(o => o.Measure).ToDictionary(g => g.Key, g => g.Last().Limit)
                ),
        };
}
