using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>Decides whether a guest's newest backup is overdue, by the schedules of its backup jobs.</summary>
internal static class BackupAgeCheck
{
    /// <summary>The age at which a backup is reported although its jobs were disabled on purpose.</summary>
    [Limit("Age at which a backup is overdue if all its jobs are disabled")]
    private const double DisabledJobDays = 30;

    /// <summary>The highest threshold that can be set.</summary>
    private const int MaxDays = 3650;

    /// <summary>Retention thins out older backups, so only the newest gaps show the schedule.</summary>
    [Limit("Gaps between backups from which the schedule of a guest without a job is inferred")]
    private const int RecentGaps = 3;

    /// <summary>A run this soon after a backup is not counted: daylight saving time may have shifted it.</summary>
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromHours(2);

    /// <summary>A run of a more frequent job can take longer than its interval, and backups are listed every 30 minutes.</summary>
    [Limit("Shortest interval of a backup job by which overdue backups are judged")]
    private static readonly TimeSpan MinInterval = TimeSpan.FromHours(3);

    /// <summary>The age at which a backup that nothing renews no longer counts as recent.</summary>
    [Limit("Age at which the coverage shows a backup without a schedule as overdue")]
    private static readonly TimeSpan MaxUnscheduledAge = TimeSpan.FromDays(7);

    public static bool IsStale(DateTimeOffset backup, DateTimeOffset now) => now - backup > MaxUnscheduledAge;

    /// <summary>
    /// Describes a guest's lack of backups, given its backup times newest first. Returns null if the backups are fine
    /// or their intervals show whether they are overdue.
    /// </summary>
    public static string? DescribeMissingBackups(
        string guestName,
        IReadOnlyList<DateTimeOffset> backups,
        DateTimeOffset now
    )
    {
        if (backups is not [var last, ..])
        {
            return $"{guestName} has no backup.";
        }

        return GetBackupIntervalDays(backups) is null && IsStale(last, now)
            ? $"{guestName} has not been backed up since {Timestamps.Format(last)}."
            : null;
    }

    /// <param name="guest">The guest.</param>
    /// <param name="backups">The times of its backups, newest first.</param>
    /// <param name="jobs">The jobs that cover it. Without any, the schedule is inferred from the backups.</param>
    /// <param name="now">The current time.</param>
    /// <param name="threshold">The thresholds, in missed runs.</param>
    /// <param name="storage">Names the storage in the summary, if the backups and jobs are only those of one.</param>
    public static AlertCondition? Check(
        GuestView guest,
        IReadOnlyList<DateTimeOffset> backups,
        IReadOnlyList<ScheduledBackup> jobs,
        DateTimeOffset now,
        AlertThreshold threshold,
        string? storage = null
    )
    {
        // A guest without any backup gets a recommendation.
        if (jobs.Count == 0 || backups is not [var last, ..])
        {
            return CheckByUsualInterval(guest, backups, now, threshold);
        }

        var active = jobs.Where(job => job.WillRun).ToList();
        if (active.Count == 0)
        {
            // Backups may also come from a script, which only their own intervals show.
            var isLate =
                GetBackupIntervalDays(backups) is null
                || CheckByUsualInterval(guest, backups, now, threshold) is not null;
            return isLate && (now - last).TotalDays >= Math.Max(DisabledJobDays, threshold.Warning ?? 0)
                ? Create(guest, last, now, AlertSeverity.Warning, jobs, storage, ", and no active backup job covers it")
                : null;
        }

        var missed = CountMissedRuns(active, last, now);
        var state = ThresholdState
            .FromSeverity(null)
            .Next(Measure.BackupAge, threshold with { ForMinutes = 0 }, missed, TimeSpan.Zero, false);
        return state.Severity is { } severity ? Create(guest, last, now, severity, active, storage, "") : null;
    }

