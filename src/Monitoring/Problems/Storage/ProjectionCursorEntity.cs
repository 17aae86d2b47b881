using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Monitoring.Problems;

/// <summary>The last event that was applied to the records of a family.</summary>
internal sealed class ProjectionCursorEntity
{
    public required string Family { get; set; }
    public required long EventId { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<ProjectionCursorEntity>
    {
        public void Configure(EntityTypeBuilder<ProjectionCursorEntity> builder)
        {
            builder.ToTable("monitor_followed");
            builder.HasKey(e => e.Family);
            builder.Property(e => e.EventId).HasColumnName("event");
        }
    }
}
