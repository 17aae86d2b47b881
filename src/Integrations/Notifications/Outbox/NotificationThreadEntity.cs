using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Notifications;

/// <summary>The latest notification of a thread.</summary>
internal sealed class NotificationThreadEntity
{
    public required string Thread { get; set; }
    public required string NotificationJson { get; set; }
    public required bool IsOpen { get; set; }
    public required DateTimeOffset NotifiedAt { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<NotificationThreadEntity>
    {
        public void Configure(EntityTypeBuilder<NotificationThreadEntity> builder)
        {
            builder.ToTable("notification_threads");
            builder.HasKey(e => e.Thread);
            builder.Property(e => e.NotificationJson).HasColumnName("notice");
            builder.Property(e => e.IsOpen).HasColumnName("open");
            builder.Property(e => e.NotifiedAt).HasColumnName("told_at");
        }
    }
}
