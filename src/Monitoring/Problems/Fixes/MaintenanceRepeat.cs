using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Makes a maintenance window active for a duration from each occurrence of a schedule.</summary>
public sealed record MaintenanceRepeat(string Schedule, string TimeZone, int DurationMinutes)
{
    [Limit("Duration of each period of a recurring maintenance window")]
    private const int MaxDurationMinutes = 7 * 24 * 60;

    /// <summary>Reads the schedule as a user typed it, and returns the recurrence in its stored form.</summary>
    /// <exception cref="FormatException">The recurrence is invalid.</exception>
    internal MaintenanceRepeat Read(DateTimeOffset now)
    {
        if (Schedule is not { Length: > 0 and <= ScheduleReader.MaxLength } || TimeZone is null)
        {
            throw new FormatException(
                $"'repeat' needs a 'schedule' of at most {ScheduleReader.MaxLength} characters and a 'timeZone'."
            );
        }

        if (DurationMinutes is < 1 or > MaxDurationMinutes)
        {
            throw new FormatException($"'durationMinutes' must be 1 to {MaxDurationMinutes}.");
        }

        var zone = TimeZones.Parse(TimeZone);
        var timing = ScheduleReader.ReadRecurring(Schedule, zone);
        timing.RequireRuns(now, 1);
        return this with { Schedule = timing.Text, TimeZone = timing.Zone.Id == zone.Id ? TimeZone : timing.Zone.Id };
    }

    /// <summary>The words do not depend on the time zone, which may no longer be known.</summary>
    internal string Describe() => Recurrence.Parse(Schedule, TimeZoneInfo.Utc).Describe();

    /// <summary>False if the time zone is no longer known, so that alerts are not suppressed by mistake.</summary>
    internal bool IsActive(DateTimeOffset at)
    {
        try
        {
            return GetNextStart(at.AddMinutes(-DurationMinutes)) <= at;
        }
        catch (FormatException)
        {
            return false;
        }
    }

    private DateTimeOffset? GetNextStart(DateTimeOffset after) =>
        Recurrence.Parse(Schedule, TimeZones.Parse(TimeZone)).GetNext(after);
}
