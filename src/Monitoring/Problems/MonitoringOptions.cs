using System.ComponentModel.DataAnnotations;

namespace Jarvis.Monitoring.Problems;

/// <summary>Options for monitoring and health checks.</summary>
public sealed class MonitoringOptions
{
    internal const string Section = "Monitoring";

    /// <summary>
    /// Whether SMART health is read from hard disks once a day, even if that wakes them. If false, a hard disk is read
    /// only while the sensors show that it is in use, and is otherwise listed as not checked.
    /// </summary>
    public bool SmartOfHardDisks { get; set; } = true;

    /// <summary>
    /// Whether a language model, if configured, suggests the likely cause of an incident. Fixes neither wait for nor
    /// depend on its answer.
    /// </summary>
    public bool GuessByModel { get; set; } = true;

    /// <summary>Hours between health checks, which look for risks such as missing backups and old snapshots.</summary>
    [Range(1, 168)]
    public int RoundHours { get; set; } = 6;

    /// <summary>
    /// Whether a language model, if configured, summarizes each health check. The cost counts as normal model spending.
    /// </summary>
    public bool SummariseByModel { get; set; } = true;

    /// <summary>
    /// Retention in days of the hourly cluster state snapshots, which are used to show the state at any past time.
    /// </summary>
    [Range(1, 3650)]
    public int SnapshotDays { get; set; } = 90;
}
