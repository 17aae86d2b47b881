using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Monitoring.Problems;

/// <summary>The autonomy rules of a cluster.</summary>
internal sealed class AutonomyRulesEntity
{
    public required string Cluster { get; set; }
    public required string Json { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<AutonomyRulesEntity>
    {
        public void Configure(EntityTypeBuilder<AutonomyRulesEntity> builder)
        {
            builder.ToTable("autonomy");
            builder.HasKey(e => e.Cluster);
            builder.Property(e => e.Json).HasColumnName("rules");
        }
    }
}
