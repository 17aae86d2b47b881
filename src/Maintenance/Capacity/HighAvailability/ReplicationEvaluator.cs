using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Judges a replication job by its configuration and the status that its source node reports.</summary>
internal static class ReplicationEvaluator
{
    /// <summary>A node runs one job at a time, so a short delay is normal.</summary>
    [Limit("Delay after which a replication job is overdue")]
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(15);

    /// <param name="job">The job's configuration.</param>
    /// <param name="guest">Null if Proxmox does not list the guest.</param>
    /// <param name="status">Null if the source node did not report the job.</param>
    /// <param name="readError">Why the source node could not be read.</param>
    /// <param name="now">The current time.</param>
    public static ReplicationJobView Evaluate(
        ReplicationJob job,
        GuestView? guest,
        ReplicationJob? status,
        string? readError,
        DateTimeOffset now
    )
    {
        var state = GetState(job, status, now);
        var next = UnixTime.FromSeconds(status?.NextSync);
        var detail = state switch
        {
            ReplicationState.Failed => status?.Error?.Trim(),
            ReplicationState.Unknown => readError ?? "The guest's node does not report this job.",
            _ => null,
        };
        return new(
            job.Id,
            job.Guest ?? 0,
            guest?.Name,
            guest?.Node ?? job.Source,
            status?.Target ?? job.Target,
            DescribeSchedule(job.Schedule ?? ReplicationRules.DefaultSchedule),
            state,
            UnixTime.FromSeconds(status?.LastSync),
            next > now && state is not ReplicationState.Disabled ? next : null,
            detail
        );
    }

    /// <summary>Returns a calendar event in words, such as "every 15 minutes", or else unchanged.</summary>
    public static string DescribeSchedule(string schedule)
    {
        try
        {
            var calendarEvent = CalendarEvent.Parse(schedule);
            var text = calendarEvent?.ToTiming(TimeZoneInfo.Utc).Describe() ?? schedule;
            var zone = calendarEvent?.IsUtc is true ? "UTC" : "node time";
            return text.Contains(':', StringComparison.Ordinal) ? $"{text} ({zone})" : text;
        }
        catch (FormatException)
        {
            return schedule;
        }
    }

    private static ReplicationState GetState(ReplicationJob job, ReplicationJob? status, DateTimeOffset now) =>
        status switch
        {
            _ when job.RemoveJob is not null => ReplicationState.Removing,
            _ when job.Disable is true => ReplicationState.Disabled,
            null => ReplicationState.Unknown,
            _ when status.IsFailing() => ReplicationState.Failed,
            { Pid: not null } => ReplicationState.Running,
            _ when status.LastSync is not > 0 || status.LastTry is not > 0 => ReplicationState.Waiting,
            _ when now - UnixTime.FromSeconds(status.NextSync) > MaxDelay => ReplicationState.Overdue,
            _ => ReplicationState.Ok,
        };
}
