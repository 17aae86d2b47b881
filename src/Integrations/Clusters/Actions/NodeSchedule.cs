using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Describes a schedule that Proxmox runs. It follows the nodes' time zone, which need not be the user's.</summary>
internal static class NodeSchedule
{
    /// <summary>Returns the rows of a plan that name the time zone and the first run.</summary>
    public static async Task<IReadOnlyList<Change>> DescribeAsync(
        string? schedule,
        bool isEnabled,
        ClusterView view,
        ProxmoxClient client,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (CalendarEvent.Parse(schedule) is not { } calendarEvent)
        {
            return [];
        }

        var zone = calendarEvent.IsUtc ? TimeZoneInfo.Utc : await ReadZoneAsync(view, client, cancellationToken);
        var zoneText = calendarEvent.IsUtc ? "UTC" : $"{zone?.Id ?? "unknown"} (node time)";
        var firstRun = zone is null ? null : FindFirstRun(calendarEvent, zone, now);
        var runText = firstRun is null ? "unknown" : Timestamps.Format(firstRun);
        return
        [
            new("Time zone", null, zoneText),
            new("First scheduled run", null, isEnabled ? runText : "none while the job is disabled"),
        ];
    }

    private static async Task<TimeZoneInfo?> ReadZoneAsync(
        ClusterView view,
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        var node = view.Nodes.FirstOrDefault(n => n.Status is NodeStatus.Online)?.Name ?? "localhost";
        var (clock, _) = await OptionalPlanRead.TryAsync(
            token => client.GetNodeTimeAsync(node, token),
            OptionalPlanRead.Timeout,
            client.TimeoutClock,
            cancellationToken
        );
        return TimeZones.Find(clock?.TimeZone);
    }

    public static DateTimeOffset? FindFirstRun(CalendarEvent calendarEvent, TimeZoneInfo zone, DateTimeOffset now)
    {
        try
        {
            return calendarEvent.ToTiming(zone).GetNext(now);
        }
        catch (FormatException)
        {
            // A calendar event with years or seconds has no timing.
            return null;
        }
    }
}
