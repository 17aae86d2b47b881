using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Maintenance.Apps;

/// <summary>The apps that were last seen in a guest.</summary>
internal sealed class GuestAppsEntity
{
    public required string Cluster { get; set; }
    public required int Vmid { get; set; }
    public required string Json { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<GuestAppsEntity>
    {
        public void Configure(EntityTypeBuilder<GuestAppsEntity> builder)
        {
            builder.ToTable("guest_apps");
            builder.HasKey(e => new { e.Cluster, e.Vmid });
            builder.Property(e => e.Json).HasColumnName("apps");
        }
    }
}
