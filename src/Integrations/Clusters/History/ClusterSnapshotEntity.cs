using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Clusters;

/// <summary>A cluster's state at one position in the event log.</summary>
internal sealed class ClusterSnapshotEntity
{
    public required string Cluster { get; set; }
    public required long EventId { get; set; }
    public required DateTimeOffset At { get; set; }

    /// <summary>Brotli-compressed JSON.</summary>
    public required byte[] State { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<ClusterSnapshotEntity>
    {
        public void Configure(EntityTypeBuilder<ClusterSnapshotEntity> builder)
        {
            builder.ToTable("cluster_snapshots");
            builder.HasKey(e => new { e.Cluster, e.EventId });
            builder.HasIndex(e => new { e.Cluster, e.At }, "cluster_snapshots_at");
            builder.Property(e => e.EventId).HasColumnName("event");
        }
    }
}
