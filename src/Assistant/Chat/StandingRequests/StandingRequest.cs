using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// A user's request for a report. It has a <see cref="Condition"/> or a <see cref="Schedule"/>, or is a reminder, which has
/// only a time.
/// </summary>
internal sealed record StandingRequest
{
    public long Id { get; init; }
    public string UserName { get; init; } = "";
    public Guid? AccountId { get; init; }

    /// <summary>Null until the first report, if the request was not made in a conversation.</summary>
    public string? ConversationId { get; init; }

    /// <summary>The request in words, such as "Report when db (102) is running", or a reminder's text.</summary>
    public string Description { get; init; } = "";

    /// <summary>Empty if the request is not about one cluster.</summary>
    public string Cluster { get; init; } = "";

    /// <summary>A guest, node or storage, as in <c>guest/100</c>.</summary>
    public string? Target { get; init; }
    public StandingCondition? Condition { get; init; }

    /// <summary>The threshold of a usage condition. Without one, the request only reports the peak.</summary>
    public int? Percent { get; init; }

    /// <summary>A <see cref="ScheduleTiming.Text"/>.</summary>
    public string? Schedule { get; init; }

    /// <summary>What the assistant answers at the scheduled time, or when the condition is met.</summary>
    public string? Question { get; init; }

    /// <summary>Whether the question may come from untrusted text.</summary>
    public bool Tainted { get; init; }
    public required string TimeZone { get; init; }
    public required DateTimeOffset CreatedAt { get; init; }
    public required DateTimeOffset ExpiresAt { get; init; }

    /// <summary>Null for a condition, and after the last run.</summary>
    public DateTimeOffset? NextRunAt { get; init; }

    /// <summary>The <see cref="Observations"/> as JSON.</summary>
    public string? ObservationsJson { get; init; }

    /// <summary>The report that is due and has not been delivered.</summary>
    public string? PendingReport { get; init; }

    [JsonIgnore]
    public StandingRequestKind Kind =>
        (Condition, Schedule) switch
        {
            (not null, _) => StandingRequestKind.Condition,
            (_, not null) => StandingRequestKind.Scheduled,
            _ => StandingRequestKind.Reminder,
        };

    public static StandingRequest CreateReminder(string owner, string text, DateTimeOffset at, DateTimeOffset now) =>
        new()
        {
            UserName = owner,
            Description = text,
            TimeZone = TimeZoneInfo.Utc.Id,
            CreatedAt = now,
            ExpiresAt = at,
            NextRunAt = at,
        };

    /// <summary>Returns the description with the current name of the request's guest.</summary>
    public string Describe(LiveClusters clusters) =>
        GuestMentionFinder.UpdateNames(Description, clusters.Find(Cluster), CreatedAt, vmid =>
            vmid == ResourceRef.Parse(Target).Vmid
        );

    /// <summary>Falls back to UTC, because an update of the system can remove a time zone.</summary>
    public TimeZoneInfo GetZone() => TimeZones.Find(TimeZone) ?? TimeZoneInfo.Utc;
}
