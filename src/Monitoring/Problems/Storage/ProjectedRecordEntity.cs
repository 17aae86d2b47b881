using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Monitoring.Problems;

/// <summary>The latest state of an alert, incident or recommendation.</summary>
internal sealed class ProjectedRecordEntity
{
    public required string Family { get; set; }
    public required string Id { get; set; }
    public required string Cluster { get; set; }

    /// <summary>Converted, so that queries compare it with 1 and can use the partial index.</summary>
    public required bool IsOpen { get; set; }
    public required long EventId { get; set; }
    public required string Json { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<ProjectedRecordEntity>
    {
        public void Configure(EntityTypeBuilder<ProjectedRecordEntity> builder)
        {
            builder.ToTable("monitor_entries");
            builder.HasKey(e => new { e.Family, e.Id });
            builder.HasIndex(e => new { e.Family, e.Id }, "monitor_open").HasFilter("open = 1");
            builder.Property(e => e.IsOpen).HasColumnName("open").HasConversion<int>();
            builder.Property(e => e.EventId).HasColumnName("event");
            builder.Property(e => e.Json).HasColumnName("data");
        }
    }
}
