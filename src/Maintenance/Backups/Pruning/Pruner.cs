using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>A backup job or a single backup. After each guest's backup, it prunes all backups of that VMID on its storage.</summary>
/// <param name="Name">What a sentence calls it. Never untrusted text.</param>
/// <param name="Storage">Null for a folder or the node's default, whose backups Proxmox cannot list.</param>
/// <param name="Retention">Null if the storage's retention applies.</param>
/// <param name="Guests">The guests that it backs up.</param>
internal sealed record Pruner(string Name, string? Storage, string? Retention, IReadOnlyList<GuestView> Guests)
{
    private const int SampledRuns = 60;

    /// <summary>Null unless it is a job that exists.</summary>
    public string? JobId { get; init; }

    /// <summary>Null for a single backup.</summary>
    public CalendarEvent? Schedule { get; init; }

    /// <summary>Whether its next run is now, instead of at its scheduled time.</summary>
    public bool RunsNow { get; init; }

    /// <summary>False for a job with <c>remove=0</c>, which fails at the retention's limit instead.</summary>
    public bool Prunes { get; init; } = true;

    /// <summary>Whether its backups are protected, so that no pruning counts or deletes them.</summary>
    public bool Protects { get; init; }

    /// <summary>Returns the name of another job than the one that the plan is about.</summary>
    public static string NameJob(string? comment, string? schedule, string? storage) =>
        string.IsNullOrWhiteSpace(comment) || ScheduledBackup.IsFreeText(comment)
            ? $"the backup job for {storage} ({schedule})"
            : $"the backup job \"{comment}\" ({schedule})";

    /// <summary>The average number of scheduled runs a day. It does not depend on the date, so that a plan stays the same.</summary>
    public double GetRunsPerDay()
    {
        if (Schedule is null)
        {
            return 0;
        }

        try
        {
            var runs = Schedule
                .ToTiming(TimeZoneInfo.Utc)
                .GetRunsAfter(DateTimeOffset.UnixEpoch)
                .Take(SampledRuns + 1)
                .ToList();
            return runs.Count > 1 ? (runs.Count - 1) / (runs[^1] - runs[0]).TotalDays : 1;
        }
        catch (FormatException)
        {
            // A calendar event with years or seconds has no timing.
            return 1;
        }
    }
}
