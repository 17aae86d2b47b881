using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// A user's request for a report. It has a <see cref="Condition"/> or a <see cref="Schedule"/>, or is a reminder, which has
/// only a time.
/// </summary>
internal sealed class StandingRequestEntity : IUserOwned, IClusterOwned
{
    public long Id { get; set; }
    public string UserName { get; set; } = "";
    public Guid? AccountId { get; set; }

    /// <summary>Null until the first report, if the request was not made in a conversation.</summary>
    public string? ConversationId { get; set; }

    /// <summary>The request in words, such as "Report when db (102) is running", or a reminder's text.</summary>
    public string Description { get; set; } = "";

    /// <summary>Empty if the request is not about one cluster.</summary>
    public string Cluster { get; set; } = "";

    /// <summary>A guest, node or storage, as in <c>guest/100</c>.</summary>
    public string? Target { get; set; }
    public StandingCondition? Condition { get; set; }

    /// <summary>The threshold of a usage condition. Without one, the request only reports the peak.</summary>
    public int? Percent { get; set; }

    /// <summary>A <see cref="ScheduleTiming.Text"/>.</summary>
    public string? Schedule { get; set; }

    /// <summary>What the assistant answers at the scheduled time, or when the condition is met.</summary>
    public string? Question { get; set; }

    /// <summary>Whether the question may come from untrusted text.</summary>
    public bool Tainted { get; set; }
    public required string TimeZone { get; set; }
    public required DateTimeOffset CreatedAt { get; set; }
    public required DateTimeOffset ExpiresAt { get; set; }

    /// <summary>Null for a condition, and after the last run.</summary>
    public DateTimeOffset? NextRunAt { get; set; }

    /// <summary>The <see cref="Observations"/> as JSON.</summary>
    public string? ObservationsJson { get; set; }

    /// <summary>The report that is due and has not been delivered.</summary>
    public string? PendingReport { get; set; }

    public StandingRequestKind Kind =>
        (Condition, Schedule) switch
        {
            (not null, _) => StandingRequestKind.Condition,
            (_, not null) => StandingRequestKind.Scheduled,
            _ => StandingRequestKind.Reminder,
        };

    public static StandingRequestEntity CreateReminder(
        string owner,
        string text,
        DateTimeOffset at,
        DateTimeOffset now
    ) =>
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

    internal sealed class Configuration : IEntityTypeConfiguration<StandingRequestEntity>
    {
        public void Configure(EntityTypeBuilder<StandingRequestEntity> builder)
        {
            builder.ToTable("standing_requests");
            builder.Property(e => e.Condition).HasConversion<string>();
        }
    }
}
