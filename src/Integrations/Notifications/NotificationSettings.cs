using System.ComponentModel.DataAnnotations;

namespace Jarvis.Integrations.Notifications;

/// <summary>
/// The routes and timing of notifications. Properties with defaults have setters, because an init-only property loses
/// its default when the JSON omits it.
/// </summary>
public sealed record NotificationSettings
{
    internal const int MaxRoutes = 32;

    /// <summary>The server's address, for links in messages. Null omits the links.</summary>
    public Uri? Address { get; init; }

    /// <summary>A time zone such as <c>Europe/Berlin</c>. Null uses the server's time zone.</summary>
    [StringLength(64)]
    public string? TimeZone { get; init; }

    /// <summary>How long a message that cannot be edited is delayed, so that it can include the outcome.</summary>
    [Range(0, 600)]
    public int GroupSeconds { get; set; } = 60;

    /// <summary>Hours between reminders for an open problem. 0 disables reminders.</summary>
    [Range(0, 168)]
    public int ReminderHours { get; set; } = 4;

    /// <summary>The time of the daily digest. Null disables it.</summary>
    public TimeOnly? DigestAt { get; set; } = new(8, 0);

    /// <summary>Whether every e-mail channel receives the weekly report on Mondays, at the time of the digest.</summary>
    public bool WeeklyReport { get; init; }

    /// <summary>Minutes between heartbeats to the external monitoring service.</summary>
    [Range(1, 1440)]
    public int HeartbeatMinutes { get; set; } = 5;

    [Length(0, MaxRoutes)]
    public IReadOnlyList<NotificationRoute> Routes { get; set; } = [new() { Name = "Everything" }];
}
