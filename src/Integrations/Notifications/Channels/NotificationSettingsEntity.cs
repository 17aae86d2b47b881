using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Notifications;

/// <summary>The routes, quiet hours and other notification settings.</summary>
internal sealed class NotificationSettingsEntity
{
    public int Id { get; set; } = 1;
    public required string Json { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<NotificationSettingsEntity>
    {
        public void Configure(EntityTypeBuilder<NotificationSettingsEntity> builder)
        {
            builder.ToTable("notification_settings", table =>
                table.HasCheckConstraint("notification_settings_single_row", "id = 1")
            );
            builder.Property(e => e.Id).ValueGeneratedNever();
            builder.Property(e => e.Json).HasColumnName("settings");
        }
    }
}
