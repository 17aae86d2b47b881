using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Monitoring.Problems;

/// <summary>The alert thresholds that users set.</summary>
internal sealed class MonitorSettingsEntity
{
    public int Id { get; set; } = 1;
    public required string Json { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<MonitorSettingsEntity>
    {
        public void Configure(EntityTypeBuilder<MonitorSettingsEntity> builder)
        {
            builder.ToTable("monitor_settings", table =>
                table.HasCheckConstraint("monitor_settings_single_row", "one = 1")
            );
            builder.Property(e => e.Id).HasColumnName("one").ValueGeneratedNever();
            builder.Property(e => e.Json).HasColumnName("settings");
        }
    }
}
