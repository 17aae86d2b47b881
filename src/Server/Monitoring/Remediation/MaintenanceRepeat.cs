using System.Text.Json.Serialization;
using Jarvis.Server.Platform.Scheduling;

namespace Jarvis.Server.Monitoring.Remediation;

/// <summary>Makes a maintenance window active for a duration from each occurrence of a five-field cron expression.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record MaintenanceRepeat(string Schedule, string TimeZone, int DurationMinutes)
{
    private const int MaxDurationMinutes = 7 * 24 * 60;
    private const int MaxScheduleLength = 100;

    /// <summary>Returns the reason why the recurrence is invalid, or null.</summary>
    internal string? Validate(DateTimeOffset now)
    {
        if (Schedule is not { Length: > 0 and <= MaxScheduleLength } || TimeZone is null)
        {
            return $"'repeat' needs a 'schedule' of at most {MaxScheduleLength} characters and a 'timeZone'.";
        }

        if (DurationMinutes is < 1 or > MaxDurationMinutes)
        {
            return $"'durationMinutes' must be 1 to {MaxDurationMinutes}.";
        }

        try
        {
            return GetNextStart(now) is null ? "This schedule never occurs." : null;
        }
        catch (FormatException e)
        {
            return e.Message;
        }
    }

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
