using System.Text.Json;

namespace Jarvis.Server.Assistant.Intents.Responses;

/// <summary>Describes the result of <c>get_schedules</c>.</summary>
internal static class ScheduleFormatter
{
    public static string DescribeSchedules(JsonElement result)
    {
        var active = result.ReadRows().Where(row => row.ReadTimestamp("nextRunAt") is not null).ToList();
        return active.Count == 0
            ? "Nothing is scheduled."
            : $"Scheduled: {DisplayFormat.List(active.Select(Describe))}.";
    }

    private static string Describe(JsonElement row)
    {
        var targets = row.ReadString("targets") is { Length: > 0 } names ? $" for {names}" : "";
        return $"{row.ReadString("tool")}{targets} {row.ReadString("description")} ({row.ReadString("timeZone")})";
    }
}
