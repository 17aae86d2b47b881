using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Hosts;

/// <summary>The accepted SSH host key of a node.</summary>
internal sealed class HostKeyEntity
{
    public required string Cluster { get; set; }
    public required string Node { get; set; }
    public required string Algorithm { get; set; }
    public required string Fingerprint { get; set; }
    public required string AcceptedBy { get; set; }
    public required DateTimeOffset AcceptedAt { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<HostKeyEntity>
    {
        public void Configure(EntityTypeBuilder<HostKeyEntity> builder)
        {
            builder.ToTable("ssh_host_keys");
            builder.HasKey(e => new { e.Cluster, e.Node });
            builder.Property(e => e.Algorithm).HasColumnName("kind");
            builder.Property(e => e.AcceptedBy).HasColumnName("by");
            builder.Property(e => e.AcceptedAt).HasColumnName("at");
        }
    }
}
