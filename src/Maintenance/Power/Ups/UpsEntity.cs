using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Maintenance.Power;

/// <summary>A <see cref="UpsConnection"/> with its <see cref="UpsMemory"/>. It outlives the cluster that it names.</summary>
internal sealed class UpsEntity
{
    public required string Key { get; set; }
    public required string Json { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<UpsEntity>
    {
        public void Configure(EntityTypeBuilder<UpsEntity> builder)
        {
            builder.ToTable("ups_connections");
            builder.HasKey(e => e.Key);
            builder.Property(e => e.Json).HasColumnName("settings");
        }
    }
}
