using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Maintenance.Apps;

/// <summary>The discovery settings of a cluster.</summary>
internal sealed class AppDiscoveryEntity
{
    public required string Cluster { get; set; }
    public required string Json { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<AppDiscoveryEntity>
    {
        public void Configure(EntityTypeBuilder<AppDiscoveryEntity> builder)
        {
            builder.ToTable("app_discovery");
            builder.HasKey(e => e.Cluster);
            builder.Property(e => e.Json).HasColumnName("settings");
        }
    }
}
