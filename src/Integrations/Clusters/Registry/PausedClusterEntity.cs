using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Clusters;

/// <summary>Marks an added or configured cluster as paused.</summary>
internal sealed class PausedClusterEntity
{
    public required string Key { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<PausedClusterEntity>
    {
        public void Configure(EntityTypeBuilder<PausedClusterEntity> builder)
        {
            builder.ToTable("paused_clusters");
            builder.HasKey(e => e.Key);
        }
    }
}
