using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Notifications;

/// <summary>A notification channel.</summary>
internal sealed class ChannelEntity
{
    public long Id { get; set; }
    public required string Kind { get; set; }
    public required string Name { get; set; }
    public required string ValuesJson { get; set; }

    /// <summary>The IDs of the secret fields that are set, separated by spaces.</summary>
    public required string Secrets { get; set; }
    public DateTimeOffset? LastAttemptAt { get; set; }
    public bool LastAccepted { get; set; }
    public string LastResponse { get; set; } = "";

    internal sealed class Configuration : IEntityTypeConfiguration<ChannelEntity>
    {
        public void Configure(EntityTypeBuilder<ChannelEntity> builder)
        {
            builder.ToTable("notification_channels");
            builder.HasAlternateKey(e => e.Name);
            builder.Property(e => e.Name).UseCollation("NOCASE");
            builder.Property(e => e.ValuesJson).HasColumnName("settings");
            builder.Property(e => e.LastAttemptAt).HasColumnName("last_at");
            builder.Property(e => e.LastAccepted).HasColumnName("last_taken").HasDefaultValue(false);
            builder.Property(e => e.LastResponse).HasColumnName("last_said").HasDefaultValue("");
        }
    }
}