    /// <summary>
    /// Checks the age of the newest backup. Thresholds scale with the guest's usual backup interval, so a weekly backup
    /// is not overdue after two days.
    /// </summary>
    public static AlertCondition? CheckByUsualInterval(
        GuestView guest,
        IReadOnlyList<DateTimeOffset> backups,
        DateTimeOffset now,
        AlertThreshold threshold
    )
    {
        // Health checks report a guest with no backup, or with only one old manual backup.
        if (GetBackupIntervalDays(backups) is not { } intervalDays)
        {
            return null;
        }

        var age = (now - backups[0]).TotalDays;
        if (
            ThresholdState
                .FromSeverity(null)
                .Next(
                    Measure.BackupAge,
                    threshold with
                    {
                        Warning = threshold.Warning * intervalDays,
                        Critical = threshold.Critical * intervalDays,
                        ForMinutes = 0,
                    },
                    age,
                    TimeSpan.Zero,
                    false
                )
                .Severity
            is not { } severity
        )
        {
            return null;
        }

        var name = guest.DisplayName;
        return new(
            AlertKinds.BackupOverdue,
            guest.Ref,
            guest.Node,
            name,
            severity,
            $"The last backup of {guest.LiveName} is {Durations.FormatAge(TimeSpan.FromDays(age))} old.",
            [
                DescribeLastBackup(
                    backups[0],
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{(severity is AlertSeverity.Critical ? threshold.Critical : threshold.Warning) * intervalDays:0.#} days"
                    )
                ),
                new("usual backup interval", string.Create(CultureInfo.InvariantCulture, $"{intervalDays:0.#} days")),
            ]
        )
        {
            HasVolatileSummary = true,
        };
    }

    /// <summary>
    /// Returns the usual number of days between backups (at least 1), or null if there are too few backups.
    /// </summary>
    public static double? GetBackupIntervalDays(IReadOnlyList<DateTimeOffset> backups)
    {
        // Avoids LINQ: with thousands of guests it would take longer than all other checks together.
        Span<double> gaps = stackalloc double[Math.Min(backups.Count, RecentGaps)];
        var count = 0;
        for (var i = 0; i + 1 < backups.Count && count < gaps.Length; i++)
        {
            var gap = (backups[i] - backups[i + 1]).TotalDays;
            if (gap > 0.1)
            {
                gaps[count++] = gap;
            }
        }

        gaps[..count].Sort();
        return count == 0 ? null : Math.Max(1, gaps[count / 2]);
    }

    /// <summary>The runs that were due since a backup. A job that skips days counts once per day that it runs on.</summary>
    private static double CountMissedRuns(List<ScheduledBackup> jobs, DateTimeOffset last, DateTimeOffset now)
    {
        var age = (now - last).TotalDays;
        if (jobs.Where(job => job.Schedule.RunsDaily).Min(job => (TimeSpan?)job.Schedule.MaxGap) is { } interval)
        {
            return age / Math.Max(interval.TotalDays, MinInterval.TotalDays);
        }

        Dictionary<DateOnly, DateTimeOffset> runs = [];
        foreach (var job in jobs)
        {
            var today = DateOnly.FromDateTime(now.UtcDateTime + job.UtcOffset);
            for (var daysAgo = 0; daysAgo <= Math.Min(age + 1, MaxDays); daysAgo++)
            {
                var date = today.AddDays(-daysAgo);
                var run = new DateTimeOffset(date, job.Schedule.FirstRun, TimeSpan.Zero) - job.UtcOffset;
                if (job.Schedule.RunsOn(date) && run > last + ClockTolerance && run <= now)
                {
                    runs.TryAdd(date, run);
                }
            }
        }

        // The fraction serves thresholds such as 1.5: half a day after the first missed run.
        return runs.Count == 0 ? 0 : Math.Min(age, runs.Count + Math.Min(0.99, (now - runs.Values.Max()).TotalDays));
    }

    private static AlertCondition Create(
        GuestView guest,
        DateTimeOffset last,
        DateTimeOffset now,
        AlertSeverity severity,
        IEnumerable<ScheduledBackup> jobs,
        string? storage,
        string remark
    )
    {
        var name = guest.DisplayName;
        var place = storage is null ? "" : $" on {storage}";
        return new(
            AlertKinds.BackupOverdue,
            guest.Ref,
            guest.Node,
            name,
            severity,
            $"The last backup of {guest.LiveName}{place} is {Durations.FormatAge(now - last)} old{remark}.",
            [
                DescribeLastBackup(last, null),
                .. jobs.Take(4).Select(job => new Evidence($"backup job \"{job.Name}\"", Describe(job))),
            ]
        )
        {
            HasVolatileSummary = true,
        };
    }

    private static Evidence DescribeLastBackup(DateTimeOffset at, string? threshold) =>
        new("last backup", Timestamps.FormatExact(at), threshold, at) { Kind = EvidenceKind.LastBackup };

    private static string Describe(ScheduledBackup job) =>
        job switch
        {
            { Enabled: false } => $"{job.ScheduleText}, disabled",
            { NextRun: { } next } => $"{job.ScheduleText}, next run {Timestamps.FormatExact(next)}",
            _ => job.ScheduleText,
        };
}
