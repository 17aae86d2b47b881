using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Monitoring.Problems;

/// <summary>A maintenance window.</summary>
internal sealed class MaintenanceWindowEntity
{
    public required string Id { get; set; }
    public DateTimeOffset? Until { get; set; }
    public required string Json { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<MaintenanceWindowEntity>
    {
        public void Configure(EntityTypeBuilder<MaintenanceWindowEntity> builder)
        {
            builder.ToTable("maintenance_windows");
            builder.Property(e => e.Json).HasColumnName("body");
        }
    }
}
