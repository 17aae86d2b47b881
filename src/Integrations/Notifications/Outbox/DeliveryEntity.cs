using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Notifications;

/// <summary>A queued or finished delivery.</summary>
internal sealed class DeliveryEntity
{
    public long Id { get; set; }
    public required string Key { get; set; }
    public required string Thread { get; set; }
    public required string PathKey { get; set; }
    public required long Channel { get; set; }

    /// <summary>Channel IDs, separated by commas.</summary>
    public required string FallbackChannels { get; set; }
    public required string NotificationJson { get; set; }
    public required int Severity { get; set; }
    public required bool ShouldAlert { get; set; }
    public required DeliveryState State { get; set; }
    public int Attempts { get; set; }
    public bool IsPossibleDuplicate { get; set; }
    public required DateTimeOffset CreatedAt { get; set; }
    public required DateTimeOffset DueAt { get; set; }
    public DateTimeOffset? EndedAt { get; set; }
    public string? Response { get; set; }
    public string? MessageId { get; set; }

    public List<long> GetFallbackChannels() =>
        [.. FallbackChannels.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(long.Parse)];

    /// <summary>Moves on to the next fallback channel. Without one, the delivery is dropped for this reason.</summary>
    public void SkipChannel(DateTimeOffset now, string reason)
    {
        if (GetFallbackChannels() is [var next, .. var rest])
        {
            Channel = next;
            FallbackChannels = string.Join(',', rest);
            State = DeliveryState.Waiting;
        }
        else
        {
            Drop(now, reason);
        }
    }

    public void Drop(DateTimeOffset now, string reason)
    {
        State = DeliveryState.Dropped;
        EndedAt = now;
        Response = reason;
    }

    internal sealed class Configuration : IEntityTypeConfiguration<DeliveryEntity>
    {
        public void Configure(EntityTypeBuilder<DeliveryEntity> builder)
        {
            builder.ToTable("notification_deliveries");
            builder.HasIndex(e => new { e.State, e.DueAt }, "notification_deliveries_due");
            builder.HasIndex(e => new { e.Thread, e.State }, "notification_deliveries_thread");
            builder.Property(e => e.PathKey).HasColumnName("way");
            builder.Property(e => e.FallbackChannels).HasColumnName("others");
            builder.Property(e => e.NotificationJson).HasColumnName("notice");
            builder.Property(e => e.ShouldAlert).HasColumnName("loud");
            builder.Property(e => e.State).HasConversion<string>();
            builder.Property(e => e.Attempts).HasDefaultValue(0);
            builder.Property(e => e.IsPossibleDuplicate).HasColumnName("again").HasDefaultValue(false);
            builder.Property(e => e.Response).HasColumnName("said");
            builder.Property(e => e.MessageId).HasColumnName("handle");
        }
    }
}
