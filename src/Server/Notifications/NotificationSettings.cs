using System.ComponentModel.DataAnnotations;
using Jarvis.Server.Events;

namespace Jarvis.Server.Notifications;

/// <summary>
/// The routes and timing of notifications. Properties with defaults have setters, because an init-only property loses
/// its default when the JSON omits it.
/// </summary>
public sealed record NotificationSettings
{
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

    /// <summary>Minutes between heartbeats to the external monitoring service.</summary>
    [Range(1, 1440)]
    public int HeartbeatMinutes { get; set; } = 5;

    [Length(0, 32)]
    public IReadOnlyList<NotificationRoute> Routes { get; set; } = [new() { Name = "Everything" }];
}

/// <summary>A rule that sends matching notifications to channels.</summary>
public sealed record NotificationRoute
{
    [Required, StringLength(60, MinimumLength = 1)]
    public required string Name { get; init; }

    /// <summary>The minimum severity of problems.</summary>
    public Severity AtLeast { get; set; } = Severity.Warning;
    public bool Approvals { get; set; } = true;
    public bool Digest { get; set; } = true;

    /// <summary>Whether to send visitors that a camera recognizes. An unknown visitor is a warning instead.</summary>
    public bool Visitors { get; set; } = true;

    /// <summary>Cluster keys, or empty for all clusters. Notifications without a cluster always match.</summary>
    [Length(0, 64)]
    public IReadOnlyList<string> Clusters { get; set; } = [];

    /// <summary>
    /// Guest tags, of which any one must match. Empty matches everything, including targets that are not guests.
    /// </summary>
    [Length(0, 64)]
    public IReadOnlyList<string> Tags { get; set; } = [];

    /// <summary>Channel IDs in order, or empty for all channels.</summary>
    [Length(0, 64)]
    public IReadOnlyList<long> Channels { get; set; } = [];

    /// <summary>Failover mode: use the first channel, and each later one only if those before it fail.</summary>
    public bool FirstOnly { get; init; }
    public TimeOnly? QuietFrom { get; init; }
    public TimeOnly? QuietTo { get; init; }

    /// <summary>Whether critical notifications are sent during quiet hours.</summary>
    public bool CriticalPasses { get; set; } = true;
}
