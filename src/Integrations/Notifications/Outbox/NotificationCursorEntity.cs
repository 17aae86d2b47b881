using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Notifications;

/// <summary>The last event that was checked for notifications.</summary>
internal sealed class NotificationCursorEntity
{
    public int Id { get; set; } = 1;
    public required long EventId { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<NotificationCursorEntity>
    {
        public void Configure(EntityTypeBuilder<NotificationCursorEntity> builder)
        {
            builder.ToTable("notification_cursor", table =>
                table.HasCheckConstraint("notification_cursor_single_row", "id = 1")
            );
            builder.Property(e => e.Id).ValueGeneratedNever();
            builder.Property(e => e.EventId).HasColumnName("event");
        }
    }
}
