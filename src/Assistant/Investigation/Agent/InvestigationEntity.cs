using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Assistant.Investigation;

/// <summary>The latest investigation of an incident.</summary>
internal sealed class InvestigationEntity : IClusterOwned
{
    public required string Incident { get; set; }
    public required string Cluster { get; set; }

    /// <summary>Unix time in milliseconds.</summary>
    public required long StartedAt { get; set; }
    public required string Json { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<InvestigationEntity>
    {
        public void Configure(EntityTypeBuilder<InvestigationEntity> builder)
        {
            builder.ToTable("investigations");
            builder.HasKey(e => e.Incident);
            builder.Property(e => e.Json).HasColumnName("data");
        }
    }
}
